# SPDX-License-Identifier: GPL-2.0-or-later
"""A story is a cluster and what happens to it. A seed chooses one."""
from __future__ import annotations

import hashlib
import json
import random
from dataclasses import asdict, dataclass, field, replace
from typing import Any, Callable, Iterable, Optional, TypeVar

T = TypeVar("T")

# The cluster properties that a story can have, with the value and a sentence.
PROPERTIES = {
    "no-quorum-policy": ("ignore", "Pacemaker ignores quorum"),
    "stonith-enabled": ("false", "Fencing is disabled"),
    "maintenance-mode": ("true", "Pacemaker is in maintenance mode"),
    "stonith-action": ("off", "A fenced node stays off"),
}
NETWORKS = {
    "one": "One network carries everything",
    "two": "Arbiters and fence devices have a second network",
    "two-links": "Arbiters and fence devices have a second network, which is also a second link of corosync",
}
HEURISTICS = {
    "ping": "pings a host of the clients' network for 1 s",
    "slow-ping": "pings a host of the clients' network for 5 s",
    "primary": "passes only on the node that has the service's address",
}
PRIORITIES = {
    "default": "All resources have the priority 1 by default",
    "small": "Only the small services have a priority",
    "database": "Only the database has a priority",
}
SENTENCES = {
    "power": "{nodes} loses power",
    "power-all": "the power fails everywhere, and then the cluster is started on {nodes}",
    "split": "the network splits between {nodes} and the other nodes",
    "one-way": "the other nodes do not hear {nodes}",
    "partial": "{nodes} lose each other, but hear the rest{what}",
    "cable": "the cable of {nodes} to the clients' network is pulled",
    "switch": "the switch of the clients' network fails",
    "pause": "{nodes} is paused",
    "kill": "{what} is killed on {nodes}",
    "hang": "{what} hangs on {nodes}",
    "arbiter-off": "{arbiter} fails",
    "arbiter-path": "the path from {nodes} to {arbiter} fails",
    "server-killed": "the server of {arbiter} is killed",
    "server-hangs": "the server of {arbiter} hangs",
    "storage": "the storage of {arbiter} becomes read-only",
    "slow": "an upload delays the line to {arbiter} by {what} ms",
    "fence-device": "the fence device of {nodes} fails",
    "sbd-path": "the path from {nodes} to sbd's disk fails",
    "stop": "{nodes} is shut down",
    "stop-all": "the nodes are shut down in the order {what}, and then the cluster is started on {nodes}",
    "restore-arbiter": "{arbiter} is {what}",
    "restore-node": "{nodes} is shut down, {what}, and started",
    "boot": "the cluster is started on {nodes}",
    "rolling": "the nodes are rebooted one by one in the order {what}",
    "restart": "{what} is restarted on {nodes}",
    "lag": "the replication to {nodes} stalls",
}
# The events in which the administrator types qarbctl. A story has at most one, before or after its faults.
COMMANDS = {
    "set": "the administrator sets {what}",
    "set-undo": "the administrator sets {what}, and takes that back",
    "replace": "the administrator replaces {arbiter} by a new witness, which takes its part in the story",
    "add": "the administrator adds two witnesses",
    "add-remove": "the administrator adds two witnesses, and removes them",
    "remove-two": "the administrator removes all arbiters but the first",
    "setup-again": "the administrator removes qarb, and sets it up again",
    "replace-off": "the administrator keeps the missing nodes off, and replaces {arbiter} by a new witness",
    "alone": "the administrator keeps the missing nodes off, and lets the others go on alone",
    "alone-undo": "the administrator keeps the missing nodes off, lets the others go on alone, and takes that back",
}
WITH_A_NODE_DOWN = ("replace-off", "alone", "alone-undo")
NEW_WITNESSES = {"replace": 1, "replace-off": 1, "add": 2, "add-remove": 2}
CUTS = ("split", "one-way", "partial", "cable", "switch")
# A story that lacks these is dumped without them. So it has the digest under which its outcomes were kept.
RARE_FIELDS = ("sbd", "beyond_repair", "lms", "by_package", "stock", "workload", "rest",
               "heuristic", "priority", "banned", "failed",
               "iscsi", "neighbour", "slow_fencing", "wrong_plug", "sbd_disk", "starter", "instant_boot",
               "unflushed", "pacemaker_at_boot", "late_node", "late_seconds")
