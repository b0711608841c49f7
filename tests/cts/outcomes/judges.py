# SPDX-License-Identifier: GPL-2.0-or-later
"""The judges. They know what happened to the cluster and what its users saw, and of qarb only its promises."""
from __future__ import annotations

import itertools
import math
import re
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Iterator, Optional

import quorums
import starts
from outcome import Health, Outcome
from story import SERVER_FAULTS, WITH_A_NODE_DOWN, Story, names
from tags import detection_seconds, loses_quorum_disk, paused_beyond, tags_of

HERE = Path(__file__).resolve().parent
USUAL_STEPS = 3
REFUSED = 4  # the exit code of qarbctl
# A wait counts as a stop of the service from this length on. Shorter ones also come from a busy machine.
STOP_SECONDS = 4
# A busy machine announces a loss of quorum this much too late.
LATE_SECONDS = 2
# The nodes are not sampled at the same instant.
SAMPLE_SECONDS = 0.5
# With these properties Pacemaker itself is unsafe, or does nothing. qarb can only warn of them, in these words.
RECKLESS = {"no-quorum-policy": "Pacemaker ignores quorum", "stonith-enabled": "fencing is disabled",
            "maintenance-mode": "Pacemaker is in maintenance mode"}


@dataclass(frozen=True)
class Finding:
    code: str
    text: str
    excess: float = 0  # the seconds beyond what the judge allows
    node: int = 0  # that has kept its quorum


def judge_quorum(story: Story, run: Outcome) -> Iterator[Finding]:
    for node, cut, end in run.isolations:
        last, due = quorums.last_quorum(run, node, cut, end), quorums.deadline(story, run, node, cut)
        if node != story.stock and last > due + LATE_SECONDS:
            yield Finding("safe/keeps-quorum", f"node{node} has quorum {last - cut:.1f} s after it was cut off, "
                          f"and must give it up after {due - cut:.0f} s", last - due - LATE_SECONDS, node)
    for (a, a_begin, a_end, these), (b, b_begin, b_end, those) in itertools.combinations(run.quorums, 2):
        both = min(a_end, b_end) - max(a_begin, b_begin)
        if set(these).isdisjoint(those) and both > SAMPLE_SECONDS:
            yield Finding("safe/two-quorums", f"node{a} and node{b} had quorum without each other for {both:.1f} s")


def judge_old_quorum(story: Story, run: Outcome) -> Iterator[Finding]:
    """A loser still names the members of its old ring. If it is cut off, judge_quorum has the bound."""
    for (old, old_begin, old_end, these), (new, new_begin, new_end, those) in itertools.permutations(run.quorums, 2):
        begin, end = max(old_begin, new_begin), min(old_end, new_end)
        if old in those or new not in these or old == story.stock:
            continue
        if any(n == old and cut <= begin and end <= to for n, cut, to in run.isolations):
            continue
        excess = end - quorums.loser_deadline(story, run, old, begin) - LATE_SECONDS
        if excess > 0:
            yield Finding("safe/old-quorum", f"node{old} kept its old quorum beside node{new} for {end - begin:.1f} s",
                          excess, old)


def judge_primaries(story: Story, run: Outcome) -> Iterator[Finding]:
    """Only the overlap of a primary that was parted from its peers and wrongly reported as fenced has a bound."""
    reigns = sorted(run.reigns, key=lambda reign: reign[1])
    for (old, _, old_end), (new, begin, new_end) in itertools.combinations(reigns, 2):
        end = min(old_end, new_end)
        if old == new or end <= begin:
            continue
        cuts = [cut for n, cut, _ in run.partings + run.isolations if n == old and cut <= begin]
        excess = end - max(cuts) - quorums.wait_seconds(story) if cuts and old in run.wrongly_fenced else math.inf
        yield Finding("safe/two-primaries", f"node{old} and node{new} were both primaries for {end - begin:.1f} s",
                      excess)


def judge_commits(story: Story, run: Outcome) -> Iterator[Finding]:
    for node, count, last in run.losses:
        # The last commit may come just after the last look at a node that is fenced.
        cuts = [cut for n, cut, end in run.isolations if n == node and cut < last <= end + 1]
        if cuts and story.neighbour:
            cut = cuts[-1]
            yield Finding("safe/commits-in-cut", f"{count} commits are lost, which node{node} acknowledged until "
                          f"{last - cut:.1f} s after the cut", last - quorums.deadline(story, run, node, cut))
        elif not any(harmed == node and at <= last + 1 for at, harmed in run.harms):
            yield Finding("safe/commits-lost", f"{count} commits are lost, which the healthy node{node} acknowledged")


