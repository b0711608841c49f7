# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# A table for people of what happened, from the test cluster's own records.

# The decisions of a node's qarbd, from its log: lab_decisions NODE SINCE
lab_decisions()
{
	awk -v node="$1" -v since="$2" '
		$1 >= since && / qarbd\[[0-9]*\]: (peer-dead|next-ring-decided|granted|vote-no|eviction-ordered) .* msg="/ {
			ns = $1
			sub(/.* msg="/, "")
			sub(/"$/, "")
			print ns, node, "qarbd: " $0
		}' "$LAB_DIR/$1/log/syslog"
}

# Everything since SINCE (ns), sorted by time, in seconds after SINCE: lab_timeline SINCE
lab_timeline()
{
	local f
	for f in "$LAB_DIR"/samples/node*; do
		sed "s/^/sample ${f##*/} /" "$f"
	done | awk -v since="$1" '
		function line(t, where, text) { printf "%d %s %s\n", t, where, text }
		{ node = $2; kind = $3 }
		kind == "U" { vote[node] = ""; quorate[node] = "" }
		kind == "L" && $4 > since { line($4, node, "corosync is gone"); next }
		{
			for (i = 4; i <= NF; i++) {
				split($i, w, "=")
				v[w[1]] = w[2]
			}
		}
		kind == "N" && $4 > since && v["ring"] != ring[node] {
			members = v["members"]
			gsub(/[0-9]+/, " node&", members)
			line($4, node, "corosync: the members are now" members)
		}
		kind == "N" { ring[node] = v["ring"] }
		kind == "I" {
			c = int(v["flags"] / 256) % 2
			q = int(v["flags"] / 2) % 2
			if ($4 > since && c != vote[node] && vote[node] != "")
				line($4, node, c ? "corosync counts the vote of qarb" : "corosync no longer counts the vote of qarb")
			if ($4 > since && q != quorate[node] && quorate[node] != "")
				line($4, node, q ? "has quorum" : "loses its quorum")
			vote[node] = c
			quorate[node] = q
		}' >"$LAB_DIR/timeline.unsorted"
	awk -v since="$1" '
		function fault_text(   i, t) {
			if ($4 == "cut")
				return "the cable between " $5 " and " $6 " is cut" ($7 == "one" ? " one way" : "")
			if ($4 == "isolate")
				return "the cable of " $5 " is cut"
			if ($4 != "split")
				return "all cables work again"
			for (i = 5; i <= NF; i++)
				t = t (t ? " | " : "the nodes are split: ") $i
			return t
		}
		function bmc_text() { return $4 != "power" ? $4 " " $5 : "switch it " ($5 == 1 ? "on" : "off") }
		$1 < since { next }
		$3 == "power" && $4 == "off" { print $1, $2, "loses power" }
		$3 == "power" && $4 == "on" { print $1, $2, "has power again and boots" }
		$3 == "bmc" { print $1, $2, "is fenced: Pacemaker tells its BMC to " bmc_text() }
		$3 == "corosync" { print $1, $2, "starts corosync, qarbd and pacemaker" }
		$2 == "lab" && $3 == "fault" { $1 = $1; print $1, "network", fault_text() }
		$3 == "service" && $4 ~ /start|stop/ { print $1, $2, ($4 == "start" ? "STARTS" : "STOPS") " THE SERVICE" }' \
		"$LAB_DIR/events" >>"$LAB_DIR/timeline.unsorted"
	for f in $(lab_node_names); do
		lab_decisions "$f" "$1"
	done >>"$LAB_DIR/timeline.unsorted"
	sort -n "$LAB_DIR/timeline.unsorted" | awk -v since="$1" '
		{
			t = ($1 - since) / 1e9
			where = $2
			$1 = $2 = ""
			printf "  %6.2f s  %-8s %s\n", t, where, substr($0, 3)
		}'
}