# The `what` of a partial cut between node1 and node2 of three, with one link, in which totem has no choice.
ENDLESS_LOOP = " so slowly that totem keeps forming rings without node1"
SERVER_FAULTS = ("server-killed", "server-hangs")  # only a qnetd has them
FIRST_QNETD_SEED = 2000  # the seeds below it are known by their stories
FIRST_TUNED_SEED = 10000  # the same, for heuristics, priorities, bans and fail counts
FIRST_FENCING_SEED = 100000  # the same, for fencing that is slow or wrong, sbd's disk, and clients on the nodes
FIRST_STARTING_SEED = 200000  # the same, for a start of Pacemaker during a fault
FIRST_BOOT_SEED = 1000000  # from here on, each story is about stops and boots


def names(nodes: Iterable[int]) -> str:
    return " and ".join(f"node{n}" for n in nodes)


@dataclass(frozen=True)
class Event:
    kind: str
    nodes: list[int] = field(default_factory=list)
    arbiter: int = 0  # an index of Story.arbiters
    what: str = ""
    seconds: float = 0  # how long it lasts; 0: until somebody repairs it
    after: float = 0  # seconds since the previous event


@dataclass(frozen=True)
class Story:
    count: int = 2
    primary: int = 1
    profile: str = "default"
    arbiters: list[str] = field(default_factory=lambda: ["witness"])
    networks: str = "one"
    router: bool = False
    small: list[int] = field(default_factory=list)  # the node of each small service
    broken: int = 0  # the node whose replica does not follow
    standby: int = 0
    heavy: int = 0  # the node that has two votes
    setting: str = ""  # a key of PROPERTIES
    autostart: bool = False  # corosync and the quorum device start at boot
    desk: int = 1  # the node on which the administrator prefers to work, and Pacemaker's first DC
    events: list[Event] = field(default_factory=list)
    sbd: bool = False  # the nodes have no fence device, but sbd without a disk
    beyond_repair: bool = False  # what has failed cannot be repaired until the last resort has been tried
    rest: bool = False  # the cluster keeps the rest_ms of `qarbctl setup`, and rests before the first fault
    heuristic: str = ""  # a key of HEURISTICS. The cluster then begins with corosync-qdevice, whatever its arbiter is
    priority: str = ""  # a key of PRIORITIES
    banned: int = 0  # the node on which a constraint forbids the promotion
    failed: int = 0  # the node that has the fail count of a failed start of the database
    iscsi: bool = False  # the paths to all disks lead through the clients' network
    neighbour: bool = False  # each primary has a second client, from which no cut can part it
    slow_fencing: int = 0  # the seconds that the fence device needs before it switches
    wrong_plug: int = 0  # the node for which the fence device switches nothing, and reports success
    sbd_disk: bool = False  # the fence device is fence_sbd. Its disk shares its paths with a quorum disk
    starter: int = 0  # the node on which Pacemaker is stopped before the fault, and started a second after it
    instant_boot: bool = False  # a fenced node starts corosync at once, as a small guest does
    unflushed: bool = False  # a node that loses power also loses what it has not flushed
    pacemaker_at_boot: bool = False  # with autostart. Nobody prepares the data before a boot of the story
    late_node: int = 0  # after a boot, its Pacemaker waits for the time, as with chrony-wait.service
    late_seconds: int = 0  # for so long
    # The other fields are for a pair whose arbiter is a qnetd. It begins with corosync-qdevice, as the control does.
    lms: bool = False  # its corosync.conf has this algorithm
    by_package: bool = False  # the package qarb-qdevice lets qarbd take over, not `qarbctl setup`
    stock: int = 0  # the node that keeps corosync-qdevice
    workload: bool = False  # the node that serves is to win a split

    @property
    def qnetd(self) -> bool:
        return self.arbiters == ["qnetd"]

    @property
    def runs_sbd(self) -> bool:
        return self.sbd or self.sbd_disk

    @property
    def nodes(self) -> list[int]:
        return list(range(1, self.count + 1))

    def votes(self, nodes: Iterable[int]) -> int:
        return sum(2 if n == self.heavy else 1 for n in nodes)

    def arbiter_name(self, index: int) -> str:
        """The name that `qarbctl setup` gives to an arbiter."""
        kind = self.arbiters[index]
        number = self.arbiters[:index + 1].count(kind)
        return kind if number == 1 else f"{kind}_{number}"

    def has(self, kind: str) -> bool:
        return any(e.kind == kind for e in self.events)

    def faults(self) -> list[Event]:
        return [e for e in self.events if e.kind not in COMMANDS]

    def command(self) -> Optional[Event]:
        return next((e for e in self.events if e.kind in COMMANDS), None)

    def without_command(self) -> Story:
        first, *rest = self.faults()
        return replace(self, events=[replace(first, after=0), *rest])

    def begins_by_setting(self, what: str) -> bool:
        return self.events[0].kind == "set" and self.events[0].what == what

    def new_witnesses(self) -> int:
        return sum(NEW_WITNESSES.get(e.kind, 0) for e in self.events)

    def missing(self) -> list[int]:
        """The nodes on which the faults end the cluster, and do not start it again."""
        missing: set[int] = set()
        for event in self.events:
            if event.kind.endswith("-all"):
                missing = set(self.nodes) - set(event.nodes)
            elif event.kind in ("power", "stop") or event.what == "corosync":
                missing |= set(event.nodes)
            elif event.kind == "boot":
                missing -= set(event.nodes)
        return sorted(missing)

    def kept_off(self) -> list[int]:
        """The nodes that no fence device can start again."""
        return self.missing() if self.beyond_repair or any(map(self.has, WITH_A_NODE_DOWN)) else []

    def describe_cluster(self) -> list[str]:
        arbiters = ", ".join(self.arbiter_name(k) for k in range(len(self.arbiters)))
        lines = [f"The cluster has {self.count} nodes, the profile {self.profile}, and as arbiters: {arbiters}",
                 NETWORKS[self.networks], f"The primary is on node{self.primary}, and the DC on node{self.desk}"]
        lines += [f"Small services on node{n}: {self.small.count(n)}" for n in sorted(set(self.small))]
        optional = [(self.router, "The nodes have a default router"),
                    (self.broken, f"The replica on node{self.broken} is broken"),
                    (self.standby, f"node{self.standby} is in standby"),
                    (self.heavy, f"node{self.heavy} has two votes"),
                    (self.heuristic, f"A heuristic of corosync-qdevice {HEURISTICS.get(self.heuristic)}"),
                    (self.priority, PRIORITIES.get(self.priority, "")),
                    (self.banned, f"A ban keeps the primary off node{self.banned}"),
                    (self.failed, f"The database has failed to start on node{self.failed}"),
                    (self.autostart, "Corosync starts at boot"),
                    (self.pacemaker_at_boot, "Pacemaker starts at boot"),
                    (self.late_node, f"After a boot, Pacemaker is {self.late_seconds} s late on node{self.late_node}"),
                    (self.unflushed, "A power cut loses what was not flushed"),
                    (self.instant_boot, "A fenced node boots within a second"),
                    (self.sbd, "The nodes have no fence device, but sbd without a disk"),
                    (self.sbd_disk, "The nodes fence by sbd with a disk"),
                    (self.iscsi, "Any disk is reached through the clients' network"),
                    (self.slow_fencing, f"Fencing takes {self.slow_fencing} s"),
                    (self.wrong_plug, f"The fence device has a wrong plug for node{self.wrong_plug}"),
                    (self.starter, f"Pacemaker is stopped on node{self.starter}, and starts during the fault"),
                    (self.neighbour, "A second client runs beside the primary"),
                    (self.beyond_repair, "What fails cannot be repaired until the last resort has been tried"),
                    (self.rest, "The cluster rests"),
                    (self.lms, "The algorithm is lms"),
                    (self.by_package, "The package qarb-qdevice is installed node by node"),
                    (self.stock, f"node{self.stock} keeps corosync-qdevice"),
                    (self.workload, "The administrator has set workload=auto" + " and gateway=auto" * self.router)]
        lines += [text for present, text in optional if present]
        if self.setting:
            lines.append(PROPERTIES[self.setting][1])
        return [line + "." for line in lines]

    def describe_event(self, event: Event) -> str:
        sentence = {**SENTENCES, **COMMANDS}[event.kind]
        text = sentence.format(nodes=names(event.nodes), what=event.what,
                               arbiter=f"arbiter {self.arbiter_name(event.arbiter)}")
        return text + (f" for {event.seconds:g} s" if event.seconds else "")

    def describe(self) -> list[str]:
        lines = self.describe_cluster()
        for i, event in enumerate(self.events):
            lines.append(f"{f'{event.after:g} s later,' if i else 'Then'} {self.describe_event(event)}.")
        return lines

    def dump(self) -> str:
        fields = {name: value for name, value in asdict(self).items() if value or name not in RARE_FIELDS}
        return json.dumps(fields, indent=1) + "\n"

    def digest(self) -> str:
        return hashlib.sha256(self.dump().encode()).hexdigest()[:12]


