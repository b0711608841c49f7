# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# The settings are those of "Fast-failover on 2 nodes + qnetd", which a user sent to the ClusterLabs list in May 2024:
# https://lists.clusterlabs.org/pipermail/users/2024-May/031587.html
# They were chosen for corosync-qdevice. `--set LAB_NET_QARBD=` runs that, and `--set LAB_DEATHS=N` is shorter.
SCENARIO_TEXT="With a stock qnetd and a file tuned for a fast failover, the serving node dies and returns twenty times: the service starts once for each death, and never stops"
SCENARIO_SECONDS=1500
lab_qnetd_pair
LAB_TOKEN=1000
LAB_TOTEM="    heartbeat_failures_allowed: 3"
LAB_TIMEOUT=500
LAB_SYNC_TIMEOUT=3000
LAB_NET_ALGORITHM=lms
LAB_QNETD_OPTIONS="-S heartbeat_interval_min=200"
LAB_AUTOSTART=yes
LAB_DEATHS=20

# Each death is a round of its own for labaudit, which allows a node one fencing. It does not judge the service there.
scenario_audit()
{
	local k rc=0 said
	rounds_requests
	while read -r k; do
		said=$("$LAB_BIN/labaudit" --round "$k" "$LAB_DIR" 2>&1) && continue
		rc=1
		sed "/^audits failed/d; s/\$/ (death $k)/" <<<"$said"
	done < <(awk '$3 == "round" && $5 == "begin" { print $4 }' "$LAB_DIR/events")
	awk '
		$2 == "lab" && $3 == "round" && $5 == "begin" { waiting = 1; death = "" }
		waiting && !death && $3 == "power" && $4 == "off" { death = $1 }
		waiting && death && $3 == "service" && $4 == "start" {
			ms = ($1 - death) / 1e6
			sum += ms
			most = ms > most ? ms : most
			count++
			waiting = 0
		}
		END { if (count) printf "starts after %d deaths: mean %d ms, longest %d ms\n", count, sum / count, most }
	' "$LAB_DIR/events"
	return "$rc"
}

service_deeds() { awk '$3 == "begin" { on = 1 } on && $3 == "service" { printf "%s:%s ", $4, $2 }' "$LAB_DIR/events"; }

scenario()
{
	local k victim=node1 survivor=node2 expected=''
	for ((k = 1; k <= LAB_DEATHS; k++)); do
		lab_demand 20 voted "$victim has the vote" lab_votes "$victim"
		lab_demand 20 voted "$survivor has the vote" lab_votes "$survivor"
		lab_stamp lab round "$k" begin
		lab_expect steady "$survivor"
		lab_expect fenced "$victim"
		lab_power_off "$victim"
		lab_demand 30 service "$survivor serves after death $k" lab_service_runs "$survivor"
		lab_require 60 "$victim is online again" lab_peers_online "$survivor"
		lab_demand 20 voting "$victim has the vote again" lab_votes "$victim"
		# Pacemaker has then probed the node, and would have moved the service.
		lab_require 30 "the fence devices run again" lab_fencing_ready
		sleep 2
		lab_expect voting node1 node2
		lab_stamp lab round "$k" end
		expected+="start:$survivor "
		[[ $(service_deeds) == "$expected" ]] || lab_blame service "expected [ $expected] but saw [ $(service_deeds)]"
		read -r victim survivor <<<"$survivor $victim"
	done
}
