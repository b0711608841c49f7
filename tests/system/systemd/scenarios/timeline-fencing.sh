# SPDX-License-Identifier: GPL-2.0-or-later
#
# timeline names who ordered a fencing, and why: the scheduler, an administrator or qarb.
# Needs: own-cluster

# shellcheck source=../lab/causes.sh
. "${here:?}/lab/causes.sh"

# The agent cannot remove a directory.
break_stop() { on "$1" sh -c 'rm /run/app && mkdir /run/app'; }
restart_app() { on "$survivor" crm_resource --resource app --move --node "$survivor"; }
clear_move() { on "$survivor" crm_resource --resource app --clear; }
# set_operations XML
set_operations() {
	on node1 cibadmin --modify --allow-create --scope resources \
		--xml-text "<primitive id='app'><operations>$1</operations></primitive>"
}

make_pair witness

incident stop-failed other lost
step "the next stop will fail" break_stop "$lost"
step "the service is moved" restart_app
fenced_and_back
names stop-failed stop-failed
step "an ordinary user logs under the name of the fencer" on "$survivor" runuser -u nobody -- logger -t pacemaker-fenced \
	"notice: Operation 'reboot' targeting $survivor by $lost for stonith_admin.42@$lost: OK (complete)"
step "that changes no answer" throughout 3 answers "$lost stop-failed"
step "the move ends" clear_move

step "a stop may take 3 s" set_operations '<op id="app-stop" name="stop" interval="0" timeout="3s"/>'
incident stop-timed-out-on-dc dc lost
step "the next stop will take 8 s" on "$lost" touch /run/app.slow
step "the service is moved" restart_app
fenced_and_back
names unknown stop-failed
step "the move ends" clear_move

step "a failed monitor fences" set_operations '<op id="app-monitor" name="monitor" interval="2s" on-fail="fence"/>'
incident on-fail-fence other lost
step "the service dies" on "$lost" rm /run/app
fenced_and_back
names on-fail-fence on-fail-fence

incident stonith-admin dc survivor
step "an administrator fences" on "$survivor" stonith_admin --reboot "$lost"
fenced_and_back
names fencing-requested fencing-requested

incident other-program other survivor
step "a program fences by node id, with the function that DLM calls" on "$survivor" python3 -c "import ctypes, ctypes.util
exit(ctypes.CDLL(ctypes.util.find_library('stonithd')).stonith_api_kick(${lost#node}, None, 60, False))"
fenced_and_back
names program-requested program-requested

incident terminate other survivor
step "an administrator sets the attribute, as 'crm node fence' does" \
	on "$survivor" crm_attribute --type status --node "$lost" --name terminate --update true
fenced_and_back
names fencing-requested fencing-requested

incident never-seen other survivor
step "the cluster stops" both on systemctl stop pacemaker
step "corosync stops" both on systemctl stop corosync
step "$survivor may start alone" both on sed -i 's/^\s*qarb {/&\ncold_start: any/' "${conf:?}"
step "only $survivor starts" on "$survivor" systemctl start pacemaker
fenced_and_back 180
names never-seen never-seen

step "evictions are on" change set evict=on
incident evicted other survivor
step "Pacemaker freezes" on "$lost" systemctl kill --signal STOP pacemaker
fenced_and_back 180
names evicted evicted

incident evict-command other survivor
step "an administrator evicts" within 30 on "$survivor" qarbctl evict "$lost"
fenced_and_back
names evicted evicted
