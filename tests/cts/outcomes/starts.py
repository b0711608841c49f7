# SPDX-License-Identifier: GPL-2.0-or-later
"""When a node that is started may have older data, and for how long the cost `newest-data` lets it wait."""
from __future__ import annotations

import math
from typing import Iterator

from outcome import Outcome
from story import Story
from tags import decision_seconds

PRIMARY_SECONDS = 300  # with a witness or disk, for a primary that has failed together with the node


def times_of(run: Outcome, node: int, down: bool) -> list[float]:
    """When the cluster was ended on this node, or started."""
    fencings = [at for at, fenced, _ in run.fencings if fenced == node and down]
    return sorted(fencings + [at for at, n, is_down in run.downs if (n, is_down) == (node, down)])


def next_time(run: Outcome, node: int, down: bool, since: float) -> float:
    return next((at for at in times_of(run, node, down) if at > since), math.inf)


def is_up(run: Outcome, node: int, at: float) -> bool:
    return all(next_time(run, node, False, end) <= at for end in times_of(run, node, True) if end <= at)


def served_last(story: Story, run: Outcome, at: float) -> tuple[int, float]:
    """The last primary before that time, and until when it was one."""
    _, node, end = max(((begin, node, end) for node, begin, end in run.reigns if begin <= at),
                       default=(0, story.primary, 0))
    return node, min(end, at)


def failed_with_primary(story: Story, run: Outcome, node: int, start: float) -> bool:
    """Before its start, the node ran for so long that the last primary had no time to go on without it."""
    since = served_last(story, run, start)[1] - decision_seconds(story)
    return is_up(run, node, since) or next_time(run, node, False, since) < start - 1


def awaited(story: Story, run: Outcome, node: int, start: float) -> tuple[int, float]:
    """For which node it may wait after that start, or 0, and for how many seconds."""
    primary, until = served_last(story, run, start)
    if until == start:
        return 0, 0
    if primary != node:
        is_limited = not story.qnetd and story.has("power-all") and failed_with_primary(story, run, node, start)
        return primary, PRIMARY_SECONDS if is_limited else math.inf
    peer = next(n for n in story.nodes if n != node)
    if story.qnetd and story.has("power-all") and failed_with_primary(story, run, peer, start):
        return peer, math.inf
    return 0, 0


def waits(story: Story, run: Outcome) -> Iterator[tuple[float, float]]:
    """From when to when some node may wait for a missing node, or for a member whose Pacemaker is late."""
    for start, node in ((at, n) for at, n, down in run.downs if not down and at < run.end):
        other, seconds = awaited(story, run, node, start)
        if other and not is_up(run, other, start):
            yield start, min(start + seconds, next_time(run, other, False, start), next_time(run, node, True, start))
        if node == story.late_node:
            yield start, start + story.late_seconds


def seconds_of_waits(story: Story, run: Outcome) -> float:
    """Nodes that wait together count once."""
    seconds, counted = 0.0, 0.0
    for begin, end in sorted(waits(story, run)):
        seconds += max(0, min(end, run.end) - max(begin, counted))
        counted = max(counted, end)
    return seconds


def ends_in_a_wait(story: Story, run: Outcome) -> bool:
    return any(end > run.end for _, end in waits(story, run))


def winner_is_gone(story: Story, run: Outcome) -> bool:
    """The last primary had quorum without the other nodes, and then the story took it away for good."""
    primary = served_last(story, run, run.end)[0]
    spans = [(begin, members) for node, begin, _, members in run.quorums if node == primary and begin < run.end]
    if not spans or max(spans)[1] != [primary]:
        return False
    return any(node == primary and at > max(spans)[0] and next_time(run, node, False, at) > run.end
               for at, node in run.removals if at < run.end)


def start_with_old_data(run: Outcome, loser: int, last: float) -> tuple[int, float, float]:
    """The commits of a node are lost, the last of them at that time. Returns its successor, with the times of that
    node's start and promotion. Returns 0 after a failover, also after one that a restart has interrupted."""
    promotion, node = min(((begin, n) for n, begin, _ in run.reigns if n != loser and begin > last), default=(0, 0))
    starts = [at for at in times_of(run, node, False) if last < at < promotion and not is_up(run, node, at - 0.001)]
    if not starts or any(n == loser and last <= at < starts[0] and is_up(run, node, at) for at, n, _ in run.fencings):
        return 0, 0, 0
    return node, starts[-1], promotion
