/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The messages of corosync-qnetd as values. Their enums have the numbers of its protocol. */
#ifndef QARB_MODEL_QNET_H
#define QARB_MODEL_QNET_H

#include "model/config.h"

enum qnet_request_type {
	QNET_PREINIT = 0,
	QNET_STARTTLS = 2, /* has no reply */
	QNET_INIT = 3,
	QNET_SET_OPTION = 6,
	QNET_ECHO = 8,
	QNET_NODE_LIST = 10,
	QNET_VOTE_SEEN = 15, /* the answer to QNET_VOTE, with its number; has no reply */
};

enum qnet_reply_type {
	QNET_PREINIT_REPLY = 1,
	QNET_INIT_REPLY = 4,
	QNET_SERVER_ERROR = 5,
	QNET_SET_OPTION_REPLY = 7,
	QNET_ECHO_REPLY = 9,
	QNET_NODE_LIST_REPLY = 11,
	QNET_VOTE = 14, /* the server sends it unasked */
};

enum qnet_tls { QNET_TLS_OFF = 0, QNET_TLS_OFFERED, QNET_TLS_REQUIRED };
enum qnet_algorithm { QNET_FFSPLIT = 1, QNET_LMS = 3 };
enum qnet_list { QNET_FIRST_CONFIG = 0, QNET_CHANGED_CONFIG, QNET_MEMBERS };
enum qnet_heuristics { QNET_NO_HEURISTICS = 0, QNET_PASS, QNET_FAIL };
enum qnet_vote { QNET_ACK = 1, QNET_NACK, QNET_ASK_LATER, QNET_WAIT, QNET_NO_CHANGE };

/* The errors that a correct client can get. A reply may have any other number, too. */
enum qnet_error {
	QNET_NO_ERROR = 0,
	QNET_ERROR_NO_LOGIN = 11,  /* for each request that follows a refused login */
	QNET_ERROR_HEARTBEAT = 13, /* outside the limits that the server was started with */
	QNET_ERROR_OTHER_TIE_BREAKER = 15,
	QNET_ERROR_OTHER_ALGORITHM = 16,
	QNET_ERROR_SAME_NODE_ID = 17,
};

/* Only the member that belongs to the type is read. */
struct qnet_request {
	enum qnet_request_type type;
	uint32_t number; /* the reply repeats it */
	char cluster_name[NAME_SIZE];
	struct {
		uint32_t node_id;
		enum qnet_algorithm algorithm;
		uint32_t heartbeat_ms;
		enum tie_breaker tie_breaker;
		uint32_t tie_node_id;
		struct ring_id ring;
	} init;
	bool keep_active_partition; /* for QNET_SET_OPTION */
	uint32_t heartbeat_ms;	    /* the same; 0: it stays as it is */
	struct {
		enum qnet_list kind;
		struct members nodes;
		struct ring_id ring;		 /* for QNET_MEMBERS */
		enum qnet_heuristics heuristics; /* for QNET_MEMBERS */
	} list;
};

/* What the message does not have is 0. */
struct qnet_reply {
	enum qnet_reply_type type;
	uint32_t number;
	enum qnet_tls tls;
	bool wants_certificate;
	uint32_t error;
	/* The protocol has no version. Only a server of 3.0.1 or later knows this option. */
	bool knows_keep_active_partition;
	bool keep_active_partition;
	enum qnet_list list;
	struct ring_id ring;
	enum qnet_vote vote;
};

/* ---- between the decider and its worker (wire/qnetlink.h) ---- */

enum qnet_order_type {
	QNET_OPEN,  /* also ends the previous connection, or the attempt to open it */
	QNET_SEND,  /* request */
	QNET_CLOSE, /* has no news */
};

struct qnet_order {
	enum qnet_order_type type;
	uint64_t connection;
	struct qnet_request request;
};

enum qnet_news_type {
	QNET_OPENED,
	QNET_RECEIVED, /* reply */
	QNET_CLOSED,   /* it could not be opened, or has ended, or its worker has died */
};

struct qnet_news {
	enum qnet_news_type type;
	uint64_t connection;
	struct qnet_reply reply;
};

#endif
