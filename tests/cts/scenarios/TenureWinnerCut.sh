# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The loser of a split has rebooted, and only it still reaches the witness: the winner keeps quorum and service beyond its lease"
scene_tenure_pair witness

scenario() { scene_winner_loses_arbiter lab_cut node1 witness; }
