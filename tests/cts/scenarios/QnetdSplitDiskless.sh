# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A DRBD primary has lost its disk and the cable is cut: the node with the data wins"
lab_qnetd_pair

# DRBD needs a kernel module, so Stateful stands in for its agent. The scores and the status are those of DRBD 8.4.
imitate_drbd()
{
	lab_in "$1" sh -e -c 'cd /usr/lib/ocf/resource.d
		mkdir /run/sbin
		cp pacemaker/Stateful /run/sbin/drbd
		install /dev/stdin /run/sbin/drbdsetup
		mount -t overlay overlay -o lowerdir=/run/sbin:/usr/lib/ocf/resource.d/pacemaker pacemaker
		mount --bind /run/sbin /usr/local/sbin' <<-END
		#!/bin/sh
		printf 'r0 role:$2\n  disk:$3\n  peer role:$4\n    replication:Established peer-disk:$5\n\n'
	END
}

is_promoted() { [[ $(lab_in "$1" crm_resource --resource data-clone --locate 2>&1) =~ $1\ (Promoted|Master) ]]; }
set_score() { lab_in "$1" crm_attribute --node "$1" --lifetime reboot --name master-data --update "$2"; }
knows_ban() { [[ $(lab_in node2 "$LAB_QARBCTL" status --quick) == *'cannot run resources (banned)'* ]]; }

# Stateful gives its primary the score 10, which DRBD's agent gives to one without a disk.
promote_node1()
{
	lab_configure_live node1 '<resources><clone id="data-clone">
		<meta_attributes id="data-meta"><nvpair id="data-promotable" name="promotable" value="true"/></meta_attributes>
		<primitive id="data" class="ocf" provider="pacemaker" type="drbd"><instance_attributes id="data-options">
		<nvpair id="data-name" name="drbd_resource" value="r0"/></instance_attributes></primitive></clone></resources>
		<constraints><rsc_location id="stays" rsc="data-clone" role="Master" node="node1" score="15000"/></constraints>'
	lab_require 40 "node1 is the primary" is_promoted node1
	lab_in node1 crm_resource --wait --timeout=60s
}

scenario()
{
	scene_both_vote
	imitate_drbd node1 Primary Diskless Secondary UpToDate
	imitate_drbd node2 Secondary UpToDate Primary Diskless
	promote_node1
	set_score node2 10000
	lab_demand 30 reported "node2 knows that node1 cannot serve alone" knows_ban
	scene_health 'UNPROTECTED.* problem: only node2 can keep data-clone .*not survive: the loss of node2' node1 node2
	lab_expect service 'stop:node1?' start:node2
	scene_qnetd_split node2 node1
	lab_require 40 "node2 is the primary" is_promoted node2
}
