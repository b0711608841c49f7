# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health names a signature for Azure that has expired, and a wrong one. A new signature needs no restart"
lab_bucket_pair
LAB_STORE=azurite
LAB_PACEMAKER=no
LAB_FENCING=no

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2
	lab_bucket_credentials node2 "$LAB_BUCKET_SECRET" 2020-01-01T00:00:00Z
	scene_store_problem bucket-credentials-at-risk correct-credentials node2
	lab_device_stop node2
	lab_device_start node2
	scene_store_problem bucket-credentials-expired renew-credentials node2
	lab_bucket_credentials node2 another-secret-for-test-clusters
	# Azurite gives the same answer to a wrong signature as to a missing right.
	scene_store_problem bucket-access-denied grant-rights node2
	lab_bucket_credentials node2
	scene_store_is_back
	scene_no_secret_is_logged
	lab_expect voting node1 node2
}
