# SPDX-License-Identifier: GPL-2.0-or-later
"""An administrator who knows nothing about qarb, and does literally what the line `do:` of `qarbctl health` says."""
from __future__ import annotations

import itertools
import re
import shlex
import time
from typing import Callable

from cluster import wait
from commands import last_line
from install import WITNESS_STATE
from outcome import Health
from story import CUTS, SERVER_FAULTS
from world import World

CALM_SECONDS = 4  # an advice counts when it has been the same for this long
PATIENCE_SECONDS = 30  # for an advice to change, after it was followed
START_SECONDS = 15  # for a node that was started to be noticed
LASTING_SECONDS = 10  # what "if this lasts" means
COPY_SECONDS = 60  # for a standby to start, catch up and get its score
FENCING_SECONDS = 30  # for the next attempt of a Pacemaker that has not given up
MOST_STEPS = 7
PREPARE = r"^if a primary was replaced, first prepare that node as databases.md says, .*?; then "
CAUTION = r"^first repair any fault of the cluster network, .*?; then "
DOUBT = r"^if the arbiters were changed while this node was off, .*?; otherwise "


class DeadEnd(Exception):
    """The advice does not lead to HEALTHY. The text begins with a code."""


def gist(health: Health) -> str:
    """The problem and the advice, without the times that run."""
    return re.sub(r"\b[\d.]+ (ms|s|min)\b", "", f"{health.problem}; do: {health.advice}")


