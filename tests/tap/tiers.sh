# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
#
# What the result of each tier depends on, for tests/run-release. The table names the files that a tier does NOT read.
# So a new directory is an input of every tier, and a tier without a row runs again after any change.
# The words are pathspecs of git.

# Many tests type the commands of the manual. Only lint and the quick tiers read these pages.
prose='CONTRIBUTING.md NEWS.md SECURITY.md tests/*/README.md doc/README.md doc/codes doc/internals doc/reference/codes.md
	doc/reference/costs.md doc/reference/failover.svg doc/reference/measurements.md'
pages="$prose README.md doc/*.md doc/man"
tools='agents completion crm-snippets debian fence-bridge monitoring qarb-check qarbctl setup systemd'
simulators='tests/sim tests/pairsim tests/beside tests/model'
no_cluster="$simulators tests/fuzz tests/unit tests/vqsim"
clusters='tests/bench tests/bucket tests/cts tests/distros tests/machines tests/systemd'
cts='tests/cts/scenarios tests/cts/scenarios.*'
outcomes=tests/cts/outcomes
systemd=tests/systemd/scenarios
machines=tests/machines
not_simulated="$pages $tools $clusters qarbd tests/fuzz tests/golden tests/lint tests/model"

declare -A UNREAD=(
	[crm]="$prose $no_cluster $clusters"
	[templates]="$prose $no_cluster $clusters"
	[invariants]="$not_simulated tests/unit"
	[pairsim]="$not_simulated"
	[sim]="$not_simulated tests/pairsim tests/unit"
	[sim-witness]="$not_simulated tests/pairsim tests/unit"
	[beside]="$not_simulated tests/unit"
	[fuzz]="$pages $tools $clusters $simulators tests/unit"
	[msan]="$pages $tools $clusters tests/pairsim tests/model tests/unit"
	[model]="$pages $tools $clusters lib qarbd witness tests/fuzz tests/golden tests/lint tests/pairsim tests/sim tests/unit"
	[cts]="$prose $no_cluster $outcomes $systemd $machines"
	[outcomes]="$pages $no_cluster $cts $systemd $machines"
	[systemd]="$prose $no_cluster $cts $outcomes $machines"
	[debian13]="$prose $no_cluster $cts $outcomes $machines"
	[machines]="$prose $no_cluster $cts $outcomes $systemd"
	[cts-lab]="$prose $no_cluster $cts $outcomes $systemd $machines"
	[install]="$prose $simulators $cts $outcomes $systemd $machines"
	[distros]="$prose $simulators $cts $outcomes $systemd $machines"
)

# These slow tiers have one subject, and run again only when one of these files changes. `pairs` tests the scenarios,
# and `killed` the order in which a command changes a cluster.
declare -A SUBJECT=(
	[pairs]="$cts tests/cts/lab tests/cts/run tests/cts/without.conf"
	[killed]="qarbctl/change qarbctl/manage qarbctl/node tests/systemd/lab $systemd/killed-*"
)

# With these variables a tier tests less, or something else. Its row shows them.
declare -A VARIABLES=(
	[cts]=FAMILY
	[pairs]=SAMPLE
	[placement]=SAMPLE
	[failback]=SAMPLE
	[outcomes]='SEEDS TAG'
	[distros]=SYSTEMS
	[fuzz]=FUZZ_SECONDS
	[msan]=FUZZ_SECONDS
	[sim]='SIM_COUNT SIM_FROM SIM_ARBITERS SIM_SMALL SIM_WITNESS'
	[sim-witness]=SIM_FROM
	[beside]=SIM_COUNT
	[headers]=PACEMAKER_HEADERS
	[unit]=QNETD
)

# These variables change the programs that every tier tests.
BUILD_VARIABLES='CC CFLAGS CPPFLAGS LDFLAGS FLAVOR PACEMAKER WERROR QARB_SBINDIR'
