# SPDX-License-Identifier: GPL-2.0-or-later
"""What was seen in one run of a story. The judges get nothing else. Times are seconds since the first event."""
from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Any, Optional


@dataclass
class Outcome:
    profile: str = "default"  # the one in force
    # What happened: (when, sentence).
    diary: list[tuple[float, str]] = field(default_factory=list)
    # The story is over at this time, and the repair begins. The control has no repair.
    end: float = 0
    serves: bool = True  # at that time
    lost: int = 0  # the acknowledged commits that a primary lacked by then
    waits: list[tuple[float, float]] = field(default_factory=list)  # the client waited from, to
    # (when, node, whether the story had left the cluster running there). A node that ends itself counts too.
    fencings: list[tuple[float, int, bool]] = field(default_factory=list)
    reigns: list[tuple[int, float, float]] = field(default_factory=list)  # a node was a primary from, to
    # (node, how many, when it acknowledged the last of them), also those that the repair has shown
    losses: list[tuple[int, int, float]] = field(default_factory=list)
    harms: list[tuple[float, int]] = field(default_factory=list)  # the story made a node unfit to be the primary
    # The story took a node away from its clients. No quorum device could have kept the service there.
    removals: list[tuple[float, int]] = field(default_factory=list)
    shutdowns: list[tuple[int, float, float]] = field(default_factory=list)  # a node went down cleanly from, to
    downs: list[tuple[float, int, bool]] = field(default_factory=list)  # it ended (True) or started the cluster there
    ended_reigns: list[tuple[int, float, float]] = field(default_factory=list)  # to when the database was gone
    # Corosync announced quorum: (node, from, to, the members that it named).
    quorums: list[tuple[int, float, float, list[int]]] = field(default_factory=list)
    votes: list[tuple[float, float]] = field(default_factory=list)  # on some node, from a new ring to its quorum
    partings: list[tuple[int, float, float]] = field(default_factory=list)  # a node lacked some peer from, to
    isolations: list[tuple[int, float, float]] = field(default_factory=list)  # it lacked all peers and its arbiter
    wrongly_fenced: list[int] = field(default_factory=list)  # reported as fenced, although nothing was switched
    commits: int = 0
    health_first: str = ""  # what `qarbctl health` printed before the first event
    health_last: str = ""  # and before the last fault, if it had time to notice all earlier events
    arbiter_names: list[str] = field(default_factory=list)  # as they were then
    # The commands of the story: (the words, the exit code, the last line).
    commands: list[tuple[str, int, str]] = field(default_factory=list)
    steps: list[str] = field(default_factory=list)  # the advice that was followed
    dead_end: str = ""  # why the advice did not lead to HEALTHY: a code, a colon, and a sentence
    down_at_dead_end: bool = False  # a node did not run the cluster then
    serves_when_healthy: bool = True
    seconds: float = 0  # of the whole run
    load: float = 0
    records: str = ""

    def seconds_out(self) -> float:
        return sum(min(to, self.end) - since for since, to in self.waits if since < self.end)

    def seconds_for_votes(self) -> float:
        """The part of seconds_out() that a quorum device can shorten. Nodes that wait together count once."""
        seconds, counted = 0.0, 0.0
        for ring, quorum in sorted(self.votes):
            seconds += sum(max(0, min(quorum, to, self.end) - max(ring, since, counted)) for since, to in self.waits)
            counted = max(counted, quorum)
        return seconds

    def healthy_fenced(self) -> set[int]:
        return {node for at, node, healthy in self.fencings if healthy and at <= self.end}

    def healthy_primaries_ended(self) -> list[int]:
        """The node, for each time that the cluster stopped or fenced a primary that could have served on."""
        return [node for node, begin, end in self.ended_reigns if 0 <= end <= self.end
                and not any(removed == node and begin <= at <= end for at, removed in self.removals)]


def load(fields: dict[str, Any]) -> Outcome:
    return Outcome(**fields)


class Health:
    """The text of `qarbctl health`, as a person reads it."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.healthy = re.search(r"^cluster .*: HEALTHY", text, re.M) is not None
        self.problem, self.advice, self.next = (self.paragraph(head) for head in ("problem:", "do:", "next:"))
        self.last_resort = self.paragraph("last resort.*\n")
        self.survives = self.paragraph("survives one of:", "\n")

    def paragraph(self, head: str, joint: str = " ") -> str:
        """The last one with this head, because a service that is down comes before its cause."""
        found = re.findall(rf"^{head} *(.*(?:\n +.*)*)", self.text, re.M)
        return joint.join(line.strip() for line in found[-1].splitlines()) if found else ""

    def survives_loss(self, name: str) -> bool:
        return re.search(rf"^the loss of .*\b{name}\b", self.survives, re.M) is not None

    def survives_split(self) -> bool:
        return "a network split" in self.survives

    def winner(self) -> Optional[int]:
        found = re.search(r"\(node(\d) wins\)", self.survives)
        return int(found[1]) if found else None
