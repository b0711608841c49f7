# SPDX-License-Identifier: GPL-2.0-or-later
"""Asks each node as a monitoring system does, while a story is played."""
from __future__ import annotations

import itertools
import threading

from cluster import Broken, Cluster

# None of these wakes a cluster that rests.
QUESTIONS = (("qarbctl", "health", "--check"), ("qarbctl", "status", "--output-as=prometheus"))
# The same questions for a node without qarb. `health` also asks Pacemaker.
STOCK_QUESTIONS = (("crm_mon", "-1", "--output-as=xml"), ("corosync-qdevice-tool", "-s"))
# Shorter than corosync needs to notice a death, so that a question falls into each failover.
PAUSE_SECONDS = 3


class Monitoring:
    def __init__(self, cluster: Cluster) -> None:
        self.c = cluster
        self.ended = threading.Event()
        self.answers = 0

    def follow(self, node: int) -> None:
        for words in itertools.cycle(QUESTIONS if self.c.has_qarbd(node) else STOCK_QUESTIONS):
            try:
                said = self.c.execute([*self.c.inside(node), *words])[1]
            except Broken:
                return
            self.answers += "seen from" in said or "qarb_quorate" in said
            if self.ended.wait(PAUSE_SECONDS):
                return

    def __enter__(self) -> Monitoring:
        for node in self.c.story.nodes:
            threading.Thread(target=self.follow, args=(node,), daemon=True).start()
        return self

    def __exit__(self, *error: object) -> None:
        self.ended.set()
