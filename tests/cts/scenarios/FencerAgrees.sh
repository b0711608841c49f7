# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="For many configurations of devices, bans and levels, qarb's answer whether a node can be fenced is that of the real fencer, or 'not checked'"
SCENARIO_SECONDS=400
LAB_DEVICE=qarb
LAB_FENCE_IPMI=$LAB_TOP/tests/cts/outcomes/fence_ipmitool
LAB_STONITH_ACTION=off
LAB_CRM=${QARB_SBINDIR:-$LAB_BUILD/release}/qarb-crm

# These print parts of a CIB. Each % becomes the number of the case, so that the fencer sees new elements.
pair() { echo "<$1 id='set-$BASHPID'><nvpair id='pair-$BASHPID' name='$2' value='$3'/></$1>"; }
hosts() { pair instance_attributes "pcmk_host_$1" "$2"; }
device() { echo "<primitive id='$1%' class='stonith' type='fence_ipmitool'>${2-}</primitive>"; }
location() { echo "<rsc_location id='location%' $1>${2-}</rsc_location>"; }
ban_if() { echo "<rule id='rule%' score='-INFINITY'><expression id='test%' attribute='$1' operation='eq' value='$2'/></rule>"; }
level() { echo "<fencing-level id='level-$BASHPID' $1 index='$2' devices='$3'/>"; }

cases=0 wrong=''

answer_of_qarb()
{
	case $(lab_in node1 "$LAB_CRM" check --brief node-unfenced || :) in
	*'can fence node2'*) echo no ;;
	*'node2 was not checked'*) echo unchecked ;;
	*) echo yes ;;
	esac
}

# compare yes|no|unchecked NAME RESOURCES [CONSTRAINTS [LEVELS]]
compare()
{
	local qarb fencer=no xml
	cases=$((cases + 1))
	xml="<configuration>$(lab_in node1 cibadmin --query --scope crm_config)$(lab_in node1 cibadmin --query --scope nodes)
		<resources>$3</resources><constraints>${4-}</constraints><fencing-topology>${5-}</fencing-topology></configuration>"
	lab_in node1 cibadmin --replace --scope configuration --xml-text "${xml//%/$cases}"
	lab_in node1 crm_resource --wait --timeout 60s
	qarb=$(answer_of_qarb)
	! lab_in node1 stonith_admin --fence node2 --timeout 20 >/dev/null 2>&1 || fencer=yes
	echo "  $2: qarb $qarb, fencer $fencer" >>"$LAB_DIR/timeline"
	[[ $qarb == "$1" && ($qarb == unchecked || $qarb == "$fencer") ]] || wrong+="$2: qarb $qarb, fencer $fencer; "
}

lists()
{
	compare yes "a list" "$(device a "$(hosts list 'node1;NODE2')")"
	compare no "a longer name" "$(device a "$(hosts list node2.example.org)")"
	compare no "a word of an error message" "$(device a "$(hosts list 'node2 x.invalid')")"
	compare yes "a port as the name" "$(device a "$(hosts map vm:node2)")"
	compare no "a comma in a map" "$(device a "$(hosts map node1:7,node2:8)")"
	compare no "an unknown check" "$(device a "$(hosts list node2)$(hosts check static)")"
	compare unchecked "no list" "$(device a)"
}

bans()
{
	compare no "disabled" "$(device a "$(hosts list node2)$(pair meta_attributes target-role Stopped)")"
	compare yes "banned from its target" "$good" "$(location "rsc='good%'" "$(ban_if '#uname' node2)")"
	compare no "banned by a rule" "$good" "$(location "rsc='good%'" "$(ban_if '#uname' node1)")"
	compare no "its group is banned" "<group id='g%'>$good</group>" "$(location "rsc='g%' node='node1' score='-INFINITY'")"
	compare unchecked "a finite score" "$good" "$(location "rsc='good%' node='node1' score='-5'")"
	compare unchecked "a rule on an attribute" "$good" "$(location "rsc='good%'" "$(ban_if rack a)")"
	compare unchecked "a pattern of resources" "$good" "$(location "rsc-pattern='oo' node='node1' score='-INFINITY'")"
	lab_in node1 crm_attribute --name symmetric-cluster --update false
	compare no "opt-in without a score" "$good"
	compare yes "opt-in with a score" "$good" "$(location "rsc='good%' node='node1' score='0'")"
	lab_in node1 crm_attribute --name symmetric-cluster --update true
}

with_levels() { compare "$1" "$2" "$good$bad" '' "$3"; }

levels()
{
	local name="target='node2'" pattern="target-pattern='node.*'" rack="target-attribute='rack' target-value='b'"
	lab_in node1 crm_attribute --node node2 --name rack --update b
	with_levels yes "a second level" "$(level "$name" 1 bad%)$(level "$name" 2 good%)"
	with_levels no "a name hides a pattern" "$(level "$name" 1 bad%)$(level "$pattern" 2 good%)"
	with_levels no "an incomplete level" "$(level "$name" 1 good%,bad%)"
	with_levels no "one index twice" "$(level "$name" 1 good%)$(level "$name" 1 bad%)"
	with_levels yes "a pattern in capitals" "$(level "target-pattern='NODE'" 1 bad%)"
	with_levels no "an attribute" "$(level "$rack" 1 bad%)"
	with_levels unchecked "two selectors" "$(level "$rack" 1 bad%)$(level "$pattern" 2 good%)"
}

scenario()
{
	good=$(device good "$(hosts list node2)")
	bad=$(device bad "$(hosts list node1)")
	scene_both_vote
	lab_power_off node2
	lab_require 40 "node1 is alone and has the vote" scene_alone_with_vote node1
	lab_in node1 crm_resource --wait --timeout 60s
	lists
	bans
	levels
	[[ -z $wrong ]] || lab_blame reported "$wrong"
}

# Other scenarios judge the vote.
scenario_audit() { :; }
