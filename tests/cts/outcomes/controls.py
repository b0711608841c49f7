# SPDX-License-Identifier: GPL-2.0-or-later
"""Names the file of a control after all that it depends on. No program of qarb runs in a control."""
from __future__ import annotations

import hashlib
import os
import subprocess
from dataclasses import replace
from pathlib import Path

from story import Story

SOURCES = ("tests/cts/outcomes/**/*", "tests/cts/lab/**/*", "crm-snippets/templates/database.xml")
# Those of the sources that have no part in a control. So a new file counts until it is listed here.
UNUSED = ("README.md", "*.pyc", "kept/*", "test-*", "costs", "expected", "run", "admin.py", "judges.py", "tags.py",
          "quorums.py", "starts.py", "totals.py", "lab/*-round.sh", "lab/bench*", "lab/scenes*", "lab/shim_*",
          "lab/ahead.sh", "lab/evict.sh", "lab/fitness.sh", "lab/hang.sh", "lab/releases.sh", "lab/rest.sh",
          "lab/rounds.sh", "lab/votequorum.sh")
PACKAGES = ("corosync", "corosync-qdevice", "corosync-qnetd", "libknet1*", "libqb1*", "pacemaker", "postgresql-[0-9]*",
            "fence-agents", "resource-agents", "resource-agents-paf", "sbd", "systemd")


def control_of(told: Story) -> Story:
    """Stories that differ only in how they use qarb have the same control."""
    arbiters = ["qnetd"] if told.arbiters in (["witness"], ["bucket"]) else told.arbiters
    return replace(told, arbiters=arbiters, rest=False, by_package=False, stock=0, workload=False)


def describe_machine() -> str:
    """A control has times, so it does not hold for a machine of another size."""
    lines = subprocess.run(["dpkg-query", "--show", *PACKAGES], capture_output=True, text=True, check=False).stdout
    installed = [line for line in lines.splitlines() if len(line.split()) == 2]
    return f"{installed} {os.uname().release} {os.cpu_count()}"


def digest_of_setting(top: Path, machine: str) -> str:
    digest = hashlib.sha256(machine.encode())
    for path in sorted(path for pattern in SOURCES for path in top.glob(pattern)):
        if path.is_file() and not any(map(path.match, UNUSED)):
            digest.update(f"\0{path.relative_to(top)}\0".encode() + path.read_bytes())
    return digest.hexdigest()[:12]
