/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl node` on a mock cluster whose members are node1 and node2. */
#include "cib/fencing/fences_first.h"
#include "fixture_change.h"
#include "fixture_demand.h"
#include "qarbctl/change/change.h"

#define NODE(id, more) "\tnode {\n\t\tnodeid: " #id "\n\t\tname: node" #id "\n" more "\t}\n"
#define LINK(link, id) "\t\tring" #link "_addr: 10." #link ".0." #id "\n"
#define PLAIN(id) NODE(id, LINK(0, id))
#define HEAVY(id, votes) NODE(id, LINK(0, id) "\t\tquorum_votes: " #votes "\n")
#define FILE_OF(nodes, device, keys)                                                               \
	"totem {\n cluster_name: lab\n config_version: 7\n}\nnodelist {\n" nodes "# end\n}\n"      \
	"quorum {\n provider: corosync_votequorum\n device {\n  model: qarb\n  timeout: 1125\n"    \
	"  sync_timeout: 2250\n" device "  qarb {\n   witness: w1\n" keys "  }\n }\n}\n"
#define LMS(nodes, device) FILE_OF(nodes, device, "")
#define FFSPLIT(nodes) FILE_OF(nodes, "  votes: 1\n", "   algorithm: ffsplit\n")
#define PAIR PLAIN(1) PLAIN(2)

#define node(...)                                                                                  \
	mock_run(node_main, (const char *const[]){ "node", "--yes", __VA_ARGS__, nullptr })
#define undo() mock_run(undo_main, (const char *const[]){ "undo", "--yes", nullptr })

static const char pair[] = LMS(PAIR, "");
static const char three[] = LMS(PAIR PLAIN(3), "");
static const char unequal[] = LMS(PAIR HEAVY(3, 3), "  votes: 4\n");

static bool node3_writes;

uint32_t __wrap_disk_find_writer(const struct config *c, uint32_t arbiter,
				 const struct members *nodes);

uint32_t __wrap_disk_find_writer(const struct config *c, uint32_t arbiter,
				 const struct members *nodes)
{
	(void)c, (void)arbiter;
	return node3_writes && members_contain(nodes, 3) ? 3 : 0;
}

static void begin(const char *text)
{
	mock_reset(text);
	for (int n = 0; n < 2; n++)
		mock_put(n, CREDENTIALS_DIR "/w1.psk", "key");
	node3_writes = false;
}

static bool is_in_force(const char *text)
{
	for (int n = 0; n < 2; n++)
		if (!node_same(mock->node[n].loaded, text) ||
		    !node_same(mock_text(n, CTL_CONFIG), text) ||
		    mock_text(n, NODE_SAVED_NEW) != nullptr)
			return false;
	return strstr(mock->log, "systemctl stop") == nullptr;
}

static void wrong_words_change_nothing(void **)
{
	static const struct {
		const char *word[4];
		int code;
		const char *text;
	} rows[] = {
		{ { "add" }, COMMAND_USAGE, "add NAME or remove NAME" },
		{ { "join", "node3" }, COMMAND_USAGE, "must be add" },
		{ { "remove", "node3", "node4" }, COMMAND_USAGE, "or remove NAME" },
		{ { "remove", "--votes=2", "node3" }, COMMAND_USAGE, "or remove NAME" },
		{ { "add", "--temporary", "node3" }, COMMAND_USAGE, "must be add" },
		{ { "add", "--votes=0", "node3" }, COMMAND_USAGE, "--votes" },
		{ { "add", "node3}" }, COMMAND_USAGE, "must be the host name" },
		{ { "add", "node3", "a\nb: c" }, COMMAND_USAGE, "must be an IP address" },
		{ { "add", "node3", "" }, COMMAND_USAGE, "must be an IP address" },
		{ { "add", "node3", "10.0.0.3", "10.1.0.3" }, COMMAND_USAGE, "for each link" },
		{ { "add", "node3", "10.0.0.2" }, COMMAND_FAILED, "is an address of node2" },
		{ { "add", "node2", "10.0.0.9" }, COMMAND_FAILED, "other addresses or votes" },
		{ { "add", "--votes=900", "node3" }, COMMAND_FAILED, "cannot count a quorum" },
		{ { "remove", "node1" }, COMMAND_UNSAFE, "node1 is a member" },
		{ { "remove", "node2" }, COMMAND_UNSAFE, "node2 is a member" },
		{ { "remove", "node9" }, COMMAND_DONE, "node9 is not in the node list" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *const *word = rows[i].word;

		begin(pair);
		demand(node(word[0], word[1], word[2], word[3]) == rows[i].code);
		demand(said(rows[i].text) && mock->changes == 0);
	}
}

static void a_change_that_could_cost_quorum_or_data_is_refused(void **)
{
	begin(FFSPLIT(PAIR));
	demand(node("add", "--votes=3", "node3") == COMMAND_UNSAFE && said("fewer votes"));
	begin(pair);
	(void)snprintf(mock->node[1].loaded, MOCK_TEXT_SIZE, "nodelist {\n" PAIR "}\n");
	demand(node("add", "node3") == COMMAND_UNSAFE && said("node2: this node lacks the vote"));
	begin(three);
	demand(node("add", "node4") == COMMAND_UNSAFE && said("node3 is not a member"));
	node3_writes = true;
	demand(node("remove", "node3") == COMMAND_UNSAFE && said("node3 is not off"));
	mock_put(0, MOCK_PVE, three);
	demand(node("remove", "node3") == COMMAND_FAILED && said("pvecm"));
	demand(mock->changes == 0);
	begin(FILE_OF(PAIR PLAIN(3), "", "   tie_breaker: 3\n"));
	demand(node("remove", "node3") == COMMAND_FAILED && said("tie_breaker"));
	begin(FILE_OF(PAIR, "", "   end_consensus: on\n"));
	demand(node("add", "node3") == COMMAND_UNSAFE && said("--profile=default"));
}

static void the_votes_of_the_device_follow_the_nodes_without_a_pause(void **)
{
	begin(pair);
	demand(node("add", "--votes=3", "node3", "10.0.0.3") == 0 && is_in_force(unequal));
	demand(said("on all members. Now copy /etc/corosync and /etc/qarb to node3"));
	demand(node("add", "--votes=3", "node3", "10.0.0.3") == 0 && said("Nothing to do"));
	demand(undo() == 0 && said("Nothing to do") && is_in_force(unequal));
	demand(node("remove", "node3") == 0 && is_in_force(pair));
	demand(said("warning: node3 keeps the old corosync.conf"));
	demand(said("Keep node3 off"));
	demand(said("take node3 out of your fence devices"));

	begin(FFSPLIT(PAIR));
	demand(node("add", "node3", "10.0.0.3") == 0 && is_in_force(FFSPLIT(PAIR PLAIN(3))));
	begin(LMS(PLAIN(1) PLAIN(3) PLAIN(2), ""));
	demand(node("remove", "node3") == 0 && is_in_force(pair));
	demand(node("add", "node3") == 0);
	demand(is_in_force(LMS(PAIR NODE(3, "\t\tring0_addr: node3\n"), "")));
}

/* The cluster has Pacemaker, and qarb-crm ends with this code. */
static void begin_with_pacemaker(int code)
{
	begin(three);
	for (int n = 0; n < 2; n++)
		mock_put(n, FENCES_FIRST_SAVED, "<cib/>");
	mock->forget_code = code;
}

static void pacemaker_forgets_a_removed_node_unless_it_returns(void **)
{
	begin_with_pacemaker(COMMAND_DONE);
	demand(node("remove", "node3") == 0 && is_in_force(pair) && mock->forgotten == 2);
	demand(said("Pacemaker forgets that node and its attributes") && !said("crm_node"));
	begin_with_pacemaker(COMMAND_UNSAFE);
	demand(node("remove", "--temporary", "node3") == 0 && is_in_force(pair));
	demand(mock->forgotten == 0 && !said("forget") && !said("fence devices"));
	begin(three);
	demand(node("remove", "node3") == 0 && mock->forgotten == 0 && !said("qarb-crm"));
}

static void a_node_that_would_get_another_id_is_not_removed_temporarily(void **)
{
	begin(LMS(PAIR PLAIN(4), ""));
	demand(node("remove", "--temporary", "node4") == COMMAND_UNSAFE && said("another id"));
	demand(mock->changes == 0);
}

static void a_node_that_may_run_services_is_not_removed(void **)
{
	begin_with_pacemaker(COMMAND_UNSAFE);
	demand(node("remove", "node3") == COMMAND_UNSAFE && said("qarb-crm refuses"));
	demand(mock->changes == 0);
	begin_with_pacemaker(COMMAND_FAILED);
	demand(node("remove", "node3") == COMMAND_FAILED && mock->changes == 0);
}

static void a_stopped_pacemaker_does_not_hold_up_a_removal(void **)
{
	begin_with_pacemaker(COMMAND_NOT_RUNNING);
	demand(node("remove", "node3") == 0 && is_in_force(pair));
	demand(said("start it, and run 'qarb-crm forget node3'"));
}

#define TWO_LINKS(id) NODE(id, LINK(0, id) LINK(2, id))

static void a_new_node_gets_the_links_that_the_others_have(void **)
{
	begin(LMS(TWO_LINKS(1) TWO_LINKS(2), ""));
	demand(node("add", "node3") == COMMAND_USAGE && said("there are 2"));
	demand(node("add", "node3", "10.0.0.3", "10.0.0.3") == COMMAND_USAGE && said("twice"));
	demand(node("add", "node3", "10.0.0.3", "10.2.0.3") == 0);
	demand(is_in_force(LMS(TWO_LINKS(1) TWO_LINKS(2) TWO_LINKS(3), "")));
}

static void maintenance_mode_covers_a_reload_that_can_drop_quorum(void **)
{
	begin(three);
	demand(node("remove", "node3") == 0 && !said("aintenance mode"));
	begin(unequal);
	demand(node("remove", "node3") == 0 && said("Switch maintenance mode on"));
	demand(said("Quorum can be lost for a moment") && !mock->maintenance);
}

static void a_fault_in_any_step_is_undone_or_finished(void **)
{
	for (enum mock_fault fault = FAULT_FAIL; fault <= FAULT_KILL; fault++) {
		for (int at = 1;; at += 3) {
			begin(pair);
			mock->fault = fault;
			mock->fault_at = at;
			(void)node("add", "--votes=3", "node3", "10.0.0.3");
			if (said("as it was before"))
				demand(is_in_force(pair) && !mock->maintenance);
			if (at % 2 == 0 && mock_text(0, NODE_SAVED_OLD) != nullptr)
				demand(undo() == 0 && is_in_force(pair));
			demand(node("add", "--votes=3", "node3", "10.0.0.3") == 0);
			demand(node_same(mock->node[1].loaded, unequal) && !mock->maintenance);
			if (mock->changes < at)
				break;
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(wrong_words_change_nothing),
		cmocka_unit_test(a_change_that_could_cost_quorum_or_data_is_refused),
		cmocka_unit_test(the_votes_of_the_device_follow_the_nodes_without_a_pause),
		cmocka_unit_test(pacemaker_forgets_a_removed_node_unless_it_returns),
		cmocka_unit_test(a_node_that_would_get_another_id_is_not_removed_temporarily),
		cmocka_unit_test(a_node_that_may_run_services_is_not_removed),
		cmocka_unit_test(a_stopped_pacemaker_does_not_hold_up_a_removal),
		cmocka_unit_test(a_new_node_gets_the_links_that_the_others_have),
		cmocka_unit_test(maintenance_mode_covers_a_reload_that_can_drop_quorum),
		cmocka_unit_test(a_fault_in_any_step_is_undone_or_finished),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