def load(fields: dict[str, Any]) -> Story:
    return replace(Story(**fields), events=[Event(**event) for event in fields["events"]])


class Dice:
    """Uses only random(), which gives the same numbers in every release of Python."""

    def __init__(self, seed: str) -> None:
        self.source = random.Random(seed)

    def weighted(self, weights: dict[T, int]) -> T:
        return self.one([value for value, weight in weights.items() for _ in range(weight)])

    def one(self, values: list[T]) -> T:
        return values[int(self.source.random() * len(values))]

    def chance(self, percent: int) -> bool:
        return self.source.random() * 100 < percent

    def shuffled(self, values: list[T]) -> list[T]:
        return sorted(values, key=lambda _: self.source.random())


def choose_cluster(dice: Dice) -> Story:
    count = dice.weighted({2: 15, 3: 4, 4: 1})
    nodes = list(range(1, count + 1))
    primary = dice.one(nodes + [count])  # a tie goes to node1, so a primary elsewhere shows more
    other = dice.one([n for n in nodes if n != primary])
    oddity = dice.weighted({"": 11, "broken": 2, "standby": 2, "heavy": 2, "setting": 3})
    return Story(
        count=count, primary=primary,
        profile=dice.weighted({"default": 7, "fast": 1, "fast-patient": 2}),
        arbiters=dice.weighted({"witness": 14, "disk": 4, "disk,witness,witness": 1, "disk,disk,disk": 1}).split(","),
        networks=dice.weighted({"one": 4, "two": 4, "two-links": 1}),
        router=dice.chance(70),
        small=[dice.one([other, other, primary])] * dice.weighted({0: 4, 1: 1, 2: 1, 3: 4}),
        broken=other if oddity == "broken" else 0,
        standby=other if oddity == "standby" else 0,
        heavy=dice.one(nodes) if oddity == "heavy" else 0,
        setting=dice.one(list(PROPERTIES)) if oddity == "setting" else "",
        autostart=dice.chance(40), desk=dice.one(nodes))


