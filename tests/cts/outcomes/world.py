# SPDX-License-Identifier: GPL-2.0-or-later
"""Lets the events of a story happen, and ends them. It knows what is broken at each moment."""
from __future__ import annotations

import re
import shutil
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from typing import Callable, Iterable

from client import POSTGRES_PORT, Users
from cluster import BRIDGE, CLIENTS, SECOND, Cluster, Cut, hosts_among, id_of, wait
from install import WITNESS_STATE, copy_database, mend_replica, recover_database, start_arbiter, take_snapshot
from story import ENDLESS_LOOP, SERVER_FAULTS, Event

NODE_STATE = ("/var/lib/qarb", "/var/lib/corosync")
ARBITER_FAULTS = ("arbiter-off", "arbiter-path", "storage")
BLIP_SECONDS = 2  # a pause or a cut that the stories keep within the token
JOIN_SECONDS = 60
SHUTDOWN_SECONDS = 45
STREAMS = "select status from pg_stat_wal_receiver"


def both_ways(networks: Iterable[int], these: Iterable[int], those: Iterable[int]) -> set[Cut]:
    return {cut for net in networks for a in these for b in those if a != b for cut in ((net, a, b), (net, b, a))}


class World:
    def __init__(self, cluster: Cluster, users: Users) -> None:
        self.c, self.users, self.story = cluster, users, cluster.story
        self.active: list[Event] = []
        self.updating = threading.Lock()  # one event may end while another begins
        self.cuts: set[Cut] = set()
        self.failed_paths: set[str] = set()
        self.discarded: list[str] = []  # arbiters that were broken when they were replaced
        self.broken_replica = self.story.broken
        self.sbd_disk_can_fail = self.story.sbd_disk
        self.declared_off = False  # the administrator vouches that the missing nodes are off
        self.links = [CLIENTS, SECOND] if self.story.networks == "two-links" else [CLIENTS]
        # When the story ended the cluster on a node (True), or started it (False).
        self.downs: list[tuple[float, int, bool]] = []
        # When a node was in no state to go on as the primary.
        self.harms: list[tuple[float, int]] = []
        # When the story took a node away from its clients.
        self.removals: list[tuple[float, int]] = []
        # From when to when a node shut down, unless the power switch had to end that.
        self.shutdowns: list[tuple[int, float, float]] = []
        # How each kind of event begins, and how it ends. update() does the cuts and the paths to disks.
        self.actions: dict[str, tuple[Callable[[Event], object], ...]] = {
            "power": (lambda e: self.power_off(e.nodes),),
            "power-all": (self.power_cut,),
            "pause": (lambda e: self.c.lab("lab_systemd_freeze", e.nodes[0], "1"),
                      lambda e: self.c.lab("lab_systemd_freeze", e.nodes[0], "0")),
            "kill": (self.kill,),
            "hang": (lambda e: self.signal(e, "STOP"), lambda e: self.signal(e, "CONT")),
            "partial": (self.force_loop, self.release_loop),
            "arbiter-off": (self.fail_arbiter, self.repair_arbiter),
            "server-killed": (lambda e: self.signal_qnetd("KILL"), lambda e: self.start_qnetd()),
            "server-hangs": (lambda e: self.signal_qnetd("STOP"), lambda e: self.signal_qnetd("CONT")),
            "storage": (self.fail_storage, self.repair_storage),
            "slow": (lambda e: self.delay(e.what), lambda e: self.delay("0")),
            "fence-device": (lambda e: self.c.lab("lab_bmc_fail", *e.nodes),
                             lambda e: self.c.lab("lab_bmc_repair", *e.nodes)),
            "stop": (lambda e: self.shut_down(e.nodes[0]),),
            "stop-all": (self.stop_all,),
            "restore-arbiter": (self.restore_arbiter,),
            "restore-node": (self.restore_node,),
            "boot": (lambda e: self.switch_on(*e.nodes),),
            "rolling": (self.reboot_one_by_one,),
            "restart": (lambda e: self.c.run(e.nodes[0], "systemctl", "try-restart", self.unit_of(e)),),
            "lag": (self.stall_replication,),
        }

    def prepare(self) -> None:
        """Take the snapshots and backups that the story needs. A real cluster was set up long before its fault."""
        for node in self.story.nodes:
            self.c.must(node, "sync", "-f", "/etc")
        for event in self.story.events:
            if event.kind == "restore-node":
                take_snapshot(self.c, event.nodes[0], *NODE_STATE)
            if event.kind == "restore-arbiter" and not self.c.qnetd:
                host = self.c.arbiter(event.arbiter)
                take_snapshot(self.c, host, WITNESS_STATE)
                self.c.must(host, "sync", "-f", WITNESS_STATE)
                shutil.copy(self.c.dir / f"ram/{host}.img", self.c.dir / f"ram/{host}.snapshot")

    def begin(self, event: Event) -> None:
        self.keep_off(self.story.kept_off())
        if event.kind in ("pause", "cable") and not 0 < event.seconds <= BLIP_SECONDS:
            self.removals.append((time.monotonic(), event.nodes[0]))
        actions = self.actions.get(event.kind, ())
        if len(actions) != 1:
            self.active.append(event)
        self.update()
        for action in actions[:1]:
            action(event)

    def end(self, event: Event) -> None:
        self.active.remove(event)
        self.update()
        for action in self.actions.get(event.kind, ())[1:]:
            action(event)

    def update(self) -> None:
        with self.updating:
            cuts = {cut for event in self.active for cut in self.cuts_of(event)}
            if cuts != self.cuts:
                self.c.set_cuts(cuts)
                self.cuts = cuts
            self.update_paths()
            self.harms += [(time.monotonic(), n) for n in self.story.nodes if self.is_harmed(n)]

    # ---- the network

    def cuts_of(self, event: Event) -> set[Cut]:
        rest = [n for n in self.story.nodes if n not in event.nodes]
        everybody = [BRIDGE, *self.story.nodes, *map(id_of, hosts_among(self.c.all_arbiters))]
        if event.kind == "split":
            return both_ways(self.links, event.nodes, rest)
        if event.kind == "one-way":
            return {(net, event.nodes[0], n) for net in self.links for n in rest}
        if event.kind == "partial":
            return both_ways(self.links, event.nodes, event.nodes)
        if event.kind in ("cable", "switch"):
            nodes = event.nodes or self.story.nodes
            fencing = both_ways([SECOND], nodes, [BRIDGE]) if self.story.networks == "one" else set()
            return both_ways([CLIENTS], nodes, everybody) | fencing
        host = self.c.arbiter(event.arbiter)
        if event.kind == "arbiter-path" and host in self.c.arbiter_hosts():
            return both_ways([self.c.network_of(host)], event.nodes, [id_of(host)])
        return set()

    def delay(self, ms: str) -> None:
        for node in self.story.nodes:
            self.c.lab("lab_path_slow", node, ms, "0", self.c.arbiter(0))

    def force_loop(self, event: Event) -> None:
        """Without these delays, a race decides whether a pair's ring gets through. See scene_loop_without_node1."""
        if event.what == ENDLESS_LOOP:
            time.sleep(1)
            self.c.lab("lab_path_slow", 1, "200", "200", "node3")
            self.c.lab("lab_path_slow", 2, "100", "100", "node3")

    def release_loop(self, event: Event) -> None:
        """The delays stay until the link is up again, or the pair's ring could still get through."""
        def has_joined() -> bool:
            log = (self.c.dir / "node1/log/syslog").read_text(errors="replace")
            return "joined: 2 3" in log.rpartition("A new membership")[2].partition("\n")[0]

        if event.what == ENDLESS_LOOP:
            wait(JOIN_SECONDS, has_joined)
            self.c.lab("lab_cable_slow", "0", "0")

    # ---- who is harmed

    def suffers(self, node: int, kind: str) -> bool:
        return any(e.kind == kind and node in e.nodes and e.what != "the fence bridge" for e in self.active)

    def hears(self, node: int) -> set[int]:
        return {n for n in self.story.nodes if self.c.runs(n, "corosync") and any(
            (net, node, n) not in self.cuts and (net, n, node) not in self.cuts for net in self.links)}

    def reaches_arbiters(self, node: int) -> bool:
        lost = {e.arbiter for e in self.active if e.kind == "arbiter-path" and node in e.nodes}
        count = len(self.story.arbiters) if self.c.control else sum(map(bool, self.c.arbiters))
        return not self.suffers(node, "hang") and 2 * len(lost) < count

    def is_harmed(self, node: int) -> bool:
        """Is the node paused, cut off from its clients, or on the side of a cut that any quorum may give up?"""
        if self.suffers(node, "pause") or self.suffers(node, "cable"):
            return True
        own = self.hears(node)
        for rival in (n for n in self.story.nodes if n not in own and self.c.runs(n, "corosync")):
            other = self.hears(rival)
            if self.story.votes(other) > self.story.votes(own) or own & other:
                return True
            if all(map(self.reaches_arbiters, other)) and not all(map(self.reaches_arbiters, own)):
                return True
        return False

    def unplugged(self) -> list[int]:
        """The nodes that have lost the clients' network."""
        return [n for e in self.active if e.kind in ("cable", "switch") for n in e.nodes or self.story.nodes]

    def has_lost(self, node: int, index: int) -> bool:
        """Can the node certainly get no answer from this arbiter?"""
        if node in self.unplugged() and self.c.network_of(self.c.arbiter(index)) == CLIENTS:
            return True
        outages = [e for e in self.active if e.kind in ("arbiter-off", "arbiter-path", *SERVER_FAULTS)]
        return any(e.arbiter == index and node in (e.nodes or self.story.nodes) for e in outages)

    def is_cut_off(self, node: int) -> bool:
        """Has the node lost all its peers and most of its arbiters, with no administrator to vouch for it?"""
        lost = [self.has_lost(node, k) for k, arbiter in enumerate(self.c.arbiters) if arbiter]
        return self.hears(node) == {node} and 2 * sum(lost) > len(lost) and not self.declared_off

    def note_down(self, nodes: list[int]) -> None:
        self.downs += [(time.monotonic(), n, True) for n in nodes]
        self.harms += [(time.monotonic(), n) for n in nodes]
        self.removals += [(time.monotonic(), n) for n in nodes]

    # ---- nodes

    def power_off(self, nodes: list[int]) -> None:
        self.note_down(nodes)
        powered = [n for n in nodes if self.c.pid(n)]
        if powered:
            self.c.lab("lab_power_off_all", *powered)

    def keep_off(self, nodes: list[int]) -> None:
        """Until somebody starts such a node, its fence device only switches it off."""
        for node in nodes:
            (self.c.dir / f"node{node}.stays-off").touch()

    def switch_off_missing(self) -> None:
        """What the manual asks for before --others-are-off."""
        missing = [n for n in self.story.nodes if not self.c.runs(n, "corosync")]
        self.keep_off(missing)
        self.power_off(missing)
        self.declared_off = True

    def wrongly_fenced(self) -> list[int]:
        return [n for n in self.story.nodes if (self.c.dir / f"node{n}.reported-off").exists()]

    def repair_fencing(self) -> None:
        """`health` cannot see these flaws, so they end before the administrator asks it."""
        for name in ("fencing-seconds", f"node{self.story.wrong_plug}.wrong-plug"):
            (self.c.dir / name).unlink(missing_ok=True)
        self.power_off(self.wrongly_fenced())
        self.sbd_disk_can_fail = False
        self.update()

    def boot(self, node: int) -> None:
        """A node that is off boots, and does not start Pacemaker."""
        by_hand = self.c.dir / f"node{node}.by-hand"
        by_hand.touch()
        self.c.lab("lab_power_on", node)
        by_hand.unlink()
        self.c.await_boot(node)

    def make_ready(self, node: int) -> None:
        """What comes before the start of Pacemaker: a node that is off boots, and its data is made usable."""
        (self.c.dir / f"node{node}.stays-off").unlink(missing_ok=True)
        self.boot(node)
        if not self.c.runs(node, "pacemaker"):
            primary = self.users.await_serving()
            if not primary:
                recover_database(self.c, node)
            elif primary != node:
                copy_database(self.c, primary, node)
        self.downs.append((time.monotonic(), node, False))

    def repair_replica(self) -> bool:
        """Returns whether a running node had a broken one."""
        if not self.broken_replica or not self.c.pid(self.broken_replica):
            return False
        mend_replica(self.c, self.broken_replica)
        self.broken_replica = 0
        return True

    def start(self, *nodes: int) -> None:
        """Nobody waits for Pacemaker, because qarb may hold it back, and the next event would then come later."""
        def start_one(node: int) -> None:
            self.make_ready(node)
            self.c.start_corosync(node)
            self.c.run(node, "systemctl", "--no-block", "start", "pacemaker")

        with ThreadPoolExecutor() as pool:
            list(pool.map(start_one, nodes))

    def switch_on(self, *nodes: int) -> None:
        """The start of the cluster in an event. Unless Pacemaker starts at boot, it is that of the administrator."""
        if not self.story.pacemaker_at_boot:
            self.start(*nodes)
            return
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: self.c.lab("lab_power_on", node), nodes))
        self.downs += [(time.monotonic(), node, False) for node in nodes]

    def shut_down(self, node: int) -> None:
        """A shutdown that hangs is ended by the power switch."""
        begin, clean = time.monotonic(), False
        self.note_down([node])
        if self.c.run(node, "systemctl", "--no-block", "poweroff", timeout=SHUTDOWN_SECONDS)[0] == 0:
            boot = self.c.pid(node)
            clean = wait(SHUTDOWN_SECONDS, lambda: not boot or self.c.pid(node) != boot, 0.1)
        self.c.lab("lab_stamp", node, "power", "off")
        self.power_off([node])
        if clean:
            self.shutdowns.append((node, begin, time.monotonic()))

    def stop_all(self, event: Event) -> None:
        for number in re.findall(r"\d+", event.what):
            self.shut_down(int(number))
        self.switch_on(*event.nodes)

    def reboot_one_by_one(self, event: Event) -> None:
        """The next node is shut down as soon as the last one replicates or serves."""
        def is_back(node: int) -> bool:
            return self.users.serving() == node or self.users.query(node, STREAMS) == ["streaming"]

        for node in map(int, re.findall(r"\d+", event.what)):
            self.shut_down(node)
            self.switch_on(node)
            wait(JOIN_SECONDS + self.story.late_seconds, lambda: is_back(node))

    def stall_replication(self, event: Event) -> None:
        """The filter lasts until the node loses power."""
        for node in event.nodes:
            self.c.must(node, "nft", "add table ip lag; add chain ip lag in { type filter hook input priority 0; }; "
                        f"add rule ip lag in tcp sport {POSTGRES_PORT} drop")

    def power_cut(self, event: Event) -> None:
        hosts = [h for h in self.c.arbiter_hosts() if self.c.pid(h)]
        self.power_off(self.story.nodes)
        for host in hosts:
            self.crash(host)
        time.sleep(2)
        # All machines boot at once. After a crash, each of several witnesses needs some seconds.
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda host: start_arbiter(self.c, host), hosts))
        # The reboot has mounted the storage again, and started the server.
        self.active = [e for e in self.active if e.kind not in ("storage", *SERVER_FAULTS)]
        self.switch_on(*event.nodes)

    def restore_node(self, event: Event) -> None:
        """A reinstalled node gets the configuration back, as procedures.md says, but no state."""
        node = event.nodes[0]
        self.shut_down(node)
        self.boot(node)
        self.c.run(node, "systemctl", "stop", "qarbd", "corosync")
        self.c.run(node, "find", *NODE_STATE, "-mindepth", "1", "-delete")
        if event.what != "reinstalled":
            self.c.run(node, "tar", "-C", "/", "-x", "-f", f"/run/lab/{node}.tar")
        self.start(node)

    def unit_of(self, event: Event) -> str:
        return {"corosync": "corosync", "the fence bridge": "qarb-fence-bridge",
                "the quorum device": "qarbd" if self.c.has_qarbd(event.nodes[0]) else "corosync-qdevice"}[event.what]

    def signal(self, event: Event, signal: str) -> None:
        if self.c.runs(event.nodes[0], self.unit_of(event)):
            self.c.run(event.nodes[0], "systemctl", "kill", f"--signal={signal}", self.unit_of(event))

    def kill(self, event: Event) -> None:
        if event.what == "corosync":
            self.note_down(event.nodes)
        self.signal(event, "KILL")

    # ---- arbiters

    def update_paths(self) -> None:
        disks = [(e.nodes, self.c.arbiter(e.arbiter)) for e in self.active if e.kind in ("arbiter-off", "arbiter-path")]
        disks += [([], arbiter) for arbiter in self.discarded]
        unplugged = self.unplugged() if self.story.iscsi else []
        disks += [([n], arbiter) for n in unplugged for arbiter in self.c.arbiters]
        if self.sbd_disk_can_fail:
            kinds = ("sbd-path", "arbiter-path") if self.story.arbiters == ["disk"] else ("sbd-path",)
            disks += [(e.nodes, self.c.sbd_disk) for e in self.active if e.kind in kinds]
            disks += [([n], self.c.sbd_disk) for n in unplugged]
        failed = {f"node{n}" if disk == "disk0" else f"node{n}@{disk}"
                  for nodes, disk in disks if disk.startswith("disk") for n in nodes or self.story.nodes}
        for path in failed ^ self.failed_paths:
            self.c.lab("lab_disk_fail" if path in failed else "lab_disk_repair", path)
        self.failed_paths = failed

    def follow_arbiters(self, node: int) -> None:
        """The faults of an arbiter go with it. It then stays off, as the plan asks if it was not retired."""
        before = list(self.c.arbiters)
        self.c.read_arbiters(node)
        gone = [k for k, arbiter in enumerate(before) if arbiter != self.c.arbiter(k)]
        faults = [e for e in self.active if e.kind in ARBITER_FAULTS and e.arbiter in gone]
        self.discarded += {before[e.arbiter] for e in faults}
        for host in hosts_among(self.discarded):
            self.c.lab("lab_kill_node", host)
        self.active = [e for e in self.active if e not in faults]
        self.update()

    def crash(self, host: str) -> None:
        """A filesystem that has failed cannot be crashed again."""
        failed = any(e.kind == "storage" and self.c.arbiter(e.arbiter) == host for e in self.active)
        self.c.lab("lab_kill_node" if failed else "lab_power_off", host)

    def fail_arbiter(self, event: Event) -> None:
        if self.c.arbiter(event.arbiter) in self.c.arbiter_hosts():
            self.crash(self.c.arbiter(event.arbiter))

    def repair_arbiter(self, event: Event) -> None:
        host = self.c.arbiter(event.arbiter)
        if host in self.c.arbiter_hosts() and not self.c.pid(host):
            start_arbiter(self.c, host)

    def signal_qnetd(self, signal: str) -> None:
        self.c.lab("lab_signal", "qnetd", signal, "corosync-qnetd")

    def start_qnetd(self) -> None:
        if self.c.pid("qnetd") and not self.c.lab("lab_pids_of", "qnetd", "corosync-qnetd"):
            self.c.lab("lab_qnetd_serve")

    def fail_storage(self, event: Event) -> None:
        """corosync-qnetd writes nothing, so nothing happens to it."""
        if not self.c.control:
            self.c.run(self.c.arbiter(event.arbiter), "mount", "-o", "remount,abort", WITNESS_STATE)

    def repair_storage(self, event: Event) -> None:
        self.c.lab("lab_kill_node", self.c.arbiter(event.arbiter))
        self.repair_arbiter(event)

    def restore_arbiter(self, event: Event) -> None:
        """corosync-qnetd has no state but its certificates. A new installation makes another authority."""
        c, host = self.c, self.c.arbiter(event.arbiter)
        if not host:
            return
        self.crash(host)
        self.active = [e for e in self.active
                       if e.kind not in ("storage", "arbiter-off", *SERVER_FAULTS) or e.arbiter != event.arbiter]
        if c.has_certificates and event.what == "reinstalled":
            c.lab("lab_power_on", host)
            c.must(host, "sh", "-ec", "rm -r /etc/corosync/qnetd/nssdb; corosync-qnetd-certutil -i")
        if c.qnetd:
            start_arbiter(c, host)
            return
        if event.what == "set back to a snapshot":
            device = (c.dir / f"disk/{host}.dev").read_text().strip()
            c.execute(["dd", f"if={c.dir}/ram/{host}.snapshot", f"of={device}", "bs=1M", "conv=fsync"])
        else:
            c.lab("lab_power_on", host)
            c.must(host, "find", WITNESS_STATE, "-mindepth", "1", "-delete")
        if event.what == "restored from a backup":
            c.must(host, "tar", "-C", "/", "-x", "-f", f"/run/lab/{id_of(host)}.tar")
            c.must(host, "sync", "-f", WITNESS_STATE)
        start_arbiter(c, host)
        if event.what == "reinstalled":
            c.must(host, "qarb-witness", "add", "lab")
