# SPDX-License-Identifier: GPL-2.0-or-later
"""The tags of a story. They select stories, and have no part in playing them."""
from __future__ import annotations

from story import CUTS, RARE_FIELDS, SERVER_FAULTS, Event, Story

SPLITS = ("split", "one-way")
# How soon the nodes have renewed the disk of a witness. An idle witness tests its storage only every 30 s.
HEALING_SECONDS = {"storage": 60, "restore-arbiter": 3}
STATE_LOSSES = tuple(HEALING_SECONDS)


def arbiters_in_faults(story: Story) -> list[str]:
    """A command may have changed the arbiters before the first fault."""
    first, *others = story.arbiters
    changed = {"replace": ["witness", *others], "add": [first, "witness", "witness"], "remove-two": [first]}
    return changed.get(story.events[0].kind, story.arbiters)


def needs_decision(event: Event) -> bool:
    kinds = (*CUTS, "power", "power-all", "pause", "stop", "stop-all", "restore-node", "rolling")
    return event.kind in kinds or event.what == "corosync"


def decision_seconds(story: Story) -> int:
    """The token and the consensus, rounded up."""
    return {"default": 8, "fast": 3, "fast-patient": 22}[story.profile]


def detection_seconds(story: Story) -> float:
    """Token + consensus. Corosync adds 650 ms to the token for each node beyond two."""
    token = (3 if story.profile == "default" else 1) + 0.65 * (story.count - 2)
    return token + (20 if story.profile == "fast-patient" else 1.2 * token)


def paused_beyond(story: Story, seconds: float) -> set[int]:
    return {e.nodes[0] for e in story.events if e.kind == "pause" and not 0 < e.seconds <= seconds}


def lasts_until_eviction(event: Event) -> bool:
    return not event.seconds or event.seconds > 58


def loses_quorum_disk(story: Story, node: int) -> bool:
    """The node loses its path to a disk, and with it most of the arbiters."""
    arbiters = arbiters_in_faults(story)
    lasting = [e for e in story.faults() if lasts_until_eviction(e)]
    paths = {e.arbiter for e in lasting if e.kind == "arbiter-path" and e.nodes == [node]}
    lost = paths | {e.arbiter for e in lasting if e.kind == "arbiter-off"}
    return any(arbiters[k] == "disk" for k in paths) and 2 * len(lost) > len(arbiters)


def situation_tags(story: Story) -> set[str]:
    """The tags that depend on which cluster a fault meets."""
    pair_splits = story.count == 2 and any(map(story.has, SPLITS))
    found = {
        "cold-start-waits": not story.begins_by_setting("cold_start=any"),
        "lasting-split": any(e.kind in (*SPLITS, "cable") and not e.seconds for e in story.events),
        "node-loses-quorum-disk": any(loses_quorum_disk(story, node) for node in story.nodes),
        "tie-is-against-primary": pair_splits and story.stock != 0 and story.primary != 1,
    }
    return {tag for tag, present in found.items() if present}


def witness_tags(story: Story) -> set[str]:
    """Whether the only witness is without its storage or state while some node needs the vote."""
    first, last = story.faults()[0], story.faults()[-1]
    if arbiters_in_faults(story) != ["witness"]:
        return set()
    if first.kind in STATE_LOSSES and needs_decision(last):
        healed = first.what != "reinstalled" and last.after >= HEALING_SECONDS[first.kind]
        return set() if healed else {"state-lost-when-needed"}
    if not needs_decision(first) or last.kind not in STATE_LOSSES:
        return set()
    parts = first.kind in (*CUTS, "pause") and not 0 < first.seconds < detection_seconds(story)
    return {"state-lost-when-needed"} if parts or story.missing() or last.after < decision_seconds(story) else set()


def sequence_tags(story: Story) -> set[str]:
    """The tags that depend on how the second fault follows the first."""
    if len(story.faults()) != 2:
        return set()
    first, last = story.faults()
    primary, pair = [story.primary], story.count == 2
    first_lasts = not first.seconds or first.seconds > last.after
    loses_arbiter = (first.kind in ("arbiter-off", *SERVER_FAULTS)
                     or (first.kind == "arbiter-path" and first.nodes == primary))
    loses_peer = last.kind == "stop-all" or (last.kind in ("power", "stop", "pause") and last.nodes != primary)
    outage_then_death = first.kind == "arbiter-off" and first_lasts and (last.kind, last.nodes) == ("power", primary)
    outage_follows = last.kind == "arbiter-off" and last.after < decision_seconds(story)
    in_decision = needs_decision(first) and last.after < decision_seconds(story)
    devices = [e for e in (first, last) if e.what == "the quorum device"]
    found = {
        "device-fails-in-decision": in_decision and last in devices,
        "member-loses-arbiter-in-decision": not pair and in_decision and last.kind == "arbiter-path",
        "dc-hangs-when-needed": (not pair and any((e.kind, e.nodes) == ("hang", [story.desk]) for e in devices)
                                 and any(map(needs_decision, (first, last)))),
        "split-after-start": first.kind.endswith("-all") and last.kind in SPLITS,
        "primary-dies-in-outage": outage_then_death or ((first.kind, first.nodes) == ("power", primary)
                                                        and outage_follows),
        "device-hangs-after-split": first.kind in SPLITS and (last.kind, last.what) == ("hang", "the quorum device"),
        "power-fails-after-split": first.kind in SPLITS and last.kind == "power-all",
        "primary-loses-arbiter-and-peer": pair and loses_arbiter and first_lasts and loses_peer,
        "primary-loses-arbiter-after-split": (pair and first.kind == "split" and not first.seconds
                                              and last.kind == "arbiter-path" and last.nodes == primary
                                              and not last.seconds),
        "loss-soon-after-upload": (first.kind == "slow" and last.after < 15
                                   and last.kind in ("power", "split", "one-way", "cable")),
        "last-device-is-killed": (pair and first.kind in ("power", "stop")
                                  and (last.kind, last.what) == ("kill", "the quorum device")),
    }
    return {tag for tag, present in found.items() if present}


def tags_of(story: Story) -> set[str]:
    """The words by which the tables of costs and of expected failures select stories."""
    tags = {e.kind for e in story.events} | {f"{e.kind}:{e.what}" for e in story.events if e.what}
    tags |= {story.profile, f"{story.count}-nodes", f"networks:{story.networks}", story.setting, *story.arbiters}
    tags |= sequence_tags(story) | situation_tags(story) | witness_tags(story)
    for event in (e for e in story.events if e.kind.endswith("-all") and len(e.nodes) < story.count):
        last = int(event.what[-1]) if event.kind == "stop-all" else story.primary
        tags |= {"one-node-starts", f"{event.kind}:{'with' if last in event.nodes else 'without'}-the-last-one"}
    for event in (e for e in story.events if e.kind in ("arbiter-off", "arbiter-path", *SERVER_FAULTS)):
        tags |= {"arbiter-is-away", *(["arbiter-is-away-for-long"] if event.seconds > 30 else [])}
    features = ("broken", "standby", "heavy", "router", "autostart", "runs_sbd", *RARE_FIELDS)
    return tags | {name for name in features if getattr(story, name)}
