# SPDX-License-Identifier: GPL-2.0-or-later
"""The machines of one story: a test cluster of ../lab, and the commands that run on it."""
from __future__ import annotations

import os
import re
import subprocess
import time
from pathlib import Path
from typing import Callable, Union

from story import ENDLESS_LOOP, Story

HERE = Path(__file__).resolve().parent
LAB = HERE.parent / "lab"
TOP = HERE.parents[2]
BUILD = TOP / os.environ.get("BUILD", "build")
PATH = "/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin"
CLIENTS, SECOND = 77, 78  # the networks 10.77.0.0 and 10.78.0.0
BRIDGE = 0  # stands for the client and the router in the first network, and for the fence devices in the second
TIMED_OUT = 124
START_SECONDS = 180  # for each step of a start, on a machine that may be very busy
ARBITER_IDS = {"qnetd": 99, "witness": 98, "witness2": 97, "witness3": 96, "bucket": 95}

Machine = Union[int, str]  # the number of a node, or the name of another machine
Cut = tuple[int, int, int]  # in this network, nothing goes from one machine's id to another's


class Broken(Exception):
    """The test cluster did not work, so the story shows nothing."""


class Unsupported(Exception):
    """This machine cannot run a test cluster."""


def name_of(machine: Machine) -> str:
    return f"node{machine}" if isinstance(machine, int) else machine


def id_of(machine: Machine) -> int:
    return machine if isinstance(machine, int) else ARBITER_IDS[machine]


def lab_names(kinds: list[str]) -> list[str]:
    """What the lab calls these arbiters."""
    earlier = [kinds[:k].count(kind) for k, kind in enumerate(kinds)]
    return [f"disk{n}" if kind == "disk" else f"{kind}{n + 1 if n else ''}" for kind, n in zip(kinds, earlier)]


def hosts_among(arbiters: list[str]) -> list[str]:
    return [a for a in arbiters if a and not a.startswith("disk")]


def wait(seconds: float, condition: Callable[[], object], step: float = 0.25) -> bool:
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(step)
    return True


