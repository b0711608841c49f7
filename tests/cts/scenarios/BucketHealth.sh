# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="qarbctl health names the cause and the remedy of each answer of an S3 store, and the vote returns when the cause is gone"
SCENARIO_SECONDS=480
lab_bucket_pair
LAB_STORE_HOST=store
LAB_PACEMAKER=no
LAB_FENCING=no

scenario_boot() { lab_witness_name store "$(lab_addr bucket)"; }

# The proxy answers for the store: answered STATUS CODE PROBLEM REMEDY
answered()
{
	lab_bucket_fault answer "$1" "$2"
	scene_store_problem "$3" "$4" node1
	lab_bucket_fault
	scene_store_is_back
}

# node2 starts qarbd after this command has run there: starts_after PROBLEM REMEDY COMMAND...
starts_after()
{
	lab_device_stop node2
	lab_in node2 "${@:3}"
	lab_device_start node2
	scene_store_problem "$1" "$2" node2
}

faults_of_a_node()
{
	lab_bucket_credentials node2 another-secret-for-test-clusters
	scene_store_problem bucket-credentials-at-risk correct-credentials node2
	starts_after bucket-wrong-credentials correct-credentials true
	starts_after bucket-no-credentials copy-credentials rm "$LAB_BUCKET_FILE"
	lab_bucket_credentials node2
	scene_store_is_back
	starts_after bucket-certificate trust-store rm /etc/qarb/quorum.ca.pem
	lab_bucket_trust node2
	scene_store_is_back
	starts_after bucket-name repair-name-service sed -i /store/d /etc/hosts
	lab_witness_name store "$(lab_addr bucket)"
	scene_store_is_back
}

scenario()
{
	scene_both_vote
	lab_expect steady node1 node2
	faults_of_a_node
	answered 429 TooManyRequests bucket-throttled raise-request-limit
	answered 503 ServiceUnavailable bucket-unavailable repair-store
	answered 403 AccessDenied bucket-access-denied grant-rights
	answered 400 ExpiredToken bucket-credentials-expired renew-credentials
	answered 403 RequestTimeTooSkewed bucket-clock correct-clock
	answered 301 PermanentRedirect bucket-region correct-bucket
	answered 404 NoSuchBucket bucket-missing create-bucket
	lab_arbiters_lose bucket
	scene_store_problem bucket-silent reach-store node1
	lab_arbiters_back
	scene_store_is_back
	# MinIO would let a running node create its own object again, in spite of the condition.
	lab_device_stop node2
	lab_bucket_owner delete quorum/lab/slot-1
	lab_device_start node2
	scene_store_problem bucket-object-lost replace-arbiter node1
	scene_no_secret_is_logged
}