class Admin:
    def __init__(self, world: World, note: Callable[[str], None]) -> None:
        self.world, self.c, self.story, self.note = world, world.c, world.story, note
        self.desk = self.story.desk
        self.steps: list[str] = []
        self.refusal = ""
        self.idle = ""  # the last advice that gave nothing to do
        # The first row whose words are in the advice says what to do. An action returns whether there was
        # something to do.
        self.actions: list[tuple[str, Callable[[Health], bool]]] = [
            (r"^wait for \d", self.wait_out),
            (r"^wait while Pacemaker starts or stops", self.start_pacemaker_if_it_lasts),
            (r"until another copy has caught up", self.await_copy),
            (r"shows as pending or failed|shows the request", self.await_start),
            (r"^(wait; )?if this lasts, ", self.act_if_it_lasts),
            (r"run 'qarbctl (health|status)' on node\d", self.change_desk),
            (r"start qarb-witness|'qarb-witness status'|-u qarb-witness'", self.look_at_witness),
            (r"start corosync-qnetd", self.look_at_qnetd),
            (r"^repair the store of", lambda h: self.repair("arbiter-off", "arbiter-path", "cable", "switch")),
            (r"copy this cluster's key from host", self.copy_key),
            (r"take load off the line", lambda h: self.repair("slow")),
            (r"repair its fence device|that the fence device ", self.repair_fence_device),
            (r"repair or replace the storage", lambda h: self.repair("storage")),
            (r"if node\d is off, boot it", self.check_node),
            (r"^check the cluster network|lost link", lambda h: self.repair(*CUTS)),
            (r"repair the (network|storage) path", self.repair_path),
            (r"the disk .*its storage paths", self.repair_disk),
            (r"'qarbctl heuristics'", lambda h: self.repair("cable", "switch")),
            (r"boot node\d.*, run .*, and then start the cluster", self.boot_type_and_start),
            (r"^make sure that the power of node\d", self.power_off_and_type),
            (r"^on a node that took part in the change", self.type_elsewhere),
            (r"start qarbd on the nodes that 'qarbctl status -v' names", self.start_qarbd_without_slot),
            (r"\bboot node\d|^start the cluster on|start corosync and Pacemaker|start the missing nodes", self.start),
            (r"reboot this node", self.reboot),
            (r"stop and start the cluster on this node", self.restart_cluster),
            (r"back online in Pacemaker", self.bring_online),
            (r"move the promoted role to", self.move_primary),
            (r"^leave that to whoever does the maintenance", self.end_own_maintenance),
            (r"remove each of the properties", self.remove_property),
            (r"run '", self.type_commands),
            (r"see '|look up|if this lasts|^wait|until its qarbd has ended", lambda h: False),
        ]

    def sit_down(self) -> None:
        """Stay on a node that has qarb and runs the cluster. If none does, start one."""
        order = sorted(filter(self.c.has_qarbd, self.story.nodes), key=lambda n: n != self.desk)
        self.desk = order[0]
        running = [n for n in order if self.c.runs(n, "corosync") and not self.world.suffers(n, "pause")]
        if running:
            self.desk = running[0]
        else:
            self.world.start(self.desk)

    def ask(self) -> Health:
        self.sit_down()
        return Health(self.c.health(self.desk, 30))

    def await_calm(self) -> Health:
        health, since, end = self.ask(), time.monotonic(), time.monotonic() + PATIENCE_SECONDS
        while time.monotonic() < min(since + CALM_SECONDS, end):
            # In a healthy cluster, `health` runs qarb-crm, which takes much CPU time.
            time.sleep(CALM_SECONDS / 2 if health.healthy else 1)
            health, earlier = self.ask(), health
            if gist(health) != gist(earlier):
                since = time.monotonic()
        return health

    def repair_cluster(self) -> None:
        """Returns when the cluster is HEALTHY."""
        for _ in range(MOST_STEPS):
            health = self.await_calm()
            if health.healthy:
                self.note(f"health on node{self.desk} says HEALTHY")
                return
            self.follow(health)
        raise DeadEnd(f"circle: {MOST_STEPS} steps do not lead to HEALTHY")

    def try_last_resorts(self) -> None:
        """For now nothing can be repaired, so only the advice for that case is followed. These are no steps."""
        health = self.await_calm()
        if health.last_resort:
            self.resort_to(health.last_resort)
            if not wait(PATIENCE_SECONDS, self.has_quorum, 1):
                raise DeadEnd(f"no-effect: the last resort \"{health.last_resort}\" gives no quorum")
            wait(PATIENCE_SECONDS, lambda: self.world.users.serving() or "powered off" in self.ask().advice, 1)
            health = self.await_calm()
        confirmation = re.search(r"make sure that [^;]* powered off.*", health.advice)
        if confirmation and not self.world.users.serving():
            self.resort_to(confirmation[0])
            wait(PATIENCE_SECONDS, self.world.users.serving)

    def resort_to(self, advice: str) -> None:
        self.note(f"nothing can be repaired, so the administrator follows health on node{self.desk}: {advice}")
        command = re.search(r"run '([^']+)'(?: with (--\S+))?", advice)
        if command is None:
            raise DeadEnd(f"unclear: nobody can follow \"{advice}\"")
        self.world.switch_off_missing()
        code, said = self.c.run(self.desk, *shlex.split(" ".join(command.groups(""))), timeout=180, data=b"y\n")
        if code != 0:
            raise DeadEnd(f"refused: health advises \"{advice}\", and the command says: {last_line(said)}")

    def has_quorum(self) -> bool:
        return re.search(r"^Quorate: +Yes", self.c.run(self.desk, "corosync-quorumtool", "-s")[1], re.M) is not None

    def follow(self, health: Health) -> None:
        self.note(f"health on node{self.desk} says: {health.problem}; do: {health.advice}")
        desk, earlier, self.refusal = self.desk, len(self.world.downs), ""
        stock = [n for n in self.story.nodes if not self.c.has_qarbd(n) and self.c.runs(n, "corosync")]

        def has_changed() -> bool:
            """A node may be fenced, or reset by sbd, just after it was started, or found running without qarb.
            The same advice is then new."""
            started = [node for _, node, down in self.world.downs[earlier:] if not down]
            lost = any(not self.c.runs(n, "corosync") for n in stock + started)
            return gist(self.ask()) != gist(health) or self.desk != desk or lost

        if self.act(health):
            self.steps.append(health.advice)
        elif self.desk == desk and self.idle == health.advice:
            raise DeadEnd(f"no-effect: \"{health.advice}\" is advised again, and leads to nothing")
        else:
            self.idle = health.advice
        if self.refusal:
            raise DeadEnd(f"refused: health advises \"{health.advice}\", and the command says: {self.refusal}")
        if not wait(PATIENCE_SECONDS, has_changed, 1):
            raise DeadEnd(f"no-effect: \"{health.advice}\" does not cure \"{health.problem}\"")

    def act(self, health: Health) -> bool:
        advice, doubts = re.subn(DOUBT, "", health.advice)
        if doubts > 0 and self.has_missed_a_change():
            return self.type_elsewhere(health)
        advice = re.sub(PREPARE, "", advice)  # World.make_ready() copies the data
        advice, cautions = re.subn(CAUTION, "", advice)
        repaired = cautions > 0 and self.repair(*CUTS)
        action = next((a for words, a in self.actions if re.search(words, advice)), None)
        if action is None:
            raise DeadEnd(f"unclear: nobody can follow \"{health.advice or health.text}\"")
        return action(health) or repaired

    def has_missed_a_change(self) -> bool:
        """`health` on another node knows it."""
        others = [n for n in self.story.nodes if n != self.desk and self.c.runs(n, "corosync")]
        said = (self.c.health(n, 30) for n in others)
        return any(re.search(rf"^node{self.desk} .* has the old corosync.conf", text, re.M) for text in said)

    def named_nodes(self, text: str) -> list[int]:
        return sorted({int(number) for number in re.findall(r"\bnode(\d)\b", text)})

    def change_desk(self, health: Health) -> bool:
        """Looking is not a step."""
        node = self.named_nodes(health.advice)[0]
        if self.c.runs(node, "corosync"):
            self.desk = node
        return False

    def changes_within(self, seconds: float, health: Health) -> bool:
        return wait(seconds, lambda: gist(self.ask()) != gist(health), 1)

    def wait_out(self, health: Health) -> bool:
        """Waiting is not a step, and one wait may follow another."""
        number, unit = health.advice.split()[2:4]
        self.changes_within(int(number) * (1 if unit == "s" else 60), health)
        self.idle = ""
        return False

    def outwait(self, health: Health) -> bool:
        """Returns whether the advice has ended. One other answer is not enough, because a check can time out."""
        def has_ended() -> bool:
            return self.ask().advice != health.advice and self.await_calm().advice != health.advice

        return wait(COPY_SECONDS, has_ended, 1)

    def await_start(self, health: Health) -> bool:
        """Waiting is not a step."""
        self.outwait(health)
        return False

    def await_copy(self, health: Health) -> bool:
        """Waiting is not a step. The replication fails because of a cut, a broken replica, or diverged data."""
        if self.outwait(health):
            return False
        repaired = self.repair(*CUTS)
        return self.world.repair_replica() or repaired or self.copy_again(health)

    def copy_again(self, health: Health) -> bool:
        """A former primary that was started while no node served has kept its own data. Its next start gets a copy."""
        users = self.world.users
        primary = users.await_serving()
        if not primary:
            return False
        nodes = sorted({reign.node for reign in users.reigns} - {primary})
        for node in nodes:
            self.c.run(node, "systemctl", "stop", "pacemaker", timeout=COPY_SECONDS)
            self.world.start(node)
        if nodes:
            self.outwait(health)
        return bool(nodes)

    def act_if_it_lasts(self, health: Health) -> bool:
        if self.changes_within(LASTING_SECONDS, health):
            self.idle = ""
            return False
        if re.search(r"run 'qarbctl (status|health)' on node\d", health.advice):
            return self.change_desk(health)
        if "take load off the line" in health.advice:
            return self.repair("slow")
        if "repair the network path from there" in health.advice:
            return self.repair_path(health)
        return re.search("run '(systemctl|qarbctl arbiter)", health.advice) is not None and self.type_commands(health)

    def start_pacemaker_if_it_lasts(self, health: Health) -> bool:
        if self.changes_within(LASTING_SECONDS, health):
            self.idle = ""
            return False
        return self.type_commands(health)

    def end_own_maintenance(self, health: Health) -> bool:
        """The administrator of a story has begun it, and has no work to do. Only a missing node forbids its end."""
        if self.story.setting != "maintenance-mode" or not all(self.c.runs(n, "pacemaker") for n in self.story.nodes):
            return False
        return self.c.run(self.desk, "crm_attribute", "--name", "maintenance-mode", "--delete")[0] == 0

    def repair(self, *kinds: str) -> bool:
        events = [e for e in self.world.active if e.kind in kinds]
        for event in events:
            self.world.end(event)
        return bool(events)

    def repair_disk(self, health: Health) -> bool:
        return self.repair("arbiter-off", "arbiter-path", *["cable"] * self.story.iscsi)

    def repair_path(self, health: Health) -> bool:
        if self.repair("arbiter-path", "cable", "switch"):
            return True
        return "what 'qarbctl health' names there" in health.advice and self.change_desk(health)

    def named_witness(self, health: Health) -> int:
        for k, name in enumerate(self.c.arbiter_names):
            is_host = name and self.c.arbiter(k) in self.c.arbiter_hosts()
            if is_host and re.search(rf"host {re.escape(self.c.arbiter_address(k))}\b", health.advice):
                return k
        raise DeadEnd(f"unclear: the cluster has no such witness: \"{health.advice}\"")

    def can_log_in(self, arbiter: int) -> bool:
        return self.c.run(self.desk, "ssh", "-oConnectTimeout=8", self.c.arbiter_address(arbiter), "true")[0] == 0

    def look_at_qnetd(self, health: Health) -> bool:
        """Whoever cannot log in to its host finds out why. A start does nothing to a server that hangs."""
        if not self.can_log_in(0):
            return self.repair("arbiter-off", "arbiter-path", "cable")
        if "restart corosync-qnetd" not in health.advice:
            return self.repair("server-killed")
        self.world.signal_qnetd("KILL")
        self.c.lab("lab_wait", "20", "lab_not_running", "qnetd", "corosync-qnetd")
        self.repair(*SERVER_FAULTS)
        self.world.start_qnetd()
        return True

    def look_at_witness(self, health: Health) -> bool:
        """Whoever cannot log in to the witness finds out why. Otherwise only the advice and its status lead on."""
        k = self.named_witness(health)
        host = self.c.arbiter(k)
        if not self.can_log_in(k):
            return self.repair("arbiter-off", "arbiter-path", "cable")
        if "if both work for a minute" in health.advice and self.changes_within(60, health):
            self.idle = ""
            return False
        if "start qarb-witness" in health.advice:
            self.c.lab("lab_signal", host, "TERM", "qarb-witness")
            self.c.lab("lab_wait", "20", "lab_not_running", host, "qarb-witness")
            self.c.lab("lab_witness_start", host)
            return True
        return "storage" in self.c.run(host, "qarb-witness", "status")[1] and self.repair("storage")

    def copy_key(self, health: Health) -> bool:
        """"That place" is the file that the problem names. A reinstalled witness of a story has a new key."""
        place = re.search(r"/etc/qarb/[\w./]+\.psk", health.problem)
        key = self.c.path(self.c.arbiter(self.named_witness(health)), f"{WITNESS_STATE}/tls/cluster-lab.psk")
        if place is None or not key.exists():
            return False
        self.c.path(self.named_nodes(health.advice)[0], place[0]).write_bytes(key.read_bytes())
        return True

    def repair_fence_device(self, health: Health) -> bool:
        """The command after "or" is for those who cannot repair the device."""
        repaired = self.repair("fence-device")
        if "this node's cable" in health.advice and self.world.suffers(self.desk, "cable"):
            repaired = self.repair("cable")
        if "run '" not in health.advice:
            return repaired
        first, _, instead = health.advice.partition("; or ")
        if not instead:
            return self.type_commands(health)
        if repaired:
            return self.changes_within(FENCING_SECONDS, health) or self.type_commands(Health(f"do: {first}"))
        self.world.power_off(self.named_nodes(instead))
        return self.type_commands(Health(f"do: {instead}"))

    def start(self, health: Health) -> bool:
        here = [self.desk] if "this node" in health.advice else []
        named = here or self.named_nodes(health.advice) or self.named_nodes(health.problem) or self.story.nodes
        nodes = [n for n in named if not (self.c.runs(n, "pacemaker") and self.c.runs(n, "corosync"))]
        # A node that is cut off from everything looks dead. Whoever has just started it reads on there, and so does
        # whoever finds it running.
        if not nodes:
            return self.read_on(named[0], health)
        self.world.start(*nodes)
        if not self.changes_within(START_SECONDS, health):
            self.read_on(nodes[0], health)
        return True

    def read_on(self, node: int, health: Health) -> bool:
        """A node without qarb has no `health`, so only the rest of the advice leads on."""
        if not self.c.has_qarbd(node):
            return "network" in health.advice and self.repair(*CUTS)
        self.desk = node
        return False

    def boot(self, node: int) -> None:
        self.world.boot(node)
        wait(START_SECONDS, lambda: self.c.run(self.desk, "ssh", "-oConnectTimeout=8", f"node{node}", "true")[0] == 0)

    def boot_type_and_start(self, health: Health) -> bool:
        nodes = self.named_nodes(health.advice)
        for node in nodes:
            self.boot(node)
        self.type_on([self.desk], health)
        if not self.refusal:
            self.world.start(*nodes)
        return True

    def power_off_and_type(self, health: Health) -> bool:
        self.world.power_off(self.named_nodes(health.advice))
        return self.type_commands(health)

    def type_elsewhere(self, health: Health) -> bool:
        others = [n for n in self.story.nodes if n != self.desk and self.c.runs(n, "corosync")]
        if not others:
            return False
        self.desk = others[0]
        return self.type_commands(health)

    def start_qarbd_without_slot(self, health: Health) -> bool:
        named = re.search(r"no valid slot for these nodes: ([\d, ]+)", self.c.run(self.desk, "qarbctl", "status")[1])
        nodes = [int(number) for number in re.findall(r"\d+", named[1])] if named else []
        for node in nodes:
            self.world.boot(node)
            self.c.run(node, "systemctl", "start", "qarbd")
        return bool(nodes)

    def check_node(self, health: Health) -> bool:
        nodes = self.named_nodes(health.advice)
        repaired = all(map(self.c.pid, nodes)) and self.repair(*CUTS)
        if repaired and all(self.c.runs(node, "corosync") for node in nodes):
            return True
        return self.start(health) or repaired

    def remove_property(self, health: Health) -> bool:
        if not self.story.setting or self.story.setting not in health.advice:
            return False
        return self.c.run(self.desk, "crm_attribute", "--name", self.story.setting, "--delete")[0] == 0

    def move_primary(self, health: Health) -> bool:
        node = self.named_nodes(health.advice)[0]
        tool = ("crm_resource", "--resource", "pg-clone")
        self.c.run(self.desk, *tool, "--move", "--master", "--node", f"node{node}")
        wait(COPY_SECONDS, lambda: self.world.users.serving() == node)
        self.c.run(self.desk, *tool, "--clear")
        return True

    def reboot(self, health: Health) -> bool:
        self.world.power_off([self.desk])
        self.world.start(self.desk)
        return True

    def restart_cluster(self, health: Health) -> bool:
        self.world.note_down([self.desk])
        self.c.run(self.desk, "systemctl", "stop", "pacemaker", "corosync")
        self.world.start(self.desk)
        return True

    def bring_online(self, health: Health) -> bool:
        node = self.named_nodes(health.advice)[0]
        if node == self.story.standby:
            self.c.run(self.desk, "crm_attribute", "--node", f"node{node}", "--name", "standby", "--delete")
        return self.start(health) or node == self.story.standby

    def type_commands(self, health: Health) -> bool:
        where = re.search(r"(?<!the work )\bon node(\d)\b", health.advice)
        nodes = [int(where[1]) if where else self.desk]
        if "on each node" in health.advice:
            nodes = [n for n in self.story.nodes if self.c.pid(n)]
        self.type_on(nodes, health)
        return True

    def type_on(self, nodes: list[int], health: Health) -> None:
        for command, node in itertools.product(re.findall(r"run '([^']+)'", health.advice), nodes):
            if re.fullmatch(r"systemctl start .*(pacemaker|corosync)", command):
                self.world.make_ready(node)
            boot = self.c.pid(node)
            code, said = self.c.run(node, *shlex.split(command), timeout=180, data=b"y\n")
            if self.c.pid(node) != boot:
                self.note(f"node{node} goes down during '{command}'")
                break
            if code != 0:
                self.refusal = " ".join(said.splitlines()[-2:]) or f"exit code {code}"
                break
