# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2153
#
# The cluster software in the nodes: unmodified corosync and pacemaker, and the quorum device.

lab_corosync_conf()
{
	local n votes cipher=aes256 hash=sha256
	read -r -a votes <<<"$LAB_NODE_VOTES"
	# Only knet can encrypt.
	[[ $LAB_TRANSPORT == knet ]] || cipher=none hash=none
	cat <<-END
		totem {
		    version: 2
		    cluster_name: lab
		    transport: $LAB_TRANSPORT
		    crypto_cipher: $cipher
		    crypto_hash: $hash
		    token: $LAB_TOKEN
		$LAB_TOTEM
		${LAB_UNCHANGED:+    seqno_unchanged_const: $LAB_UNCHANGED}
		$([[ -z $LAB_KNET_PING_MS ]] || printf '    interface {\n        linknumber: 0\n        knet_ping_interval: %d\n        knet_ping_timeout: %d\n    }\n' "$((LAB_KNET_PING_MS / 4))" "$LAB_KNET_PING_MS")
		}
		nodelist {
	END
	for n in ${LAB_LISTED:-$(lab_node_names)}; do
		cat <<-END
			    node {
			        name: $n$LAB_NAME_END
			$([[ $LAB_WRITES_IDS == no ]] || echo "        nodeid: $(lab_nodeid_of "$n")")
			        ring0_addr: $(lab_addr "$n")
			$([[ $LAB_SECOND_LINK == no ]] || echo "        ring1_addr: 10.78.0.$(lab_id_of "$n")")
			$([[ -z $LAB_NODE_VOTES ]] || echo "        quorum_votes: ${votes[$(lab_id_of "$n") - 1]}")
			    }
		END
	done
	cat <<-END
		}
		quorum {
		    provider: corosync_votequorum
		$([[ -z $LAB_WAIT_FOR_ALL ]] || echo "    wait_for_all: $LAB_WAIT_FOR_ALL")
		$LAB_QUORUM
		$(lab_device_conf)
		}
		$([[ $LAB_REALTIME == yes ]] || printf 'system {\n    sched_rr: no\n}')
		logging {
		    to_stderr: no
		    to_syslog: no
		    to_logfile: yes
		    logfile: /var/log/corosync/corosync.log
		    timestamp: hires
		}
	END
}

lab_device_conf()
{
	local times=
	[[ -z $LAB_SYNC_TIMEOUT ]] || times="timeout: $LAB_TIMEOUT
		        sync_timeout: $LAB_SYNC_TIMEOUT"
	case $LAB_DEVICE in
	none)
		[[ $LAB_NODES -ne 2 ]] || echo "    two_node: 1"
		;;
	absent) ;;
	qarb)
		cat <<-END
			    device {
			        model: qarb
			        $times
			$([[ -z $LAB_DEVICE_VOTES ]] || echo "        votes: $LAB_DEVICE_VOTES")
			$LAB_DEVICE_LINES
			        qarb {
			            algorithm: $LAB_ALGORITHM
			            tie_breaker: $LAB_TIE
			            dead_ms: $LAB_DEAD_MS
			            self_fence: reboot
			${LAB_EVICT_AFTER:+            evict_after_ms: $LAB_EVICT_AFTER}
			${LAB_MAINTENANCE:+            evict_in_maintenance: $LAB_MAINTENANCE}
			${LAB_REST_MS:+            rest_ms: $LAB_REST_MS}
			$LAB_QARB
			$(lab_hanging_checks)
			$(lab_arbiter_conf)
			        }
			    }
		END
		;;
	net)
		cat <<-END
			    device {
			        model: net
			        $times
			$([[ $LAB_NET_ALGORITHM == lms ]] || echo "        votes: 1")
			$LAB_DEVICE_LINES
			$([[ -z $LAB_NET_QARBD || -z $LAB_QARB ]] || printf '        qarb {\n%s\n        }' "$LAB_QARB")
			        net {
			            host: $LAB_QNETD_HOST
			            algorithm: $LAB_NET_ALGORITHM
			            tls: $LAB_NET_TLS
			            tie_breaker: $LAB_TIE
			$LAB_NET_LINES
			        }
			    }
		END
		;;
	*)
		lab_fail "LAB_DEVICE=$LAB_DEVICE: must be none, absent, qarb or net"
		;;
	esac
}

