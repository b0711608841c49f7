# SPDX-License-Identifier: GPL-2.0-or-later
#
# Prints the figures of tests/bench/witness as Markdown, and judges them. The input has lines "ROW KEY VALUE".
# exit: 0 all targets of the chosen measurements are met, 1 otherwise

# Reading an element of v creates it, so "given" says which figures exist.
{ v[$1, $2] = $3; given[$1, $2] }
$2 == "chosen" { chosen[++measurements] = $1 }

function has(row, key) { return (row, key) in given }
function cell(row, key) { return has(row, key) ? v[row, key] : "-" }
function is_zero(row, key) { return has(row, key) && v[row, key] == 0 }
function per_second(row, key) { return v[row, key] / v[row, "ns"] * 1e9 }
function gb_a_month(row) { return per_second(row, "wire") * 86400 * 30 / 1e9 }
function short(x) { return sprintf(x >= 100 || x == 0 ? "%.0f" : x >= 1 ? "%.1f" : "%.2g", x) }
function cpu(row) { return has(row, "cpu_ns") ? short(per_second(row, "cpu_ns") / 1e7) " %" : "-" }
function memory(row) { return has(row, "rss_kib") ? sprintf("%.0f MiB", v[row, "rss_kib"] / 1024) : "-" }

# Print the head of a table before its first row.
function table(head,   n, i, cells, rule) {
	if (head in printed)
		return
	printed[head]
	n = split(head, cells, "|")
	for (i = 2; i <= n; i++)
		rule = rule "---:|"
	printf "\n| %s |\n|---|%s\n", head, rule
}

function cost(row, title) {
	if (!has(row, "ns"))
		return
	table("idle | GB in 30 days | flushes a day | MB written a day | CPU | memory | watched")
	printf "| %s | %s | %.0f | %s | %s | %s | %.0f s |\n", title, short(gb_a_month(row)), \
		per_second(row, "flushes") * 86400, short(per_second(row, "written") * 86400 / 1e6), cpu(row), \
		memory(row), v[row, "ns"] / 1e9
}

function scale(row, title) {
	if (!has(row, "nodes"))
		return
	table(sprintf("storage with %.0f writes a second | nodes that missed their lease | longest gap | " \
		"flushes a second | CPU | memory", has("scale", "write_us") ? 1e6 / v["scale", "write_us"] : 0))
	printf "| %d clusters, %s | %d | %d ms | %s | %s | %s |\n", v[row, "nodes"] / 2, title, v[row, "missed"], \
		v[row, "gap_ms"], has(row, "ns") ? short(per_second(row, "flushes")) : "-", cpu(row), memory(row)
}

function of_all(row, key) { return has(row, key) ? v[row, key] " of " v[row, "failovers"] : "-" }

function far(row, title) {
	if (!has(row, "token"))
		return
	table("line or storage | token, `dead_ms` | votes lost when idle | new connections | " \
		"votes lost in a restart | failovers with quorum | returns with quorum | failover")
	printf "| %s | %d, %d | %s | %s | %s | %s | %s | %s |\n", title, v[row, "token"], v[row, "dead_ms"], \
		has(row, "seconds") ? v[row, "votes_lost"] " in " v[row, "seconds"] " s" : "-", \
		cell(row, "connections"), cell(row, "restart_votes_lost"), of_all(row, "kept"), \
		of_all(row, "returns_kept"), has(row, "kept") ? sprintf("%.1f s", v[row, "failover_ms"] / 1000) : "-"
}

# A target is judged if its measurement was chosen. A figure that is missing does not meet it.
function target(measurement, met, text) {
	if (!has(measurement, "chosen"))
		return
	printf "%-7s %s\n", met ? "met" : "MISSED", text
	missed += !met
}

function all_served(row) { return is_zero(row, "faults") && v[row, "running"] == v[row, "nodes"] }
function leases_kept(row) { return all_served(row) && is_zero(row, "missed") }
function quorum_kept(row) { return has(row, "kept") && v[row, "kept"] == v[row, "failovers"] }
# Without retransmissions the line cannot have lost anything.
function line_holds(row) { return is_zero(row, "votes_lost") && v[row, "retransmitted"] > 0 && quorum_kept(row) }

