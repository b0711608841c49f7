# SPDX-License-Identifier: GPL-2.0-or-later
#
# In place of a scenario, for `run --keep`: leave the cluster to tests/system/systemd/enter until that ends it.
# Needs: no-device

kept=${logs:?}/${name:?}/kept
mkfifo "${lab:?}/end"
# shellcheck disable=SC2154 # variables of the session
declare -p lab kind tool parent from_source >"$kept"
echo "The cluster is ready. Try: tests/system/systemd/enter ${tool:?} on node1 crm_mon -1" >&3
read -r _ <"$lab/end"
rm "$kept"
exit 0