lab_cib()
{
	local n id
	cat <<-END
		<cib crm_feature_set="3.16.0" validate-with="pacemaker-3.8" admin_epoch="0" epoch="10" num_updates="0">
		 <configuration>
		  <crm_config>
		   <cluster_property_set id="lab">
		    <nvpair id="lab-stonith" name="stonith-enabled" value="${LAB_STONITH_ENABLED:-$([[ $LAB_FENCING == yes ]] && echo true || echo false)}"/>
		    <nvpair id="lab-action" name="stonith-action" value="$LAB_STONITH_ACTION"/>
		    <nvpair id="lab-startup" name="startup-fencing" value="$([[ -z $LAB_DC ]] && echo true || echo false)"/>
		    <nvpair id="lab-dc-deadtime" name="dc-deadtime" value="2s"/>
		    $(lab_sbd_properties)
		$([[ -z $LAB_TRANSITION_DELAY ]] || echo "    <nvpair id=\"lab-delay\" name=\"transition-delay\" value=\"$LAB_TRANSITION_DELAY\"/>")
		   </cluster_property_set>
		  </crm_config>
		  <nodes>
		$(for n in $(lab_node_names); do echo "   <node id=\"$(lab_nodeid_of "$n")\" uname=\"$n\"/>"; done)
		  </nodes>
		  <resources>
	END
	lab_sbd_resource
	[[ $LAB_FENCING == no || $LAB_AGENT == ipmi ]] || cat <<-END
		   <primitive id="poison" class="stonith" type="fence_qarb">
		    <instance_attributes id="poison-p">
		     <nvpair id="poison-verbose" name="verbose" value="1"/>
		$([[ -z $LAB_AGENT_UNSAFE ]] || echo "     <nvpair id=\"poison-unsafe\" name=\"unsafe_silence\" value=\"$LAB_AGENT_UNSAFE\"/>")
		     <nvpair id="poison-hosts" name="pcmk_host_list" value="$(lab_node_names | tr '\n' ' ')"/>
		    </instance_attributes>
		   </primitive>
	END
	[[ $LAB_FENCING == no || $LAB_AGENT == qarb ]] || for n in $(lab_node_names); do
		cat <<-END
			   <primitive id="fence-$n" class="stonith" type="${LAB_FENCE_IPMI##*/}">
			    <instance_attributes id="fence-$n-p">
			     <nvpair id="fence-$n-ip" name="ip" value="$(lab_bmc_addr "$n")"/>
			     <nvpair id="fence-$n-user" name="username" value="lab"/>
			     <nvpair id="fence-$n-pass" name="password" value="lab"/>
			     <nvpair id="fence-$n-plus" name="lanplus" value="1"/>
			     <nvpair id="fence-$n-cipher" name="cipher" value="3"/>
			     <nvpair id="fence-$n-wait" name="power_wait" value="0"/>
			     <nvpair id="fence-$n-hosts" name="pcmk_host_list" value="$n"/>
			    </instance_attributes>
			   </primitive>
		END
	done
	cat <<-END
		   <primitive id="service" class="ocf" provider="qarbtest" type="stamp">
		    <meta_attributes id="service-m">
		     <nvpair id="service-role" name="target-role" value="$([[ -z $LAB_DC ]] && echo Started || echo Stopped)"/>
		     <nvpair id="service-stick" name="resource-stickiness" value="1000"/>
		    </meta_attributes>
		    <operations>
		     <op id="service-monitor" name="monitor" interval="10s" timeout="20s"/>
		    </operations>
		   </primitive>
		  </resources>
		  <constraints>
		   <rsc_location id="service-at" rsc="service" node="$LAB_SERVICE_NODE" score="50"/>
	END
	[[ $LAB_FENCING == no || $LAB_AGENT == qarb ]] || for n in $(lab_node_names); do
		id=$(lab_id_of "$n")
		echo "   <rsc_location id=\"fence-not-$id\" rsc=\"fence-$n\" node=\"$n\" score=\"-INFINITY\"/>"
	done
	[[ -z $LAB_SERVICE_NEXT ]] ||
		echo "   <rsc_location id=\"service-next\" rsc=\"service\" node=\"$LAB_SERVICE_NEXT\" score=\"25\"/>"
	echo '  </constraints>'
	if [[ $LAB_FENCING == yes && $LAB_AGENT == both ]]; then
		echo '  <fencing-topology>'
		for n in $(lab_node_names); do
			echo "   <fencing-level id=\"first-$n\" target=\"$n\" index=\"1\" devices=\"fence-$n\"/>"
			echo "   <fencing-level id=\"second-$n\" target=\"$n\" index=\"2\" devices=\"poison\"/>"
		done
		echo '  </fencing-topology>'
	fi
	echo ' </configuration><status/></cib>'
}

