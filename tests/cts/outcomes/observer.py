# SPDX-License-Identifier: GPL-2.0-or-later
"""Records when each node announced quorum, and when the story had parted it from its peers and arbiters."""
from __future__ import annotations

import time
from typing import Generic, Iterable, TypeVar

from world import World

T = TypeVar("T")
STEP_SECONDS = 0.2


class Spans(Generic[T]):
    """From when to when each value was seen without a break."""

    def __init__(self) -> None:
        self.current: dict[T, float] = {}
        self.times: dict[tuple[T, float], float] = {}

    def note(self, now: float, values: Iterable[T]) -> None:
        self.current = {value: self.current.get(value, now) for value in values}
        self.times.update(dict.fromkeys(self.current.items(), now))

    def since(self, origin: float) -> list[tuple[T, float, float]]:
        return [(value, begin - origin, end - origin) for (value, begin), end in self.times.copy().items()
                if end > origin]


class Announcements:
    """Follows what libquorum tells the lab's sampler on one node. Pacemaker hears the same."""

    def __init__(self) -> None:
        self.offset = self.boot = 0
        self.members: tuple[int, ...] = ()  # empty without quorum
        self.ring = ("", 0.0)  # the newest one and its beginning, until it has quorum
        self.votes: list[tuple[float, float]] = []  # from the beginning of a ring to its quorum

    def take(self, boot: int, samples: bytes) -> None:
        """`samples` begins at the offset. A node that loses power writes no last line."""
        whole = samples[:samples.rfind(b"\n") + 1]
        self.offset += len(whole)
        for words in map(str.split, whole.decode().splitlines()):
            if words[0] == "N":
                self.ring = (words[2], int(words[1]) / 1e9)
            elif words[0] == "Q" and words[2] == "quorate=1":
                if words[3] == self.ring[0]:
                    self.votes.append((self.ring[1], int(words[1]) / 1e9))
                    self.ring = ("", 0.0)
                self.members = tuple(map(int, words[4].removeprefix("members=").split(",")))
            elif words[0] in ("Q", "L"):
                self.members = ()
        if boot != self.boot or not boot:
            self.boot, self.members = boot, ()


class Observer:
    def __init__(self, world: World) -> None:
        self.world, self.c = world, world.c
        self.announced = {node: Announcements() for node in world.story.nodes}
        self.quorums: Spans[tuple[int, tuple[int, ...]]] = Spans()
        self.partings: Spans[int] = Spans()
        self.isolations: Spans[int] = Spans()

    def has_quorum(self, node: int) -> bool:
        return bool(self.announced[node].members)

    def look(self) -> None:
        world, now = self.world, time.monotonic()
        for node, announced in self.announced.items():
            with open(self.c.dir / f"samples/node{node}", "a+b") as file:
                file.seek(announced.offset)
                announced.take(self.c.pid(node), file.read())
        awake = [n for n in world.story.nodes if self.c.runs(n, "corosync") and not world.suffers(n, "pause")]
        self.quorums.note(now, [(n, self.announced[n].members) for n in awake if self.has_quorum(n)])
        self.partings.note(now, [n for n in awake if len(world.hears(n)) < world.story.count])
        self.isolations.note(now, filter(world.is_cut_off, awake))

    def follow(self) -> None:
        while not self.world.users.ended.wait(STEP_SECONDS):
            self.look()
