# SPDX-License-Identifier: GPL-2.0-or-later
"""Until when the first promise of safety.md lets a node have quorum, and until when it had."""
from __future__ import annotations

from outcome import Outcome
from story import Story
from tags import detection_seconds

AFTER_RING_SECONDS = 4
AFTER_CUT_SECONDS = 16
LEASE_SECONDS = 30
REST_SECONDS = 12
GRACE_SECONDS = 10


def wait_seconds(story: Story) -> float:
    ring = detection_seconds(story)
    return max(ring, min(ring + AFTER_RING_SECONDS, AFTER_CUT_SECONDS))


def has_lease(story: Story, run: Outcome, node: int, cut: float) -> bool:
    """The node needed the vote before it was cut off, and got it. Corosync may have announced that only later."""
    needed = any(n == node and since < cut <= to for n, since, to in run.partings)
    return needed and any(n == node and len(members) < story.count and since - detection_seconds(story) <= cut <= to
                          for n, since, to, members in run.quorums)


def end_of_lease(story: Story, run: Outcome, node: int, cut: float) -> float:
    """A lease counts only for as long as the other nodes wait for it."""
    end = cut + LEASE_SECONDS + REST_SECONDS * (story.rest or "bucket" in story.arbiters) + GRACE_SECONDS
    return min([end] + [since for _, since, to, members in run.quorums if node not in members and to > cut])


def deadline(story: Story, run: Outcome, node: int, cut: float) -> float:
    """For a node that is cut off from `cut` on."""
    times = [cut + wait_seconds(story)]
    if has_lease(story, run, node, cut):
        times.append(end_of_lease(story, run, node, cut))
    return max(times)


def loser_deadline(story: Story, run: Outcome, node: int, begin: float) -> float:
    """For a node that has its old quorum from `begin` on beside a ring without it. Its ring may come later."""
    rings = [cut + detection_seconds(story) for n, cut, _ in run.partings if n == node and cut <= begin]
    return max([begin, *rings]) + AFTER_RING_SECONDS


def last_quorum(run: Outcome, node: int, cut: float, end: float) -> float:
    return max([cut] + [min(to, end) for n, since, to, _ in run.quorums if n == node and since < end])
