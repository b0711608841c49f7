/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The status as corosync-qdevice words it. Programs read these lines by their labels: crmsh takes
 * "Sync HB interval", and Proxmox VE takes Model, Algorithm, Tie-breaker, QNetd host, State and
 * Last poll call. The intervals of that program's own timers are left out.
 */
#include "qarbd/service/ipc/qdevice_socket.h"

#include <inttypes.h>

static void text_print_time(FILE *out, const struct qdevice_facts *f, uint64_t at_ms)
{
	time_t at = f->wall - (time_t)((f->now_ms - min_u64(f->now_ms, at_ms)) / 1000);
	char text[sizeof("2026-01-31T23:59:59")] = "";
	struct tm tm;

	if (localtime_r(&at, &tm) != nullptr)
		(void)strftime(text, sizeof(text), "%Y-%m-%dT%H:%M:%S", &tm);
	(void)fputs(text, out);
}

static void text_print_members(FILE *out, const struct members *members)
{
	(void)fputs("Membership node list:\t", out);
	for (uint32_t i = 0; i < members->count; i++)
		(void)fprintf(out, "%s%u", i != 0 ? ", " : "", members->node_id[i]);
	(void)fputs("\n", out);
}

static void text_print_quorum(FILE *out, const struct qdevice_facts *f)
{
	const struct nodelist *nodes = &f->config.nodes;

	(void)fprintf(out, "Quorate:\t\t%s\nQuorum node list:\n", f->voter.quorate ? "Yes" : "No");
	for (uint32_t i = 0; i < nodes->count; i++)
		(void)fprintf(out, "    %u\tNode ID = %u, State = %s\n", i, nodes->node_id[i],
			      members_contain(&f->voter.members, nodes->node_id[i]) ? "member"
										    : "dead");
	(void)fprintf(out, "Expected votes:\t\t%u\nLast poll call:\t\t", f->voter.expected_votes);
	if (f->polled_ms == 0)
		(void)fputs("Never", out);
	else
		text_print_time(out, f, f->polled_ms);
	(void)fputs(f->polled_ms != 0 && f->polled_yes ? " (cast vote)\n" : "\n", out);
}

static void text_print_device(FILE *out, const struct qdevice_facts *f, bool verbose)
{
	const struct config *c = &f->config;

	(void)fprintf(out, "Qdevice information\n-------------------\n");
	(void)fprintf(out, "Model:\t\t\t%s\n", c->model_net ? "Net" : "Qarb");
	(void)fprintf(out, "Node ID:\t\t%u\n", c->own_node_id);
	if (verbose)
		(void)fprintf(out, "HB interval:\t\t%ums\nSync HB interval:\t%ums\n",
			      c->policy.timeout_ms, c->policy.sync_timeout_ms);
	(void)fputs("Configured node list:\n", out);
	for (uint32_t i = 0; i < c->nodes.count; i++)
		(void)fprintf(out, "    %u\tNode ID = %u\n", i, c->nodes.node_id[i]);
	if (verbose)
		(void)fprintf(out, "Heuristics:\t\t%s\nRing ID:\t\t%x.%" PRIx64 "\n",
			      c->heuristics.count != 0 ? "Enabled" : "Disabled",
			      f->voter.ring.node_id, f->voter.ring.seq);
	text_print_members(out, &f->voter.members);
	if (verbose)
		text_print_quorum(out, f);
}

static void text_print_hosts(FILE *out, const struct config *c)
{
	(void)fputs("QNetd host:\t\t", out);
	if (policy_suits_qdevice(&c->policy))
		(void)fprintf(out, "%s:%u", c->net.host, c->net.port);
	for (uint32_t i = 0; i < c->policy.arbiter_count && !policy_suits_qdevice(&c->policy); i++)
		(void)fprintf(out, "%s%s%s", i != 0 ? ", " : "", c->arbiter[i].device,
			      c->arbiter[i].label);
	(void)fputs("\n", out);
}

