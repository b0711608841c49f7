# SPDX-License-Identifier: GPL-2.0-or-later
#
# systemd is updated on each machine: it executes itself again, and restarts journald. The daemons go on logging.

update() { on "$1" sh -c 'systemctl daemon-reexec && systemctl restart systemd-journald && systemctl daemon-reload'; }

for machine in "$(serving)" "$(idle)" arbiter "$(idle)" "$(serving)"; do
	step "systemd is updated on $machine" update "$machine"
	step "both nodes keep the vote" throughout 3 both votes
done
since=@$((EPOCHSECONDS + 1))
sleep 1
step "the witness is away for a moment" on arbiter sh -c 'systemctl stop qarb-witness; sleep 4; systemctl start qarb-witness'
step "the daemons have logged that" within 10 both logged qarbd 'answers again' "$since"
