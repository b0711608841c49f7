# SPDX-License-Identifier: GPL-2.0-or-later
"""Adds up the outcomes with qarb and with corosync-qdevice, for each kind of arbiter."""
from __future__ import annotations

from dataclasses import replace
from typing import Callable, Iterator, NamedTuple

from judges import was_warned
from outcome import Outcome
from story import Story
from tags import arbiters_in_faults

MEASURES: dict[str, Callable[[Outcome], float]] = {
    "commits lost": lambda seen: seen.lost,
    "healthy primaries stopped or fenced": lambda seen: len(seen.healthy_primaries_ended()),
    "running nodes fenced": lambda seen: len(seen.healthy_fenced()),
    "seconds without service": Outcome.seconds_out,
    "stories that end without service": lambda seen: not seen.serves,
}
# These leave out the time for which a cluster was only watched, because no node could serve.
WHERE_BOTH_SERVE: dict[str, Callable[[Outcome], float]] = {
    "seconds, where both end with service": Outcome.seconds_out,
    "  of these, between ring and quorum": Outcome.seconds_for_votes,
}


class Comparison(NamedTuple):
    story: Story
    run: Outcome
    control: Outcome


def kind_of(story: Story) -> str:
    arbiters = arbiters_in_faults(story)
    return arbiters[0] if len(arbiters) == 1 else "three arbiters"


def levelled(c: Comparison) -> Comparison:
    """If both runs end without a service, the last wait shows only how long each was watched. Both get the shorter."""
    if c.run.serves or c.control.serves:
        return c
    ours, theirs = (sorted((since, min(to, seen.end)) for since, to in seen.waits if since < seen.end)
                    for seen in (c.run, c.control))
    if not ours or not theirs:
        return c
    seconds = min(to - since for since, to in (ours[-1], theirs[-1]))
    for waits in (ours, theirs):
        since, _ = waits.pop()
        waits.append((since, since + seconds))
    return Comparison(c.story, replace(c.run, waits=ours), replace(c.control, waits=theirs))


def rows(measures: dict[str, Callable[[Outcome], float]], comparisons: list[Comparison]) -> Iterator[str]:
    for name, measure in measures.items():
        ours, theirs = sum(measure(c.run) for c in comparisons), sum(measure(c.control) for c in comparisons)
        yield f"{name:<36}{ours:8.0f}{theirs:18.0f}"


def table(title: str, comparisons: list[Comparison]) -> Iterator[str]:
    yield ""
    yield f"{title:<36}{'qarb':>8}{'corosync-qdevice':>18}"
    yield f"{'stories':<36}{len(comparisons):8}{len(comparisons):18}"
    yield from rows(MEASURES, comparisons)
    yield from rows({"  of these, with this device only": lambda seen: not seen.serves},
                    [c for c in comparisons if c.run.serves != c.control.serves])
    yield from rows(WHERE_BOTH_SERVE, [c for c in comparisons if c.run.serves and c.control.serves])


def lines(comparisons: list[Comparison]) -> Iterator[str]:
    """Leaves out the stories in which Pacemaker's properties make any device useless."""
    counted = [levelled(c) for c in comparisons if not was_warned(c.story, c.run)]
    kinds = sorted({kind_of(c.story) for c in counted})
    for kind in kinds:
        yield from table(kind, [c for c in counted if kind_of(c.story) == kind])
    if len(kinds) > 1:
        yield from table("all kinds", counted)