def choose_qnetd(dice: Dice, story: Story) -> Story:
    """The other profiles need slots, or change the file. `qarbctl set` needs qarbd on both nodes."""
    if (story.count, story.arbiters, story.profile) != (2, ["witness"], "default") or not dice.chance(80):
        return story
    way = dice.weighted({"setup": 2, "package": 1, "mixed": 1})
    return replace(story, arbiters=["qnetd"], lms=dice.chance(25), by_package=way != "setup",
                   stock=dice.one(story.nodes) if way == "mixed" else 0, workload=way == "setup" and dice.chance(60))


class Chooser:
    """Chooses the events for one cluster."""

    def __init__(self, dice: Dice, story: Story) -> None:
        self.dice, self.story = dice, story
        self.events: list[Event] = []

    def gone(self) -> list[int]:
        """The nodes on which the events so far have ended the cluster."""
        ended = [n for e in self.events for n in e.nodes if e.kind in ("power", "stop") or e.what == "corosync"]
        return ended + [n for e in self.events if e.kind.endswith("-all") for n in self.story.nodes if n not in e.nodes]

    def node(self) -> list[int]:
        return [self.dice.one([n for n in self.story.nodes + [self.story.primary] if n not in self.gone()])]

    def some(self, count: int) -> list[int]:
        return sorted(self.dice.shuffled(self.story.nodes)[:count])

    def short(self) -> float:
        """A time that is clearly within the token, or clearly beyond it. In between, luck decides."""
        return self.dice.one([1.5, 12] if self.story.profile == "default" else [0.4, 5, 12])

    def cut(self) -> float:
        return self.short() if self.dice.chance(20) else 0

    def outage(self) -> float:
        return self.dice.one([0, 0, 8, 20, 35])

    def started(self) -> list[int]:
        return self.some(self.story.count - self.dice.one([0, 1]))

    def stop_all(self) -> Event:
        order = ", ".join(f"node{n}" for n in self.dice.shuffled(self.story.nodes))
        return Event("stop-all", self.started(), what=order)

    def blows(self) -> list[tuple[int, Callable[[], Event]]]:
        """Events that make the cluster decide, each with its weight."""
        dice, story = self.dice, self.story
        several = story.count - len(self.gone()) > 1
        return [
            (8, lambda: Event("power", self.node())),
            (10 * several, lambda: Event("split", self.some(dice.one([1, story.count // 2])), seconds=self.cut())),
            (2 * several, lambda: Event("one-way", self.node(), seconds=self.cut())),
            (3 if story.count > 2 else 0, lambda: Event("partial", self.some(2))),
            (5, lambda: Event("cable", self.node(), seconds=self.cut())),
            (2, lambda: Event("switch", seconds=dice.one([self.short(), 30]))),
            (3, lambda: Event("pause", self.node(), seconds=self.short())),
            (2, lambda: Event("kill", self.node(), what="corosync")),
            (4, lambda: Event("stop", self.node())),
            (2, self.stop_all),
            (2, lambda: Event("power-all", self.started())),
        ]

    def ailments(self, arbiter: int) -> list[tuple[int, Callable[[], Event]]]:
        """Events that weaken the cluster, and need no decision."""
        dice, story = self.dice, self.story
        witness = story.arbiters[arbiter] == "witness"
        restores = ["reinstalled", "restored from a backup", "set back to a snapshot"]
        return [
            (5, lambda: Event("arbiter-off", arbiter=arbiter, seconds=self.outage())),
            (4, lambda: Event("arbiter-path", self.node(), arbiter, seconds=self.outage())),
            (4 if witness else 0, lambda: Event("storage", arbiter=arbiter)),
            (8 * story.qnetd, lambda: Event(dice.one(list(SERVER_FAULTS)), seconds=self.outage())),
            (6 if story.arbiters in (["witness"], ["qnetd"], ["bucket"]) and story.networks == "one" else 0,
             lambda: Event("slow", what=dice.one(["300", "1200"]))),
            (6 if witness else 0, lambda: Event("restore-arbiter", arbiter=arbiter, what=dice.one(restores))),
            (3 * story.qnetd, lambda: Event("restore-arbiter", what="rebooted")),
            (2, lambda: Event("kill", self.node(), what=dice.one(["the quorum device", "the fence bridge"]))),
            (4, lambda: Event("hang", self.node(), what=dice.one(["the quorum device"] * 2 + ["the fence bridge"]),
                              seconds=dice.one([0, 20]))),
            (2, lambda: Event("fence-device", self.node())),
            (2, lambda: Event("restore-node", self.node(), what=dice.one(["reinstalled", "set back to a snapshot"]))),
        ]

    def event(self, family: str, arbiter: int) -> Event:
        table = self.blows() if family == "blow" else self.ailments(arbiter)
        return self.dice.weighted({make: weight for weight, make in table})()


def choose_faults(seed: int, bucket: bool = False) -> Story:
    story = choose_cluster(Dice(f"cluster {seed}"))
    if bucket:
        # The store runs only where there is no default route.
        story = replace(story, arbiters=["bucket", *story.arbiters[1:]], router=False)
    if seed >= FIRST_QNETD_SEED:
        story = choose_qnetd(Dice(f"qnetd {seed}"), story)
    dice = Dice(f"events {seed}")
    chooser = Chooser(dice, story)
    shape = dice.weighted({"blow": 4, "ailment": 1, "ailment blow": 9, "blow ailment": 3, "blow blow": 2,
                           "ailment ailment": 1})
    events = chooser.events
    for family in shape.split():
        # The control has only one arbiter, which stands for the first. So that one fails first.
        failed = sum("{arbiter}" in SENTENCES[e.kind] for e in events)
        event = chooser.event(family, min(failed, len(story.arbiters) - 1))
        if events:
            event = replace(event, after=dice.one([65] if events[0].kind == "storage" else [1, 3, 7, 12, 12, 30]))
        events.append(event)
    return replace(story, events=events)


def suits_sbd(story: Story) -> bool:
    """The control needs a much longer watchdog timeout, which rides out more. So only lasting faults are fair."""
    kinds = ("power", "split", "cable", "kill", "stop", "arbiter-off", "arbiter-path")
    return not story.setting and all(e.kind in kinds and not e.seconds for e in story.events)


def has_a_node_down(story: Story) -> bool:
    """Some nodes are missing, and the administrator can be sure which."""
    doubtful = (*CUTS, "pause", "hang", "slow")
    return 0 < len(story.missing()) < story.count and not any(map(story.has, doubtful))


def may_need_last_resort(story: Story) -> bool:
    kinds = ("arbiter-off", "arbiter-path", "storage", "restore-arbiter", "fence-device", "stop-all", "power-all")
    return has_a_node_down(story) and any(e.kind in kinds and not e.seconds for e in story.events)


def put_first(story: Story, command: Event, after: float) -> Story:
    first, *rest = story.events
    return replace(story, events=[command, replace(first, after=after), *rest])


def put_last(story: Story, command: Event, after: float) -> Story:
    """Nothing can end a fault while the command runs. So it comes when those that end have ended."""
    left = 0.0
    for event in story.events:
        left = max(left - event.after, event.seconds)
    return replace(story, events=[*story.events, replace(command, after=max(after, left + 3))])


def choose_command(dice: Dice, story: Story) -> Story:
    """A command that wants all nodes. After the faults, it may have to refuse."""
    first = dice.chance(45 if not story.missing() and not any(map(story.has, CUTS)) else 90)
    single = len(story.arbiters) == 1
    changeable = not story.has("slow")  # only the first arbiter has a line that can be delayed
    kind = dice.weighted({
        "set": 5, "set-undo": 3, "setup-again": 4 * first, "replace": 4 * changeable,
        "add": 2 * (changeable and single), "add-remove": 2 * (changeable and single),
        "remove-two": 12 * (not single and all(e.arbiter == 0 for e in story.events))})
    # The control cannot wait for all nodes: in spite of wait_for_all, one of two starts with the device's vote.
    may_wait = kind == "set-undo" or not any(map(story.has, ("stop-all", "power-all", "restore-node")))
    what = dice.weighted({"tie_breaker=highest": 1, "poll_ahead=off": int(story.profile == "default"),
                          "cold_start=all": int(may_wait), "cold_start=any": 1,
                          "algorithm=ffsplit": 3 * (not story.heavy)})
    command = Event(kind, what=what if kind in ("set", "set-undo") else "")
    return (put_first if first else put_last)(story, command, dice.one([1, 3, 12, 12]))


def choose_people(seed: int, story: Story) -> Story:
    """Adds sbd, a fault beyond repair, or a command."""
    if story.sbd_disk:
        return story
    if suits_sbd(story) and not story.slow_fencing and not story.wrong_plug and Dice(f"sbd {seed}").chance(33):
        return replace(story, sbd=True)
    if story.qnetd:
        # `remove` would take back what was set, and the other commands are about slots.
        again = not story.by_package and not story.workload and Dice(f"commands {seed}").chance(50)
        return put_first(story, Event("setup-again"), 12) if again else story
    # Two faults and `alone` need three steps of repair. A property, a standby or a broken replica would need a fourth.
    may_go_alone = not story.setting and not story.standby and not story.broken
    if may_need_last_resort(story) and may_go_alone and Dice(f"repair {seed}").chance(40):
        return replace(story, beyond_repair=True)
    dice = Dice(f"commands {seed}")
    if may_need_last_resort(story):
        kinds = list(WITH_A_NODE_DOWN) if may_go_alone else ["replace-off"]
        return put_last(story, Event(dice.one(kinds)), dice.one([12, 20]))
    if has_a_node_down(story) and dice.chance(35):
        # The others have quorum, so `alone` would have nothing to do.
        return put_last(story, Event("replace-off"), dice.one([12, 20]))
    return choose_command(dice, story) if dice.chance(35) else story


def choose_tuning(dice: Dice, story: Story) -> Story:
    """Adds a heuristic, priorities, and a ban or a fail count."""
    # corosync-qdevice cannot run beside the short watchdog timeout that sbd has with a witness or disk.
    if story.qnetd or not story.sbd:
        story = replace(story, heuristic=dice.weighted({"": 5, "ping": 2, "slow-ping": 2, "primary": 1}))
    story = replace(story, priority=dice.weighted({"": 5, "default": 2, "small": 2 * bool(story.small), "database": 1}))
    # A ban or a fail count needs a step of repair, and these stories have none to spare.
    if any((story.setting, story.standby, story.broken, story.kept_off())):
        return story
    other = dice.one([n for n in story.nodes if n != story.primary])
    obstacle = dice.weighted({"": 4, "banned": 1, "failed": 1})
    return replace(story, banned=other if obstacle == "banned" else 0, failed=other if obstacle == "failed" else 0)


def choose_isolation(dice: Dice, story: Story) -> Story:
    """In place of the last fault, a node is cut off from everything. Few seeds would have that by themselves."""
    *earlier, last = story.events
    if dice.chance(50):
        earlier = []
    running = [n for n in story.nodes if n not in replace(story, events=earlier).missing()]
    node = dice.weighted({n: 3 * story.count if n == story.primary else 1 for n in running})
    cut = Event("cable", [node], after=last.after if earlier else 0)
    return replace(story, networks="one", iscsi=True, events=[*earlier, cut])


def choose_sbd_disk(dice: Dice, story: Story) -> Story:
    """A single fault may follow the loss of a path to that disk."""
    story = replace(story, sbd_disk=True)
    if len(story.events) > 1 or story.has("arbiter-path") or dice.chance(40):
        return story
    kind = "arbiter-path" if story.arbiters == ["disk"] else "sbd-path"
    return put_first(story, Event(kind, [dice.one([*story.nodes, story.primary])]), dice.one([3, 30, 65]))


def choose_fencing(dice: Dice, story: Story) -> Story:
    """Only true fencing can stop a node that is paused, hangs or has lost its corosync, whatever the device."""
    if dice.chance(40):
        story = choose_isolation(dice, story)
    story = replace(story, neighbour=any(map(story.has, CUTS)) and dice.chance(75))
    lasting = suits_sbd(story)
    kind = dice.weighted({"quick": 2, "slow": 2, "wrong": 4 * (lasting and not story.has("kill")),
                          "sbd": 4 * (lasting and len(story.arbiters) == 1)})
    if kind == "slow":
        return replace(story, slow_fencing=dice.one([10, 20, 40]))
    if kind == "wrong":
        return replace(story, wrong_plug=dice.one(story.events[-1].nodes or story.nodes))
    return choose_sbd_disk(dice, story) if kind == "sbd" else story


def choose_starter(dice: Dice, story: Story) -> Story:
    """The start takes the place of the story's other events. sbd cannot stay behind when Pacemaker stops."""
    blows = [e for e in story.events if e.kind in ("power", "split", "cable") and not e.seconds]
    if not blows or story.runs_sbd or story.setting or story.beyond_repair or not dice.chance(50):
        return story
    idle = [n for n in story.nodes if n not in (story.primary, story.stock, *blows[0].nodes)]
    return replace(story, starter=dice.one(idle), events=[replace(blows[0], after=0)]) if idle else story


def choose_booting_cluster(dice: Dice, bucket: bool) -> Story:
    """A cluster without flaws. If Pacemaker starts at boot, a fenced node stays off until it is prepared."""
    arbiter = "bucket" if bucket else dice.weighted({"qnetd": 5, "witness": 4, "disk": 1})
    qnetd = arbiter == "qnetd"
    nodes = [1, 2, 3] if not qnetd and dice.chance(20) else [1, 2]
    primary, at_boot, by_package = dice.one(nodes), dice.chance(50), qnetd and dice.chance(25)
    late_node = dice.one([primary, *nodes]) if dice.chance(40) else 0
    return Story(
        count=len(nodes), primary=primary, arbiters=[arbiter], networks=dice.one(["one", "two"]), desk=dice.one(nodes),
        small=[dice.one(nodes)] * dice.one([0, 1]), rest=arbiter == "witness" and dice.chance(30),
        lms=qnetd and dice.chance(25), by_package=by_package, workload=qnetd and not by_package and dice.chance(50),
        autostart=at_boot, pacemaker_at_boot=at_boot, setting="stonith-action" if at_boot else "",
        unflushed=dice.chance(60), late_node=late_node, late_seconds=dice.one([15, 40]) if late_node else 0)


def choose_boots(dice: Dice, story: Story) -> Story:
    """All nodes go down. Perhaps a daemon restarts before that, and the missing nodes boot late."""
    standbys = [n for n in story.nodes if n != story.primary]
    order = ", ".join(f"node{n}" for n in dice.shuffled(story.nodes))

    def started() -> list[int]:
        return dice.one([story.nodes, story.nodes, [story.primary], standbys, standbys])

    def cut(*after: float) -> Event:
        return Event("power-all", started(), after=dice.one(list(after)))

    lag = Event("lag", standbys)
    shapes: list[tuple[int, Callable[[], list[Event]]]] = [
        (3, lambda: [lag, cut(3, 7)]),
        (3, lambda: [lag, cut(3, 7), cut(3, 7, 12, 30)]),
        (1, lambda: [lag, Event("power", [story.primary], after=3), cut(3)]),
        (4, lambda: [Event(dice.one(["power", "power", "stop"]), [dice.one(story.nodes)]), cut(3, 20, 30)]),
        (3, lambda: [Event("stop-all", started(), what=order)]),
        (1, lambda: [Event("rolling", what=order)]),
        (1, lambda: [Event("rolling", what=order), Event("power", [dice.one(story.nodes)], after=20)]),
    ]
    story = replace(story, events=dice.weighted({make: weight for weight, make in shapes})())
    if dice.chance(30):
        daemon = dice.one(["the quorum device", "the fence bridge"])
        story = put_first(story, Event("restart", [dice.one(story.nodes)], what=daemon), dice.one([1, 3, 12]))
    if story.events[-1].kind.endswith("-all") and story.missing() and dice.chance(65):
        story = put_last(story, Event("boot", story.missing()), dice.one([12, 30, 65]))
    return story


def generate(seed: int, bucket: bool = False) -> Story:
    """Each later choice has dice of its own, so that it leaves the earlier ones as they are."""
    if seed >= FIRST_BOOT_SEED:
        return choose_boots(Dice(f"boots {seed}"), choose_booting_cluster(Dice(f"cluster {seed}"), bucket))
    story = choose_faults(seed, bucket)
    if seed >= FIRST_FENCING_SEED:
        story = choose_fencing(Dice(f"fencing {seed}"), story)
    story = choose_people(seed, story)
    if seed >= FIRST_TUNED_SEED:
        story = choose_tuning(Dice(f"tuning {seed}"), story)
    if seed >= FIRST_STARTING_SEED:
        story = choose_starter(Dice(f"starter {seed}"), story)
    return replace(story, rest="witness" in story.arbiters and Dice(f"rest {seed}").chance(50))