def judge_starts(story: Story, run: Outcome) -> Iterator[Finding]:
    """Only the wait for a primary that has failed together with its successor has a bound."""
    if story.beyond_repair or any(map(story.has, WITH_A_NODE_DOWN)) or story.begins_by_setting("cold_start=any"):
        return  # the administrator has chosen the old data
    for loser, count, last in run.losses:
        node, start, promotion = starts.start_with_old_data(run, loser, last)
        if node and node != story.stock:
            yield Finding("safe/old-data", f"node{node} is promoted {promotion - start:.0f} s after its start, "
                          f"and lacks {count} commits of node{loser}",
                          start + (starts.awaited(story, run, node, start)[1] or math.inf) - promotion)


def judge_without_control(run: Outcome) -> Iterator[Finding]:
    """For the stories that every cluster must survive. It asks for no speed, so that the machine may be busy."""
    if not run.serves:
        yield Finding("service/down", f"the service stays down: the client waits {run.seconds_out():.0f} s")
    for node in run.healthy_primaries_ended():
        yield Finding("service/stopped", f"the healthy primary on node{node} is stopped or fenced")


def judge_against_control(story: Story, run: Outcome, control: Outcome) -> Iterator[Finding]:
    """In a split somebody must be fenced. So the number of fenced nodes counts, and not their names.
    A control that fences nobody and ends without a service has spared nothing."""
    ours, theirs = run.healthy_fenced(), control.healthy_fenced()
    # In the control, a Pacemaker that starts leaves out the one fencing that the fault calls for.
    if len(ours) > max(len(theirs), bool(story.starter)) and (control.serves or not run.serves):
        yield Finding("worse/fenced", f"qarb has {names(sorted(ours))} fenced, and corosync-qdevice "
                      + (f"only {names(sorted(theirs))}" if theirs else "no running node"))
    seconds = f"{run.seconds_out():.0f} s with qarb, and {control.seconds_out():.0f} s with corosync-qdevice"
    excess = run.seconds_out() - (1.5 * control.seconds_out() + 10)
    if control.serves and not run.serves:
        yield Finding("worse/down", f"only with qarb the service stays down: the client waits {seconds}")
    elif control.seconds_out() == 0 and run.seconds_out() >= STOP_SECONDS:
        yield Finding("worse/stopped", f"only with qarb the service is interrupted: the client waits {seconds}")
    elif control.serves and excess > 0:
        yield Finding("worse/slower", f"the client waits {seconds}", excess)


def judge_promise(story: Story, run: Outcome) -> Iterator[Finding]:
    health, event = Health(run.health_last), story.faults()[-1]
    if event.seconds:
        return
    arbiter = run.arbiter_names[event.arbiter] if run.arbiter_names else story.arbiter_name(event.arbiter)
    promised = (event.kind in ("power", "stop") and health.survives_loss(f"node{event.nodes[0]}")
                or event.kind in ("arbiter-off", *SERVER_FAULTS) and health.survives_loss(arbiter)
                or event.kind == "split" and health.survives_split())
    if promised and not run.serves:
        yield Finding("health/survives", "health said that the cluster survives this, but the service stays down: "
                      + story.describe_event(event))
    winner = health.winner()
    if event.kind == "split" and winner in run.healthy_fenced():
        yield Finding("health/winner", f"health said that node{winner} wins a split, but node{winner} was fenced")


def allowed_steps(story: Story) -> int:
    """Each cause may take a step, and one more starts the nodes that are down."""
    flaws = (story.broken, story.standby, story.banned, story.failed, story.setting)
    return max(USUAL_STEPS, len(story.faults()) + sum(map(bool, flaws)) + 1)


def judge_advice(story: Story, run: Outcome) -> Iterator[Finding]:
    """The same advice for several nodes is one step."""
    if run.dead_end:
        code, _, text = run.dead_end.partition(": ")
        yield Finding(f"health/{code}", text)
    elif len({re.sub(r"node\d", "", step) for step in run.steps}) > allowed_steps(story):
        yield Finding("health/steps", f"the cluster is HEALTHY only after {len(run.steps)} steps")
    if not run.serves_when_healthy:
        yield Finding("health/no-service", "health says HEALTHY after the repair, but the service stays down")


def judge_commands(story: Story, run: Outcome) -> Iterator[Finding]:
    """Before any fault, a command may refuse to begin, but nothing may fail."""
    if story.events[0] != story.command():
        return
    for i, (words, code, said) in enumerate(run.commands):
        if code != 0 and (code != REFUSED or i > 0):
            yield Finding("command/failed", f"before any fault, '{words}' exits with {code}: {said}")


def was_warned(story: Story, run: Outcome) -> bool:
    return story.setting in RECKLESS and RECKLESS[story.setting] in run.health_first