# Does Pacemaker, with the CIB of lab_cib, switch an absent node off before it starts anything? The audits go by this,
# and not by what qarbd reports.
lab_fences_first() { [[ $LAB_FENCING == yes && $LAB_STONITH_ENABLED != false && $LAB_AGENT != qarb ]]; }

# Write the configuration into a node that has power. This removes any earlier cluster state.
lab_configure()
{
	local node=$1
	lab_corosync_conf >"$LAB_DIR/corosync.conf"
	lab_cib >"$LAB_DIR/cib.xml"
	lab_in "$node" sh -e -c '
		rm -f /var/lib/corosync/ringid_* /var/lib/pacemaker/cib/* /var/lib/pacemaker/pengine/*
		cp /run/lab/corosync.conf /etc/corosync/corosync.conf
		install -o hacluster -g haclient -m 600 /run/lab/cib.xml /var/lib/pacemaker/cib/cib.xml'
	[[ $LAB_SBD == no ]] || lab_sbd_configure "$node"
}

# Give every node with power the configuration that the LAB_ variables describe now, and make corosync read it:
# lab_reload "what changes"
lab_reload()
{
	lab_corosync_conf >"$LAB_DIR/corosync.conf"
	lab_take corosync.conf "$1"
}

# Use a file of the test cluster's directory as corosync.conf from now on: lab_take FILE "what changes"
lab_take()
{
	local n
	for n in $(lab_node_names); do
		lab_has_power "$n" || continue
		lab_in "$n" cp "/run/lab/$1" /etc/corosync/corosync.conf
	done
	lab_stamp lab fault reload "$2"
	# Corosync is busy while it synchronises a ring or works on another reload.
	lab_wait 5 lab_reload_taken || lab_fail "corosync-cfgtool -R: $2: $(<"$LAB_DIR/reload.out")"
}

# Fail at once on any error except CS_ERR_TRY_AGAIN.
lab_reload_taken()
{
	lab_in node1 corosync-cfgtool -R >"$LAB_DIR/reload.out" 2>&1 && return
	grep -q TRY_AGAIN "$LAB_DIR/reload.out" || lab_fail "corosync-cfgtool -R: $(<"$LAB_DIR/reload.out")"
	return 1
}

# Build the programs of the commit LAB_EARLIER, unless they exist. Call this before the cluster starts.
lab_earlier_build()
{
	local dir=$LAB_BUILD/earlier/$LAB_EARLIER said witness=()
	[[ -z $(lab_witness_names) ]] || witness=(witness)
	mkdir -p "$dir"
	said=$(git -C "$LAB_TOP" cat-file -t "$LAB_EARLIER" 2>&1) ||
		lab_skip "needs the commit $LAB_EARLIER, which this copy of the source does not have: $said"
	(
		flock 9
		[[ -e $dir/Makefile ]] || git -C "$LAB_TOP" archive "$LAB_EARLIER" | tar -x -C "$dir"
		env -u BUILD -u FLAVOR -u MAKEFLAGS -u MAKELEVEL make -C "$dir" "${witness[@]}" \
			build/release/{qarbd,qarbctl,qarb-fence-bridge,fence_qarb} build/ocf/resource.d/qarb/workload
	) 9>"$dir.lock" >"$dir.log" 2>&1 || lab_fail "$LAB_EARLIER is not built: $(tail -n 1 "$dir.log")"
}

# The path of qarbd, qarbctl or qarb-witness on a machine: lab_program MACHINE NAME
lab_program()
{
	local earlier=''
	[[ " $LAB_EARLIER_NODES " != *" $1 "* ]] || earlier=$LAB_BUILD/earlier/$LAB_EARLIER/build
	case $2,${earlier:+earlier} in
	qarb-witness,earlier) echo "$earlier/witness/$2" ;;
	*,earlier) echo "$earlier/release/$2" ;;
	qarb-witness,) echo "$LAB_WITNESS" ;;
	qarbd,) echo "$LAB_QARBD" ;;
	*) echo "$LAB_QARBCTL" ;;
	esac
}

lab_corosync_answers() { lab_in "$1" corosync-cmapctl -g totem.version >/dev/null 2>&1; }

# Start corosync, and do not wait for it.
lab_corosync_spawn()
{
	local env=()
	[[ -z $LAB_PRELOAD ]] || env=(env "LD_PRELOAD=$LAB_PRELOAD" "LAB_NODE=$1")
	[[ -z $LAB_COROSYNC_ENV ]] || env+=(env "$LAB_COROSYNC_ENV")
	# The shell stays, and records how corosync ended.
	# shellcheck disable=SC2016
	lab_bg "$1" corosync.out sh -c 'stamp=$1 node=$2; shift 2; "$@"
		exec "$stamp" /run/lab/events "$node" corosync-exit $?' sh "$LAB_BIN/labstamp" "$1" \
		"${env[@]}" corosync -f
}

lab_corosync_start()
{
	lab_corosync_spawn "$1"
	lab_wait 20 lab_corosync_answers "$1" ||
		lab_fail "corosync on $1 does not answer: $(tail -n 1 "$LAB_DIR/$1/corosync.out")"
	# Corosync computes for a moment when it starts. At its priority, that would stall the other test clusters.
	[[ $LAB_REALTIME != started ]] || lab_in "$1" chrt --all-tasks --rr --pid 99 "$(lab_pids_of "$1" corosync)"
	lab_stamp "$1" corosync start
}

# The words before a daemon's command that reduce its capabilities to those of its unit: lab_rights UNIT
lab_rights()
{
	echo "setpriv --no-new-privs --bounding-set -all$(sed -n 's/^CapabilityBoundingSet=//p' \
		"$LAB_TOP/systemd/$1.service" | tr 'A-Z ' 'a-z\n' | sed 's/^cap_/,+/' | tr -d '\n')"
}

lab_device_start()
{
	local env=(env LAB_NODE="$1")
	case $(lab_client_of "$1") in
	qarb)
		[[ -z $LAB_PRELOAD ]] || env+=("LD_PRELOAD=$LAB_PRELOAD")
		# shellcheck disable=SC2206
		env+=($LAB_QARBD_ENV)
		# shellcheck disable=SC2086
		lab_bg "$1" qarbd.out "${env[@]}" "$(lab_program "$1" qarbd)" -f $LAB_QARBD_OPTIONS
		lab_stamp "$1" device start
		lab_bridge_start "$1"
		;;
	net)
		# shellcheck disable=SC2086
		lab_bg "$1" qdevice.out corosync-qdevice -f $LAB_QDEVICE_OPTIONS
		lab_stamp "$1" device start
		;;
	esac
}

lab_pacemaker_start()
{
	local settings=()
	[[ $LAB_PACEMAKER == yes ]] || return 0
	if [[ $LAB_SBD != no ]]; then
		lab_sbd_start "$1"
		mapfile -t settings < <(lab_sbd_settings)
	fi
	lab_bg "$1" pacemakerd.out env "${settings[@]}" PCMK_logfile=/var/log/pacemaker/pacemaker.log pacemakerd -f
	lab_stamp "$1" pacemaker start
}

lab_cluster_start()
{
	lab_corosync_start "$1"
	lab_device_start "$1"
	lab_pacemaker_start "$1"
}

# Start the cluster on a node, unless it runs or is being started: a node that boots starts its own cluster.
lab_cluster_start_once()
{
	(
		flock 9
		lab_running "$1" corosync || lab_cluster_start "$1" 9>&-
	) 9>"$LAB_DIR/state/$1.start"
}

# Configure all nodes and start the cluster on LAB_START_NODES. Returns when the cluster serves.
lab_cluster_up()
{
	local n
	case $LAB_DEVICE in
	qarb)
		[[ -x $LAB_QARBD && -x $LAB_QARBCTL ]] || lab_fail "$LAB_QARBD is not built"
		[[ -z $(lab_witness_names) ]] || lab_witness_up
		! lab_has_bucket || lab_bucket_up
		;;
	net)
		[[ -z $(lab_missing_programs corosync-qnetd corosync-qdevice) ]] ||
			lab_fail "corosync-qnetd and corosync-qdevice are not installed"
		lab_qnetd_start
		;;
	esac
	! lab_fences_first || lab_stamp lab fences-first
	echo "$LAB_AUTOSTART" >"$LAB_DIR/state/autostart"
	lab_save
	for n in $(lab_node_names); do
		lab_configure "$n"
	done
	# disk init takes the times for the disk's header from the configuration.
	[[ $LAB_DEVICE != qarb ]] || lab_disk_format
	# shellcheck disable=SC2046
	lab_start_below_pacemaker $(lab_start_nodes)
	[[ -z $LAB_DC ]] || lab_start_under_dc
	for n in $(lab_start_nodes); do
		# Until then a node can show the vote of an earlier, smaller ring.
		lab_require 40 "$n is in the ring of all" lab_ring_is_active "$n" "$(lab_start_nodes | sed s/node// | paste -sd ,)"
	done
	# A synchronisation makes pacemaker-attrd retry for seconds. With the short dc-deadtime of a test cluster, the
	# controller can need attrd sooner, and then shuts its node down.
	for n in $(lab_start_nodes); do
		[[ -n $LAB_DC ]] || lab_pacemaker_start "$n"
	done
	for n in $(lab_start_nodes); do
		lab_require 40 "$n is quorate" lab_is_quorate "$n"
	done
	[[ $LAB_PACEMAKER == no ]] || [[ -n $LAB_START_NODES ]] ||
		lab_require 60 "the service runs on $LAB_SERVICE_NODE and fencing is ready" lab_settled
}

# Start the cluster on these nodes at once. With LAB_DC set, start only corosync.
lab_start_together()
{
	local n
	lab_start_below_pacemaker "$@"
	for n in "$@"; do
		[[ -n $LAB_DC ]] || lab_pacemaker_start "$n"
	done
}

lab_start_below_pacemaker()
{
	local n pids=()
	for n in "$@"; do
		{
			lab_corosync_start "$n"
			[[ -n $LAB_DC ]] || ! lab_has_device "$n" || lab_device_start "$n"
		} &
		pids+=($!)
	done
	for n in "${pids[@]}"; do
		wait "$n" || exit 1
	done
}

# Start the device and Pacemaker on one node, which becomes leader of the disk and DC. Then start the others,
# and then allow the service.
lab_start_under_dc()
{
	local n
	lab_device_start "$LAB_DC"
	[[ $LAB_DEVICE != qarb ]] ||
		lab_require 20 "$LAB_DC leads on the disk" lab_disk_leader_is "$LAB_DC" "$(lab_id_of "$LAB_DC")"
	for n in $(lab_node_names); do
		[[ $n == "$LAB_DC" ]] || lab_device_start "$n"
	done
	lab_pacemaker_start "$LAB_DC"
	lab_require 30 "$LAB_DC is DC" lab_dc_is "$LAB_DC" "$LAB_DC"
	for n in $(lab_node_names); do
		[[ $n == "$LAB_DC" ]] || lab_pacemaker_start "$n"
	done
	lab_require 30 "all nodes are online" lab_peers_online "$LAB_DC"
	lab_in "$LAB_DC" crm_attribute --name startup-fencing --update true
	lab_in "$LAB_DC" crm_resource --resource service --meta --set-parameter target-role \
		--parameter-value Started >/dev/null
}

lab_pacemaker_stop()
{
	lab_signal "$1" TERM pacemakerd
	lab_wait 60 lab_not_running "$1" pacemakerd || lab_fail "pacemakerd on $1 does not end"
}

# Stop the cluster on a node cleanly, as an administrator would.
lab_cluster_stop()
{
	local node=$1
	lab_stamp "$node" cluster stop
	[[ $LAB_PACEMAKER != yes ]] || lab_pacemaker_stop "$node"
	lab_device_stop "$node"
	lab_signal "$node" TERM corosync
	lab_wait 20 lab_not_running "$node" corosync || lab_fail "corosync on $node does not end"
}

# Tell qarbd that its next stop is part of a restart, as its systemd unit does.
lab_announce_restart() { lab_in "$1" touch /run/qarb/restarting; }

lab_device_restart()
{
	lab_device_stop "$1"
	lab_device_start "$1"
}

lab_device_stop()
{
	case $(lab_client_of "$1") in
	qarb)
		lab_signal "$1" TERM qarbd
		lab_wait 60 lab_not_running "$1" qarbd || lab_fail "qarbd on $1 does not end"
		;;
	net)
		lab_signal "$1" TERM corosync-qdevice
		lab_wait 20 lab_not_running "$1" corosync-qdevice || lab_fail "qdevice on $1 does not end"
		;;
	esac
}