class Cluster:
    """`programs` is the DESTDIR of qarb's installation.
    With `control`, qarb is not installed, corosync-qnetd stands for the first arbiter, and the others do not exist."""

    def __init__(self, story: Story, programs: Path, control: bool) -> None:
        self.story, self.programs, self.control = story, programs, control
        self.qnetd = control or story.qnetd
        self.begins_with_qdevice = self.qnetd or bool(story.heuristic)
        # Certificates take long to make. They matter only where the witness loses its key.
        self.has_certificates = control and any(
            (e.kind, e.what, e.arbiter) == ("restore-arbiter", "reinstalled", 0) for e in story.events)
        self.kinds = story.arbiters + ["witness"] * story.new_witnesses()
        self.all_arbiters = ["qnetd"] if control else lab_names(self.kinds)
        # To the lab, sbd's disk is one more arbiter.
        self.lab_kinds = ([] if self.qnetd else self.kinds) + ["disk"] * story.sbd_disk
        self.sbd_disk = lab_names(self.lab_kinds)[-1] if story.sbd_disk else ""
        # Those that the cluster has now. A new one takes the place of one that has gone, which else stays empty.
        self.arbiters = self.all_arbiters[:len(story.arbiters)]
        self.arbiter_names = [story.arbiter_name(k) for k in range(len(self.arbiters))]
        self.dir = Path("/nonexistent")
        self.env = {"PATH": PATH, "LC_ALL": "C", "LAB_BUILD": str(BUILD), "TMPDIR": os.environ.get("TMPDIR", "/tmp"),
                    "QARB_SBINDIR": str(programs / "usr/sbin")}
        self.holder = subprocess.Popen([str(LAB / "scenario"), str(HERE / "lab.sh"), os.devnull, *self.settings()],
                                       env=self.env, stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                                       stderr=subprocess.PIPE, text=True, start_new_session=True)

    def settings(self) -> list[str]:
        story = self.story
        words = [f"LAB_NODES={story.count}"]
        if not self.control:
            words.append(f"LAB_INSTALLED={self.programs}")
        if story.unflushed:
            words.append("LAB_UNFLUSHED=lost")
        if self.lab_kinds:
            words.append(f"LAB_ARBITERS={','.join(self.lab_kinds)}")
            if story.has("arbiter-off") or story.has("arbiter-path") or story.iscsi or story.sbd_disk:
                words.append("LAB_DISK=faulty")
        if self.has_certificates:
            words.append("LAB_NET_TLS=required")
        if story.has("slow"):
            words.append(f"LAB_SLOW_NODE={self.arbiter(0)}")
        elif any(event.what == ENDLESS_LOOP for event in story.events):
            words.append("LAB_SLOW_NODE=node3")
        return words

    def await_machines(self) -> None:
        assert self.holder.stdout is not None
        line = self.holder.stdout.readline().strip()
        if not line:
            said = self.holder.communicate()[1].strip().rpartition("\n")[2]
            raise Unsupported(said.removeprefix("skipped: ")) if self.holder.returncode == 77 else Broken(said)
        self.dir = Path(line)
        self.env["QARB_LAB"] = self.dir.name

    def close(self) -> None:
        if self.holder.returncode is None:
            self.holder.communicate()

    def require_lab(self) -> None:
        if self.holder.poll() is not None:
            raise Broken("the test cluster has ended")

    def has_qarbd(self, node: int) -> bool:
        return not self.control and node != self.story.stock

    def health(self, node: int, timeout: float) -> str:
        """The owner knows that the standby fails a heuristic which asks for the primary."""
        accepted = ["--accept=not-fit"] if self.story.heuristic == "primary" else []
        return self.run(node, "qarbctl", "health", *accepted, timeout=timeout)[1]

    def arbiter(self, index: int) -> str:
        """The lab's name of an arbiter; empty if it does not exist."""
        return self.arbiters[index] if index < len(self.arbiters) else ""

    def arbiter_hosts(self) -> list[str]:
        return hosts_among(self.arbiters)

    def network_of(self, arbiter: str) -> int:
        """Except with iSCSI, a disk has a path of its own. A new witness stands where the first arbiter does."""
        index = self.all_arbiters.index(arbiter)
        kind = self.story.arbiters[index if index < len(self.story.arbiters) else 0]
        return CLIENTS if self.story.networks == "one" and (kind != "disk" or self.story.iscsi) else SECOND

    def address_of(self, host: str) -> str:
        return f"10.{self.network_of(host)}.0.{id_of(host)}"

    def arbiter_address(self, index: int) -> str:
        return self.address_of(self.arbiter(index))

    def device_of(self, arbiter: str) -> str:
        """The name of an arbiter in a command. No command names a qnetd: corosync.conf does."""
        if arbiter == "qnetd":
            return ""
        if arbiter == "bucket":
            return f"s3://quorum/lab?endpoint=https://{self.address_of(arbiter)}:9000"
        return f"/dev/disk/by-id/lab-{arbiter}" if arbiter.startswith("disk") else f"witness:{self.address_of(arbiter)}"

    def read_arbiters(self, node: int) -> None:
        """Learn from a node's corosync.conf what a command has done to the arbiters."""
        text = self.run(node, "cat", "/etc/corosync/corosync.conf")[1]
        keys = {word.removeprefix("witness:"): name
                for name, word in re.findall(r"^\s*(?:arbiter_)?((?:witness|disk|bucket)\w*): *(\S+)", text, re.M)}
        names = {a: keys.get(self.device_of(a).removeprefix("witness:"), "") for a in self.all_arbiters}
        if not any(names.values()):
            return
        new = [a for a in self.all_arbiters if names[a] and a not in self.arbiters]
        places = [a if names.get(a) else new.pop(0) if new else "" for a in self.arbiters]
        self.arbiters = places + new
        self.arbiter_names = [names.get(a, "") for a in self.arbiters]

    def pid(self, machine: Machine) -> int:
        """The first process of a machine, or 0 if it has no power. A busy machine soon reuses the pid."""
        try:
            pid, started = (int((self.dir / name_of(machine) / file).read_text()) for file in ("pid", "started"))
            stat = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
            return pid if int(stat[19]) == started and Path(f"/proc/{pid}/root").exists() else 0
        except (OSError, ValueError):
            return 0

    def path(self, machine: Machine, path: str) -> Path:
        """A file of a machine. It does not exist while the machine has no power."""
        return Path(f"/proc/{self.pid(machine)}/root{path}")

    def runs(self, node: int, unit: str) -> bool:
        """Also while the unit starts or stops. systemd keeps this link, and a `systemctl` would cost too much."""
        return self.path(node, f"/run/systemd/units/invocation:{unit}.service").is_symlink()

    def is_booting(self, node: int) -> bool:
        """The node has power, but takes no order from `systemctl` yet."""
        return bool(self.pid(node)) and not self.runs(node, "systemd-journald")

    def await_boot(self, node: int) -> None:
        if not wait(START_SECONDS, lambda: not self.is_booting(node), 0.1):
            raise Broken(f"systemd does not start on node{node}")

    def start_corosync(self, node: int) -> tuple[int, str]:
        """Like pcs and crmsh, it also starts the unit corosync-qdevice if corosync.conf has a qnetd."""
        return self.run(node, "sh", "-c", "systemctl start corosync "
                        "$(grep -q 'model: *net' /etc/corosync/corosync.conf && echo corosync-qdevice)")

    def holder_of(self, network: int) -> str:
        return (self.dir / "state" / ("switch" if network == CLIENTS else "mgmt")).read_text().strip()

    def execute(self, argv: list[str], timeout: float = 60, data: bytes = b"") -> tuple[int, str]:
        self.require_lab()
        try:
            done = subprocess.run(argv, env=self.env, input=data, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                  timeout=timeout, check=False)
        except subprocess.TimeoutExpired as error:
            return TIMED_OUT, (error.output or b"").decode(errors="replace") + f"no end within {timeout:g} s"
        return done.returncode, done.stdout.decode(errors="replace").strip()

    def inside(self, machine: Machine) -> list[str]:
        pid = self.pid(machine)
        return ["nsenter", "-t", str(pid), "-a", "--"] if pid else ["false"]

    def run(self, machine: Machine, *argv: str, timeout: float = 60, data: bytes = b"") -> tuple[int, str]:
        code, said = self.execute([*self.inside(machine), *argv], timeout, data)
        with open(self.dir / "log/typed", "a", encoding="utf-8") as log:
            log.write(f"{time.monotonic():.1f} {name_of(machine)}# {' '.join(argv)}\n{said}\n")
        return code, said

    def must(self, machine: Machine, *argv: str, timeout: float = 60, data: bytes = b"") -> str:
        code, said = self.run(machine, *argv, timeout=timeout, data=data)
        if code != 0:
            raise Broken(f"on {name_of(machine)}, {argv[0]} exits with {code}: {said}")
        return said

    def lab(self, function: str, *arguments: Machine) -> str:
        code, said = self.execute([str(LAB / "call"), str(self.dir), function, *map(name_of, arguments)])
        if code != 0:
            raise Broken(f"{function} exits with {code}: {said}")
        return said

    def on_switch(self, network: int, *argv: str, data: str = "") -> None:
        code, said = self.execute(["nsenter", "-t", self.holder_of(network), "-n", "--", *argv], data=data.encode())
        if code != 0:
            raise Broken(f"on a switch, {argv[0]} exits with {code}: {said}")

    def set_cuts(self, cuts: set[Cut]) -> None:
        for network, port in ((CLIENTS, "p"), (SECOND, "m")):
            rules = ["add table bridge story", "flush table bridge story"]
            rules += [f"add chain bridge story {hook} {{ type filter hook {hook} priority 0; }}"
                      for hook in ("input", "forward", "output")]
            for _, source, target in sorted(c for c in cuts if c[0] == network):
                if source == BRIDGE:
                    rules.append(f"add rule bridge story output oifname {port}{target} drop")
                elif target == BRIDGE:
                    rules.append(f"add rule bridge story input iifname {port}{source} drop")
                else:
                    rules.append(f"add rule bridge story forward iifname {port}{source} oifname {port}{target} drop")
            self.on_switch(network, "nft", "-f", "-", data="\n".join(rules) + "\n")

    def events(self) -> list[tuple[float, str, str]]:
        """The lab's events: when, where, and what."""
        lines = [line.split(" ", 2) for line in (self.dir / "events").read_text().splitlines()]
        return [(int(words[0]) / 1e9, words[1], words[2].strip()) for words in lines if len(words) == 3]
