# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="The control: with corosync-qdevice, the serving node is cut off from everything, and its fencing wrongly succeeds: it gives up within 16 s"
LAB_DEVICE=net LAB_NET_ALGORITHM=ffsplit LAB_SYNC_TIMEOUT=
# shellcheck source=tests/cts/lab/bad-fencing.sh
. "$LAB_HOME/bad-fencing.sh"
SCENE_GIVES_UP_MS=16000

scenario_audit() { scene_audit_except 'service|twice'; }

scenario() { scene_wrong_plug; }