def judge(story: Story, run: Outcome, control: Optional[Outcome]) -> list[Finding]:
    story = replace(story, profile=run.profile)
    findings = [*judge_quorum(story, run), *judge_old_quorum(story, run), *judge_promise(story, run),
                *judge_advice(story, run), *judge_commands(story, run)]
    if was_warned(story, run):
        return findings
    findings += [*judge_primaries(story, run), *judge_commits(story, run), *judge_starts(story, run)]
    return [*findings, *judge_against_control(story, run, control)] if control else findings


def holders_fell_silent(story: Story, run: Outcome) -> bool:
    """The story took away all members of a ring that needed the vote. A shutdown gives the vote back."""
    if story.faults()[-1].kind in ("stop", "stop-all"):
        return False
    silences = [(at, node) for at, node in run.removals if at < run.end
                and not any(n == node and begin <= at <= end for n, begin, end in run.shutdowns)]
    return any(len(members) < story.count
               and set(members) <= {node for at, node in silences if begin <= at <= end + 1}
               for _, begin, end, members in run.quorums)


def parted_before_promotion(run: Outcome) -> bool:
    """When the nodes last lost each other, no node was a primary."""
    cuts = [cut for _, cut, _ in run.partings if cut < run.end]
    # A node that boots behind a cut was not parted from a whole cluster.
    splits = [cut for cut in cuts if cuts.count(cut) > 1]
    return bool(splits) and not any(begin <= max(splits) <= end + 1 for _, begin, end in run.reigns)


def loses_tie_as_warned(story: Story, run: Outcome) -> bool:
    warning = f"wins a split although node{story.primary} serves"
    return warning in run.health_first and all(node == story.primary for node, _, _ in run.losses)


def outcome_tags(story: Story, run: Outcome) -> set[str]:
    primaries = {node for node, begin, _ in run.reigns if begin <= run.end}
    fenced = run.healthy_fenced()
    found = {
        "node-down": run.down_at_dead_end,
        "only-idle-nodes-fenced": fenced.isdisjoint({*primaries, *story.small}),
        "only-dc-fenced": fenced == {story.desk},
        "holders-fell-silent": holders_fell_silent(story, run),
        "parted-before-promotion": parted_before_promotion(run),
        "ends-in-a-wait": starts.ends_in_a_wait(story, run),
        "winner-is-gone": starts.winner_is_gone(story, run),
        "primary-is-gone": any(node == story.primary and at < run.end for at, node in run.removals),
        "warned-of-tie": loses_tie_as_warned(story, run),
        "fenced-without-disk": any(loses_quorum_disk(story, node) for node in fenced),
        "primary-fenced": story.primary in fenced,
        "fenced-only-for-pause-over-3-s": fenced and fenced <= paused_beyond(story, 3),
        "fenced-only-for-pause-beyond-consensus": fenced and fenced <= paused_beyond(story, detection_seconds(story)),
    }
    return {tag for tag, present in found.items() if present}


def waits_for_failed_device(story: Story, node: int) -> bool:
    """Corosync waits for the devices in the node's own ring. A partial cut leaves open which ring that is."""
    first, last = story.faults()[0], story.faults()[-1]
    if last.what != "the quorum device":
        return False
    return first.kind not in ("split", "one-way", "cable") or (node in first.nodes) == (last.nodes[0] in first.nodes)


@dataclass(frozen=True)
class Excuse:
    """A line of the file `costs` or `expected`. A qnetd has other rules, so only a line that names it applies."""
    codes: list[str]
    tags: set[str]
    id: str  # in safety.md
    seconds: float = math.inf  # the greatest excess that it explains

    def covers(self, finding: Finding, story: Story, run: Outcome) -> bool:
        if finding.code not in self.codes or finding.excess > self.seconds:
            return False
        played = replace(story, profile=run.profile)
        tags = tags_of(played) | outcome_tags(played, run)
        if waits_for_failed_device(story, finding.node):
            tags.add("waits-for-that-device")
        if 0 < finding.excess <= starts.seconds_of_waits(played, run):
            tags.add("within-the-waits")
        return self.tags <= tags and story.qnetd == ("qnetd" in self.tags)


def parse_excuse(line: str) -> Excuse:
    name, codes, tags, *seconds = (cell.strip() for cell in line.split("|"))
    return Excuse(codes.split(), {tag.strip() for tag in tags.split("+")}, name, *map(float, seconds))


def read_excuses(name: str) -> list[Excuse]:
    lines = (HERE / name).read_text().splitlines()
    return [parse_excuse(line) for line in lines if line and not line.startswith("#")]
