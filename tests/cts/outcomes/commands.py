# SPDX-License-Identifier: GPL-2.0-or-later
"""The events in which the administrator changes the cluster with qarbctl, as procedures.md says."""
from __future__ import annotations

import subprocess
from pathlib import Path
from typing import Iterator

from story import WITH_A_NODE_DOWN, Event
from world import World

# What is typed for each event. A command that does not succeed ends the event.
TYPED = {
    "set": ["set {what}"],
    "set-undo": ["set {what}", "undo"],
    "replace": ["arbiter replace {first} {new}"],
    "add": ["arbiter add {new}"],
    "add-remove": ["arbiter add {new}", "arbiter remove {new}"],
    "remove-two": ["arbiter remove {others}"],
    "setup-again": ["remove", "setup {profile} {first} {others}"],
    "replace-off": ["arbiter replace --others-are-off {first} {new}"],
    "alone": ["alone --others-are-off"],
    "alone-undo": ["alone --others-are-off", "alone --undo"],
}


def exists(programs: Path, event: Event) -> bool:
    """Does the help of this release know the commands of the event, and their options?"""
    for command, *words in map(str.split, TYPED[event.kind]):
        done = subprocess.run([programs / "usr/sbin/qarbctl", command, "--help"], capture_output=True, text=True,
                              check=False)
        if done.returncode != 0 or any(word.startswith("--") and word not in done.stdout for word in words):
            return False
    return True


def last_line(said: str) -> str:
    return said.rpartition("\n")[2]


def type_command(world: World, event: Event, profile: str) -> Iterator[tuple[str, int, str]]:
    """Yields each command with its exit code and its last line. The control only switches the same nodes off."""
    c, story = world.c, world.story
    if event.kind in WITH_A_NODE_DOWN:
        world.switch_off_missing()
    desks = [n for n in (story.desk, *story.nodes) if c.runs(n, "corosync")]
    if c.control or not desks:
        return
    first, *others = map(c.device_of, filter(None, c.arbiters))
    new = map(c.device_of, c.all_arbiters[len(story.arbiters):])
    values = {"what": event.what, "first": first, "others": " ".join(others), "new": " ".join(new),
              "profile": "" if profile == "default" else f"--profile={profile}"}
    for line in TYPED[event.kind]:
        words = ["qarbctl", *line.format(**values).split()]
        code, said = c.run(desks[0], *words, "--yes", timeout=180)
        world.follow_arbiters(desks[0])
        yield " ".join(words), code, last_line(said)
        if code != 0:
            return