END {
	cost("cost-qarb", "qarb, one pair")
	cost("cost-100", "qarb, 100 pairs")
	cost("cost-200", "qarb, 200 pairs")
	cost("cost-qnetd", "corosync-qnetd without TLS, one pair")
	scale("scale-few", "idle")
	scale("scale-idle", "idle")
	scale("scale-start", sprintf("all start at once and run after %.1f s", v["scale-start", "start_ms"] / 1000))
	scale("scale-restart", "idle, the witness restarts")
	scale("scale-kill", "idle, the witness is killed")
	scale("scale-changes", "every block is flushed")
	scale("scale-changes-restart", "every block is flushed, the witness restarts")
	scale("scale-changes-kill", "every block is flushed, the witness is killed")
	far("far-30", "30 ms, 2 % loss")
	far("far-80", "80 ms, 1 % loss")
	far("far-150-default", "150 ms, 1 % loss")
	far("far-150-suggested", "150 ms, 1 % loss, suggested times")
	far("far-storage", "writes take 450 ms")
	print ""
	if (has("cost-qarb", "ns") || has("cost-100", "ns"))
		print "Costs are extrapolated from the time watched. They leave out starts, failovers and rarer events:\n" \
			"0 flushes in N seconds only shows that there are fewer than 86400 / N regular ones a day.\n" \
			"An idle node causes one flush in 65536 heartbeats, which is about five a day.\n" \
			"The test of the storage adds one in 30 s for the whole witness."
	if (has("scale", "chosen"))
		print "A gap lasts from the start of a heartbeat to the end of the next one; the lease is 1125 ms.\n" \
			"The nodes share this machine's CPUs with the witness, which makes starts and restarts slower.\n" \
			"corosync-qnetd has no row for many clusters, because each of its clients needs a real corosync."
	if (v["machine", "busy"] > 20)
		printf "Other programs used %d %% of the CPU time when the run began, which can cost leases.\n", v["machine", "busy"]
	if (v["machine", "stall_ms"] > 0)
		printf "A CPU of this machine stood still for up to %d ms, which can cost votes.\n", v["machine", "stall_ms"]
	print ""
	for (i = 1; i <= measurements; i++)
		if (!has(chosen[i], "done"))
			target(chosen[i], 0, "the measurement " chosen[i] " ran to its end")
	target("cost-qarb", has("cost-qarb", "wire") && gb_a_month("cost-qarb") <= 20, \
		"an idle pair causes at most 20 GB of traffic in 30 days")
	target("cost-100", leases_kept("cost-100"), "all 100 pairs were served while their cost was measured")
	target("cost-200", all_served("cost-200"), "all 200 pairs were served while their cost was measured")
	target("scale", has("scale", "write_us") && v["scale", "write_us"] >= 10000, \
		"the storage does at most 100 synchronous writes a second")
	target("scale", leases_kept("scale-idle") && leases_kept("scale-start") && leases_kept("scale-changes"), \
		"no node misses its lease: idle, when all start, and when every block is flushed")
	target("scale", all_served("scale-restart") && all_served("scale-kill") && \
		all_served("scale-changes-restart") && all_served("scale-changes-kill"), \
		"after a restart or a kill all nodes are served again, and none reads an older block")
	if (has("far-150-suggested-failovers", "chosen"))
		target("far-150-suggested-idle", line_holds("far-150-default") || line_holds("far-150-suggested"), \
			"150 ms and 1 % loss cost no vote, and no quorum in a failover, at the default or suggested times")
	target("far-storage-idle", is_zero("far-storage", "votes_lost") && v["far-storage", "write_us"] >= 450000, \
		"writes of 450 ms cost no vote when idle")
	target("far-storage-failovers", is_zero("far-storage", "failover_votes_lost") && quorum_kept("far-storage"), \
		"writes of 450 ms cost no vote and no quorum in a failover")
	exit missed != 0
}