static void text_print_tie_breaker(FILE *out, const struct policy *p)
{
	if (p->tie_breaker == TIE_NODE)
		(void)fprintf(out, "Tie-breaker:\t\tNode with node ID %u\n", p->tie_node_id);
	else
		(void)fprintf(out, "Tie-breaker:\t\tNode with %s node ID\n",
			      p->tie_breaker == TIE_HIGHEST ? "highest" : "lowest");
}

/* Of several arbiters, a majority must answer. */
static bool text_is_connected(const struct arb_status *s)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < s->arbiter_count; i++)
		if (s->disk[i].phase == DISK_BEATING && s->disk[i].shared &&
		    s->disk[i].beat_age_ms <= s->policy.hold_ms)
			count++;
	return 2 * count > s->arbiter_count;
}

static const char *text_heuristics_result(const struct fitness *fitness)
{
	if (!fitness->known)
		return "Undefined";
	return fitness->fit ? "Pass" : "Fail";
}

static const char *text_keep_active(const struct policy *p)
{
	if (p->algorithm == ALGORITHM_LMS)
		return "Algorithm hard-coded";
	return p->keep_active ? "Enabled" : "Disabled";
}

static const char *text_poll_timer(const struct qdevice_facts *f)
{
	if (f->polled_ms == 0 || f->now_ms > f->polled_ms + f->config.policy.timeout_ms)
		return "No";
	return f->polled_yes ? "Yes (cast vote)" : "Yes";
}

static void text_print_connection(FILE *out, const struct qdevice_facts *f)
{
	(void)fprintf(out, "TLS active:\t\t%s%s\n", f->login.tls ? "Yes" : "No",
		      f->login.sent_certificate ? " (client certificate sent)" : "");
	(void)fputs("Connected since:\t", out);
	text_print_time(out, f, f->login.at_ms);
	(void)fputs("\nEcho reply received:\t", out);
	text_print_time(out, f, f->answered_ms);
	(void)fputs("\n", out);
}

static void text_print_net(FILE *out, const struct qdevice_facts *f, bool verbose)
{
	static const char *const tls_words[] = { [NET_TLS_OFF] = "Unsupported",
						 [NET_TLS_ON] = "Supported",
						 [NET_TLS_REQUIRED] = "Required" };
	const struct config *c = &f->config;

	(void)fprintf(out, "\nQdevice-net information\n----------------------\n");
	(void)fprintf(out, "Cluster name:\t\t%s\n", c->cluster_name);
	text_print_hosts(out, c);
	if (verbose && c->net.ip_version != 0)
		(void)fprintf(out, "Force IP version:\t%u\n", c->net.ip_version);
	if (verbose && policy_suits_qdevice(&c->policy))
		(void)fprintf(out, "Connect timeout:\t%ums\nTLS:\t\t\t%s\n",
			      c->net.connect_timeout_ms, tls_words[c->net.tls]);
	(void)fprintf(out, "Algorithm:\t\t%s\n",
		      c->policy.algorithm == ALGORITHM_FFSPLIT ? "Fifty-Fifty split" : "LMS");
	text_print_tie_breaker(out, &c->policy);
	if (verbose && policy_suits_qdevice(&c->policy))
		(void)fprintf(out, "KAP Tie-breaker:\t%s\n", text_keep_active(&c->policy));
	if (verbose)
		(void)fprintf(out, "Poll timer running:\t%s\n", text_poll_timer(f));
	(void)fprintf(out, "State:\t\t\t%s\n",
		      text_is_connected(&f->arb) ? "Connected" : "Connect failed");
	if (c->heuristics.count != 0)
		(void)fprintf(out, "Heuristics result:\t%s\n", text_heuristics_result(&f->fitness));
	if (verbose && policy_suits_qdevice(&c->policy) && text_is_connected(&f->arb))
		text_print_connection(out, f);
}

void qdevice_text_print(FILE *out, const struct qdevice_facts *f, bool verbose)
{
	const struct publication *p = &f->arb.publication;

	text_print_device(out, f, verbose);
	text_print_net(out, f, verbose);
	(void)fprintf(out, "\nThe device is qarbd: see 'qarbctl health'.\nvote: %s\n",
		      p->answer == ANSWER_YES && p->until_ms > f->now_ms ? "YES" : "NO");
}
