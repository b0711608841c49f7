# SPDX-License-Identifier: GPL-2.0-or-later
#
# qarb: one non-recursive Makefile. Each folder adds what is special about it in a short module.mk:
#
#   CFLAGS.<folder>    more compiler flags for the folder's sources
#   PKGS.<folder>      pkg-config names that the folder's sources and programs need
#   LDFLAGS.<program>  more linker flags for one program or one unit test
#
# A flavour is a folder under $(BUILD): release, debug, asan; with -mutants appended the core's
# deliberate faults are compiled in, and any of them can be selected at run time (base/mutant.h).
# "fuzz", "fuzzcov", "fuzzmsan" and "msan" are made by clang: fuzzers, the same with source coverage
# and under the memory sanitizer, and the simulator under it; "clang" is release made by clang, for the
# simulator; "fast" is for its long runs: release, optimised as one whole.
# A source or folder that does not exist yet is simply not built.

# The one place of the version: programs, manual pages and packages take it from here.
VERSION    := 0.2.0
FLAVOR     ?= release
BUILD      ?= build

prefix     ?= /usr/local
exec_prefix ?= $(prefix)
sbindir    ?= $(exec_prefix)/sbin
libexecdir ?= $(exec_prefix)/libexec
mandir     ?= $(prefix)/share/man
docdir     ?= $(prefix)/share/doc/qarb
pkgdatadir ?= $(prefix)/share/qarb
schemadir  ?= $(pkgdatadir)/schema
optionsdir ?= /etc/default
DESTDIR    ?=

INSTALL    ?= install
PKG_CONFIG ?= pkg-config
AR         ?= ar
CLANG      ?= clang
ifeq ($(origin unitdir),undefined)
unitdir    := $(or $(shell $(PKG_CONFIG) --variable=systemdsystemunitdir systemd 2>/dev/null),/lib/systemd/system)
endif
ifeq ($(origin CC),default)
CC         := gcc
endif

ifeq ($(filter $(FLAVOR),release debug asan),)
$(error FLAVOR=$(FLAVOR): allowed are release, debug and asan)
endif

# Targets that build a lot by themselves use this many jobs unless make was given -j.
JOBS       ?= $(shell nproc)
PARALLEL    = $(if $(filter -j%,$(MAKEFLAGS)),,-j$(JOBS))

.DELETE_ON_ERROR:
.SUFFIXES:
MAKEFLAGS += --no-builtin-rules
SHELL      := /bin/sh

all:

# Libraries, one for each source folder. LINK_ORDER: a library comes before those that it uses.
LIBRARIES  := base model wire core cli client sys config disk daemon tool witness bridge agent crm
LINK_ORDER := tool daemon disk config sys client cli core wire model base
PURE       := base model wire core

include $(wildcard lib/module.mk qarbd/module.mk qarbctl/module.mk witness/module.mk agents/*.mk fence-bridge/module.mk \
	crm-snippets/module.mk packaging/module.mk tests/*/module.mk)

# ---------------------------------------------------------------------------------------------
# What is left out. qarbd needs nothing of Pacemaker, and the witness serves on another machine. So a
# missing header of theirs leaves them out and does not stop the build. PACEMAKER=yes insists on
# Pacemaker's parts, PACEMAKER=no leaves them out in any case; `make witness` insists on the witness.

missing-pkgs = $(shell $(PKG_CONFIG) --exists $(1) 2>/dev/null || \
	for p in $(1); do $(PKG_CONFIG) --exists $$p 2>/dev/null || echo $$p; done)
ifeq ($(PACEMAKER),)
NO_PACEMAKER := $(call missing-pkgs,$(filter pacemaker%,$(PKGS.fence-bridge)))
PACEMAKER    := $(if $(NO_PACEMAKER),no,yes)
endif
ifeq ($(filter $(PACEMAKER),yes no),)
$(error PACEMAKER=$(PACEMAKER): allowed are yes and no)
endif
NO_NBDKIT    := $(call missing-pkgs,nbdkit)
PACEMAKER_PARTS := qarb-fence-bridge fence_qarb qarb-crm
# Programs, units and manual pages of what is left out, as patterns for filter-out.
LEFT_OUT     := $(if $(filter no,$(PACEMAKER)),$(foreach p,$(PACEMAKER_PARTS),%/$(p) %/$(p).8 $(p).service))
say-left-out = $(if $(NO_PACEMAKER)$(NO_NBDKIT),@echo 'qarb: left out because headers are missing:' \
	$(if $(NO_PACEMAKER),'$(PACEMAKER_PARTS) (headers: $(strip $(NO_PACEMAKER)))') \
	$(if $(NO_NBDKIT),'qarb-witness (headers: nbdkit)'))

# ---------------------------------------------------------------------------------------------
# Flags

WARNINGS := -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wstrict-prototypes \
	-Wmissing-prototypes -Wcast-qual -Wwrite-strings -Wundef -Wformat=2 -Wvla \
	-Wimplicit-fallthrough -Wnull-dereference

ifeq ($(CI),true)
WERROR ?= 1
endif
WERROR_FLAG := $(if $(filter 1,$(WERROR)),-Werror)

BASE_CFLAGS := -std=gnu11 -g -fno-strict-aliasing -fstack-protector-strong -pthread
# The commit is generated into $(BUILD)/include/qarb-commit.h (QARB_COMMIT): a flag would rebuild all.
BASE_CPPFLAGS := -D_GNU_SOURCE -DQARB_VERSION='"$(VERSION)"' -I. -Ilib -I$(BUILD)/include
BASE_LDFLAGS := -Wl,--as-needed -Wl,-z,relro,-z,now -pthread

SAN := -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer

CC.release := $(CC)
CC.debug   := $(CC)
CC.asan    := $(CC)
CC.fuzz    := $(CLANG)
CC.fuzzcov := $(CLANG)
CC.fuzzmsan := $(CLANG)
CC.msan    := $(CLANG)
CC.clang   := $(CLANG)
CC.fast    := $(CC)
CC.fast8   := $(CC)
CC.witness := $(CC)
CC.lint-gcc := $(CC)
CC.lint-clang := $(CLANG)
OPT.release := -O2
OPT.debug   := -O0
OPT.clang   := -O2
OPT.fast    := -O3 -march=native -flto=auto
OPT.fast8   := $(OPT.fast) -DQARB_NODES_MAX=8
# What nbdkit loads.
OPT.witness := -O2 -fPIC -fvisibility=hidden
OPT.asan    := -O1 $(SAN)
OPT.fuzz    := -O1 $(SAN) -fsanitize=fuzzer-no-link
OPT.fuzzcov := -O1 -fsanitize=fuzzer-no-link -fprofile-instr-generate -fcoverage-mapping
OPT.fuzzmsan := -O1 -fsanitize=memory -fsanitize=fuzzer-no-link -fno-omit-frame-pointer
OPT.msan    := -O1 -fsanitize=memory -fsanitize-memory-track-origins -fno-omit-frame-pointer
OPT.lint-gcc := -O2 -Werror
OPT.lint-clang := -O2 -Werror
ANALYZER    := -fanalyzer
ANALYZED    := $(addprefix lib/,core wire)
LD.asan     := $(SAN)
LD.fuzz     := $(SAN) -fsanitize=fuzzer
LD.fuzzcov  := -fsanitize=fuzzer -fprofile-instr-generate
LD.fuzzmsan := -fsanitize=memory,fuzzer
LD.msan     := -fsanitize=memory
# An archive of what the linker is to optimise needs the compiler's own archiver.
AR.fast     := gcc-ar
AR.fast8    := gcc-ar
# The pure libraries call nothing foreign, so fortified wrappers have no place in their objects. A builder's
# own level stands as it is: to define the macro twice is a warning.
FORTIFY.release := $(if $(findstring _FORTIFY_SOURCE,$(CPPFLAGS) $(CFLAGS)),,-U_FORTIFY_SOURCE -D_FORTIFY_SOURCE=2)
FORTIFY.witness := $(FORTIFY.release)

# flavour-of VARIANT: release-mutants -> release
flavour-of = $(patsubst %-mutants,%,$(1))
mutant-flag = $(if $(filter %-mutants,$(1)),-DMUTANT_ENABLE)
# What is installed does not check the core's invariants.
invariants-flag = $(if $(filter release witness,$(1)),,-DQARB_INVARIANTS)

# Third-party include paths are system ones: their headers do not pass our warnings. pkg-config is
# asked once per set of packages and only when something is compiled, so that `make deps` and
# `make help` work before it is installed.
pkg-memo = $(if $(filter undefined,$(origin memo.$(1).$(subst $() ,+,$(2)))),$(eval \
	memo.$(1).$(subst $() ,+,$(2)) := $(shell $(PKG_CONFIG) $(1) $(2) 2>/dev/null)))$(memo.$(1).$(subst \
	$() ,+,$(2)))
pkg-cflags = $(if $(strip $(1)),$(patsubst -I%,-isystem %,$(call pkg-memo,--cflags,$(strip $(1)))))
pkg-libs = $(if $(strip $(1)),$(call pkg-memo,--libs,$(strip $(1))))

folder-of = $(if $(filter lib/core/%,$(1)),lib/core,$(patsubst %/,%,$(dir $(1))))

# compile-flags VARIANT,SOURCE
compile-flags = $(BASE_CFLAGS) $(OPT.$(call flavour-of,$(1))) $(WARNINGS) $(WERROR_FLAG) \
	$(CFLAGS.$(call folder-of,$(2))) $(call mutant-flag,$(1)) $(call invariants-flag,$(1)) \
	$(if $(filter lint-gcc,$(1)),$(if $(filter $(ANALYZED),$(call folder-of,$(2))),$(ANALYZER))) \
	$(if $(filter $(PURE:%=lib/%),$(call folder-of,$(2))),,$(FORTIFY.$(call flavour-of,$(1)))) \
	$(BASE_CPPFLAGS) $(CPPFLAGS) $(CFLAGS) $(call pkg-cflags,$(PKGS.$(call folder-of,$(2))))

# V=1 shows each command as it is run, which is what readers of a package's build log look for.
SHOW = $(if $(filter-out 0,$(V)),,@printf '  %-6s %s\n' '$(1)' '$(2)';)

# ---------------------------------------------------------------------------------------------
# What there is to build

library-src = $(filter-out $(MAIN.$(1)) $(NOT.$(1)),$(foreach f,$(or $(FOLDERS.$(1)),lib/$(1)),$(wildcard $(f)/*.c $(f)/*/*.c)))
FOLDERS.daemon := qarbd
FOLDERS.tool := qarbctl
FOLDERS.witness := witness
FOLDERS.bridge := fence-bridge
FOLDERS.agent := fence-bridge/agent
NOT.bridge := $(wildcard fence-bridge/agent/*.c)
FOLDERS.crm := crm-snippets
# The file with main() stays out of the library of its folder.
MAIN.daemon := $(wildcard qarbd/main.c)
MAIN.witness := $(wildcard witness/main.c)
MAIN.tool  := qarbctl/main.c

ALL_PKGS := $(sort $(PKGS.qarbd) $(PKGS.qarbctl))
TEST_PKGS := $(ALL_PKGS) libxml-2.0 cmocka

UNIT_SRCS := $(wildcard tests/unit/test_*.c)
UNIT_HELPERS := $(filter-out $(UNIT_SRCS),$(wildcard tests/unit/*.c))
FUZZ_SRCS := $(wildcard tests/fuzz/fuzz_*.c)
FUZZ_HELPERS := $(filter-out $(FUZZ_SRCS),$(wildcard tests/fuzz/*.c))
SIM_SRCS  := $(wildcard tests/sim/*/*.c)
# The witness decides in the simulator by its own code.
SIM_JUDGE := witness/judge.c
BENCH_SRCS := $(wildcard tests/bench/*.c)
# Lab helpers: one program a file; shim_*.c are libraries for LD_PRELOAD, PARTS.PROGRAM are linked
# into that program.
LAB_SRCS  := $(filter-out $(PARTS.labaudit),$(wildcard tests/cts/*.c tests/cts/lab/*.c))
LAB_SHIMS := $(foreach s,$(LAB_SRCS),$(if $(filter shim_%,$(notdir $(s))),$(s)))
LAB_PROGS := $(filter-out $(LAB_SHIMS),$(LAB_SRCS))

MAIN.bridge := $(wildcard fence-bridge/main.c)
MAIN.agent := $(wildcard fence-bridge/agent/main.c)
MAIN.crm   := $(wildcard crm-snippets/main.c)

# ---------------------------------------------------------------------------------------------
# Rules, once per variant. Everything is written beside its name and moved there, so that two
# makes in one tree never see each other's half-written files.

define variant_rules
$(BUILD)/$(1)/obj/%.o: %.c $(BUILD)/$(1)/flags | $(or $(PRESENT.$(1)),pkgs-present) $(BUILD)/include/qarb-commit.h
	$$(call SHOW,CC,$$@)mkdir -p $$(@D) && \
	$$(CC.$(call flavour-of,$(1))) $$(call compile-flags,$(1),$$<) $(2) -MD -MP -MF $$(@:.o=.d) -MT $$@ \
		-c -o $$@.$$$$$$$$ $$< && mv -f $$@.$$$$$$$$ $$@ || { rm -f $$@.$$$$$$$$; exit 1; }

$(BUILD)/$(1)/flags: FORCE
	@mkdir -p $$(@D); \
	text='$$(subst ','\'',$$(CC.$(call flavour-of,$(1))) $$(filter-out -Werror,$$(call compile-flags,$(1),-)))'; \
	printf '%s\n' "$$$$text" | cmp -s - $$@ || printf '%s\n' "$$$$text" >$$@

$(foreach r,$(LIBRARIES),$(call library_rules,$(1),$(r)))
endef

# library_rules VARIANT,LIBRARY
define library_rules

$(BUILD)/$(1)/lib$(2).a: $(patsubst %.c,$(BUILD)/$(1)/obj/%.o,$(call library-src,$(2))) $(BUILD)/$(1)/lib$(2).list
	$$(call SHOW,AR,$$@)rm -f $$@.$$$$$$$$.a && \
	$$(or $$(AR.$(call flavour-of,$(1))),$$(AR)) rcs $$@.$$$$$$$$.a $$(filter %.o,$$^) && mv -f $$@.$$$$$$$$.a $$@

$(BUILD)/$(1)/lib$(2).list: FORCE
	@mkdir -p $$(@D); printf '%s\n' '$(call library-src,$(2))' | cmp -s - $$@ || \
		printf '%s\n' '$(call library-src,$(2))' >$$@
endef

# A unit test replaces a function by defining __wrap_NAME.
wraps = $$(nm $(1) | sed -n 's/.* T __wrap_/-Wl,--wrap=/p')

# link VARIANT,PROGRAM,OBJECTS,LIBRARIES,PKGS
define link_rule
$(BUILD)/$(1)/$(2): $(3) $(foreach r,$(4),$(BUILD)/$(1)/lib$(r).a) | $(or $(PRESENT.$(1)),pkgs-present)
	$$(call SHOW,LD,$$@)mkdir -p $$(@D) && \
	$$(CC.$(call flavour-of,$(1))) $$(OPT.$(call flavour-of,$(1))) $$(BASE_LDFLAGS) $$(LDFLAGS) \
		-o $$@.$$$$$$$$ $(3) -Wl,--start-group $(foreach r,$(4),$(BUILD)/$(1)/lib$(r).a) \
		-Wl,--end-group $(if $(filter unit/%,$(2)),$$(call wraps,$$<)) $$(LDFLAGS.$(notdir $(2))) $$(LD.$(call flavour-of,$(1))) \
		$$(call pkg-libs,$(5)) && mv -f $$@.$$$$$$$$ $$@
endef

objs = $(patsubst %.c,$(BUILD)/$(1)/obj/%.o,$(2))
DAEMON_ROOMS := $(filter-out tool,$(LINK_ORDER))

define program_rules
$(if $(MAIN.daemon),$(call link_rule,$(1),qarbd,$(call objs,$(1),$(MAIN.daemon)),$(DAEMON_ROOMS),$(ALL_PKGS)))

$(if $(MAIN.tool),$(call link_rule,$(1),qarbctl,$(call objs,$(1),$(MAIN.tool)),tool $(filter-out daemon,$(DAEMON_ROOMS)),$(ALL_PKGS)))

$(if $(MAIN.bridge),$(call link_rule,$(1),qarb-fence-bridge,$(call objs,$(1),$(MAIN.bridge)),bridge client wire model base,$(PKGS.fence-bridge)))

$(if $(MAIN.agent),$(call link_rule,$(1),fence_qarb,$(call objs,$(1),$(MAIN.agent)),agent client wire model base,$(PKGS.fence-bridge/agent)))

$(if $(MAIN.crm),$(call link_rule,$(1),qarb-crm,$(call objs,$(1),$(MAIN.crm)),crm bridge config sys cli wire model base,$(PKGS.crm-snippets)))

$(if $(SIM_SRCS),$(call link_rule,$(1),sim,$(call objs,$(1),$(SIM_SRCS) $(SIM_JUDGE)),core wire model base,))
endef

# A test of the pure libraries does not wait for the others to compile; it gets what its includes name.
tests-including = $(if $(UNIT_SRCS),$(shell grep -lE '^\#include "$(1)/' $(UNIT_SRCS)))
WORLDLY_TESTS := $(call tests-including,(qarbd|qarbctl|client|cli|sys|config|disk)(/[a-z]+)?)
AGENT_TESTS := $(call tests-including,fence-bridge/agent)
BRIDGE_TESTS := $(filter-out $(AGENT_TESTS),$(call tests-including,fence-bridge))
CRM_TESTS := $(call tests-including,crm-snippets)
# These start a witness, which is built besides them.
WITNESS_TESTS := $(if $(UNIT_SRCS),$(shell grep -lF '"fixture_witness.h"' $(UNIT_SRCS)))
unit-libraries = $(if $(filter $(BRIDGE_TESTS),$(1)),bridge client) $(if $(filter $(AGENT_TESTS),$(1)),agent client) \
	$(if $(filter $(CRM_TESTS),$(1)),crm bridge) \
	$(if $(filter $(WORLDLY_TESTS) $(CRM_TESTS),$(1)),tool daemon disk config sys client cli) $(filter $(PURE),$(LINK_ORDER))
unit-pkgs = $(TEST_PKGS) $(if $(filter $(BRIDGE_TESTS),$(1)),$(PKGS.fence-bridge)) \
	$(if $(filter $(CRM_TESTS),$(1)),$(PKGS.crm-snippets))

define unit_rules
$(foreach t,$(UNIT_SRCS),
$(call link_rule,$(1),unit/$(basename $(notdir $(t))),$(call objs,$(1),$(t) $(UNIT_HELPERS)),$(call unit-libraries,$(t)),$(call unit-pkgs,$(t))))
endef

# The witness has a machine of its own, where the libraries of the nodes are not.
PRESENT.witness := witness-pkgs-present
LDFLAGS.nbdkit-qarb-plugin.so := -shared -Wl,--exclude-libs,ALL
WITNESS := $(BUILD)/witness/qarb-witness $(BUILD)/witness/nbdkit-qarb-plugin.so
define witness_rules
$(call variant_rules,witness)
$(call link_rule,witness,qarb-witness,$(call objs,witness,$(MAIN.witness)),witness cli sys wire model base,)
$(call link_rule,witness,nbdkit-qarb-plugin.so,$(call objs,witness,witness/plugin.c),witness sys wire model base,)
endef
$(eval $(witness_rules))

VARIANTS := release debug asan release-mutants debug-mutants asan-mutants
LINTED := lint-gcc lint-clang lint-gcc-mutants lint-clang-mutants
$(foreach v,$(VARIANTS) msan-mutants clang-mutants fast fast8 fuzz fuzzcov fuzzmsan $(LINTED),$(eval $(call variant_rules,$(v))))
$(foreach v,$(VARIANTS) msan-mutants clang-mutants fast fast8,$(eval $(call program_rules,$(v))))
$(foreach v,$(VARIANTS),$(eval $(call unit_rules,$(v))))
# FUZZ_EXTRA.<program>: source files that it needs in addition to the libraries.
$(foreach v,fuzz fuzzcov fuzzmsan,$(foreach f,$(FUZZ_SRCS),$(eval $(call link_rule,$(v),$(basename $(notdir $(f))),$(call \
	objs,$(v),$(f) $(FUZZ_HELPERS) $(FUZZ_EXTRA.$(basename $(notdir $(f))))),config sys core wire model base,))))
$(foreach v,release debug,$(foreach b,$(BENCH_SRCS),$(eval $(call link_rule,$(v),bench/$(basename \
	$(notdir $(b))),$(call objs,$(v),$(b)),$(LINK_ORDER),$(TEST_PKGS)))))
$(foreach v,release debug,$(foreach p,$(LAB_PROGS),$(eval $(call link_rule,$(v),cts/$(basename \
	$(notdir $(p))),$(call objs,$(v),$(p) $(PARTS.$(basename $(notdir $(p))))),$(DAEMON_ROOMS),$(ALL_PKGS) \
	$(PKGS.tests/cts)))))

define shim_rule
$(BUILD)/release/cts/$(basename $(notdir $(1))).so: $(1) | pkgs-present
	$$(call SHOW,SHIM,$$@)mkdir -p $$(@D) && $$(CC) -std=gnu11 -O2 -g $$(WARNINGS) $$(WERROR_FLAG) \
		-fPIC -shared $$(BASE_CPPFLAGS) -o $$@.$$$$$$$$ $(1) -ldl && mv -f $$@.$$$$$$$$ $$@
endef
$(foreach s,$(LAB_SHIMS),$(eval $(call shim_rule,$(s))))

$(BUILD)/include/qarb-commit.h: FORCE
	@mkdir -p $(@D); c=$$(packaging/commit); \
	text="#define QARB_COMMIT \"$$c\""; \
	printf '%s\n' "$$text" | cmp -s - $@ || printf '%s\n' "$$text" >$@

# Every source is compiled by both compilers with warnings as errors (core and wire also under gcc's
# analyzer), and looked at by clang-tidy when it or a header of its changed.
LINT_SRCS := $(wildcard lib/*/*.c lib/*/*/*.c qarbd/*.c qarbd/*/*.c qarbctl/*.c qarbctl/*/*.c witness/*.c fence-bridge/*.c fence-bridge/*/*.c crm-snippets/*.c crm-snippets/*/*.c tests/unit/*.c tests/bench/*.c) $(LAB_SRCS) \
	$(PARTS.labaudit)
lint-objects := $(foreach v,lint-gcc lint-clang,$(call objs,$(v),$(LINT_SRCS)) $(call \
	objs,$(v)-mutants,$(SIM_SRCS))) $(call objs,lint-clang,$(FUZZ_SRCS) $(FUZZ_HELPERS))
define tidy_rule
$(BUILD)/tidy/$(2).ok: $(BUILD)/$(1)/obj/$(2:.c=.o) .clang-tidy tests/.clang-tidy
	$$(call SHOW,TIDY,$(2))mkdir -p $$(@D) && clang-tidy --quiet $(2) -- $$(filter-out -f%,$$(call \
		compile-flags,$(1),$(2))) >$$@.$$$$$$$$ 2>&1 && mv -f $$@.$$$$$$$$ $$@ || \
		{ cat $$@.$$$$$$$$; rm -f $$@.$$$$$$$$; exit 1; }
endef
$(foreach s,$(LINT_SRCS) $(FUZZ_SRCS) $(FUZZ_HELPERS),$(eval $(call tidy_rule,lint-clang,$(s))))
$(foreach s,$(SIM_SRCS),$(eval $(call tidy_rule,lint-clang-mutants,$(s))))
lint-tidied := $(patsubst %,$(BUILD)/tidy/%.ok,$(LINT_SRCS) $(SIM_SRCS) $(FUZZ_SRCS) $(FUZZ_HELPERS))
.PHONY: lint-objects lint-tidied lint-counts
lint-objects: $(lint-objects)
lint-tidied: $(lint-tidied)
# For tests/lint/run: how many there should be.
lint-counts:
	@echo $(words $(lint-objects)) $(words $(lint-tidied))

# The programs need fewer libraries than their tests do: who only installs them has fewer.
PROGRAM_PKGS := $(sort $(ALL_PKGS) $(if $(filter yes,$(PACEMAKER)),$(PKGS.fence-bridge) \
	$(PKGS.fence-bridge/agent) $(PKGS.crm-snippets)))
look-for = command -v $(PKG_CONFIG) >/dev/null && $(PKG_CONFIG) --exists $(1) || { \
	echo "qarb: libraries are missing, run make deps first:" $$(for p in $(1); do \
	$(PKG_CONFIG) --exists $$p 2>/dev/null || echo $$p; done) >&2; exit 1; }
.PHONY: FORCE pkgs-present unit-pkgs-present test-pkgs-present witness-pkgs-present
FORCE:
pkgs-present:
	@$(call look-for,$(PROGRAM_PKGS))
witness-pkgs-present:
	@$(call look-for,nbdkit)
unit-pkgs-present:
	@$(call look-for,$(TEST_PKGS))
test-pkgs-present:
	@$(call look-for,$(sort $(TEST_PKGS) $(PKGS.tests/cts) $(PKGS.tests/bench)))
$(foreach v,$(VARIANTS) $(LINTED),$(call objs,$(v),$(UNIT_SRCS) $(UNIT_HELPERS))): | unit-pkgs-present
$(foreach v,$(VARIANTS) $(LINTED),$(call objs,$(v),$(BENCH_SRCS) $(LAB_SRCS))): | test-pkgs-present

-include $(wildcard $(BUILD)/*/obj/*/*.d $(BUILD)/*/obj/*/*/*.d $(BUILD)/*/obj/*/*/*/*.d)

# ---------------------------------------------------------------------------------------------
# Targets

all-programs = $(if $(MAIN.daemon),$(BUILD)/$(1)/qarbd) $(if $(MAIN.tool),$(BUILD)/$(1)/qarbctl) \
	$(if $(MAIN.bridge),$(BUILD)/$(1)/qarb-fence-bridge) $(if $(MAIN.agent),$(BUILD)/$(1)/fence_qarb) \
	$(if $(MAIN.crm),$(BUILD)/$(1)/qarb-crm)
programs = $(filter-out $(LEFT_OUT),$(call all-programs,$(1)))
TESTS_LEFT_OUT := $(if $(filter no,$(PACEMAKER)),$(BRIDGE_TESTS) $(AGENT_TESTS) $(CRM_TESTS)) \
	$(if $(NO_NBDKIT),$(WITNESS_TESTS))
unit-tests = $(patsubst tests/unit/%.c,$(BUILD)/$(1)/unit/%,$(filter-out $(TESTS_LEFT_OUT),$(UNIT_SRCS)))
sim-of = $(if $(SIM_SRCS),$(BUILD)/$(1)/sim)
fuzzers := $(patsubst tests/fuzz/%.c,$(BUILD)/fuzz/%,$(FUZZ_SRCS))
lab-helpers := $(foreach p,$(LAB_PROGS),$(BUILD)/release/cts/$(basename $(notdir $(p)))) \
	$(foreach s,$(LAB_SHIMS),$(BUILD)/release/cts/$(basename $(notdir $(s))).so)
libs = $(foreach r,$(LIBRARIES),$(BUILD)/$(1)/lib$(r).a)

.PHONY: all test witness install-witness uninstall-witness install-dropins install-templates install-qdevice \
	unit-build sim-build fuzz-build fuzz fuzz-report lab-build lint-build deps check check-build \
	check-unit check-sim check-vqsim check-fuzz check-lint check-cts check-cts-short check-pairs check-deps check-long \
	check-msan check-headers demo demo-witness \
	check-crm check-templates check-model check-systemd check-pcs check-sim-long sim-long-build \
	bench-failover bench-outage bench-cost bench-scale bench-sim install uninstall clean help

all: $(filter-out %/libwitness.a $(if $(filter no,$(PACEMAKER)),%/libbridge.a %/libagent.a %/libcrm.a),$(call \
	libs,$(FLAVOR))) $(call programs,$(FLAVOR)) $(if $(NO_NBDKIT),,$(WITNESS))
	$(say-left-out)
witness: $(WITNESS)

unit-build: witness $(call unit-tests,release) $(call unit-tests,asan)
sim-build: $(call sim-of,$(FLAVOR)-mutants)
sim-long-build: $(call sim-of,fast) $(call sim-of,fast8)
fuzz-build: $(fuzzers)
# Scenarios run the release build, and the build with deliberate faults for those that must fail.
lab-build: witness $(call programs,release) $(call programs,release-mutants) $(lab-helpers)
lint-build: witness $(call libs,release) $(call programs,release)
check-build: all unit-build sim-build fuzz-build lab-build lint-build

deps:
	@tests/deps/deps.sh

# Stages; each ends with "N passed, M failed, K skipped", which tests/run-check adds up.
export BUILD CI FLAVOR JOBS
check:
	@tests/deps/host-free
	@tests/deps/deps.sh
	@MAKE='$(MAKE)' tests/run-check lint $(if $(PACEMAKER_HEADERS),headers) deps unit/sim crm/fuzz vqsim cts-short

# For who builds packages: nothing is installed or started. No root is needed, and of networks only loopback.
test: $(if $(NO_NBDKIT),,$(WITNESS)) $(call unit-tests,release)
	@tests/run-unit $(call unit-tests,release)
check-unit: unit-build
	@tests/run-unit $(call unit-tests,release) $(call unit-tests,asan)
check-sim: sim-build
	@tests/sim/check --jobs $(JOBS) $(or $(call sim-of,$(FLAVOR)-mutants),none)
# votequorum's own engine counts what the deciding code casts.
check-vqsim: $(if $(MAIN.tool),$(BUILD)/release/qarbctl)
	@tests/vqsim/run $<
# Millions of schedules, in parts: tests/sim/long says what can be set and how to go on.
check-sim-long: sim-long-build
	@tests/sim/long $(or $(call sim-of,fast),none) $(or $(call sim-of,fast8),none)
check-fuzz: fuzz-build
	@tests/run-fuzz $(fuzzers)
# Longer, and what was covered of each decoder's source.
fuzz: FUZZ_SECONDS ?= 600
fuzz fuzz-report: fuzz-build $(fuzzers:$(BUILD)/fuzz/%=$(BUILD)/fuzzcov/%)
	@FUZZ_SECONDS=$(FUZZ_SECONDS) tests/run-fuzz --report '$(BUILD)/fuzzcov' $(fuzzers)
check-lint: lint-build
	@MAKE='$(MAKE)' tests/lint/run '$(BUILD)' $(call programs,release)
# Against other versions of Pacemaker than the installed one.
check-headers: $(BUILD)/include/qarb-commit.h
	@tests/lint/headers $(PACEMAKER_HEADERS) -- $(CC) -fsyntax-only -Werror $(call compile-flags,release,-) \
		$(call pkg-cflags,$(filter-out pacemaker%,$(PKGS.fence-bridge))) \
		$(filter fence-bridge/% crm-snippets/%,$(LINT_SRCS))
check-deps:
	@tests/deps/test-deps
# What qarb-crm says and makes; the templates take crm and pcs minutes, so they are in check-long.
check-crm: $(if $(MAIN.crm),$(BUILD)/asan/qarb-crm)
	@tests/golden/crm/all $<
check-templates: $(if $(MAIN.crm),$(BUILD)/release/qarb-crm)
	@tests/golden/crm/templates $<
check-cts-short: lab-build
	@tests/deps/host-free
	@tests/cts/run --check
check-cts: lab-build
	@tests/deps/host-free
	@tests/cts/run
# Each scenario once more without each rule that it is paired with: an audit must fail.
check-pairs: lab-build
	@tests/deps/host-free
	@tests/cts/run --without each
# Machines with systemd, the installed units and pcsd; it is in check-long.
check-systemd:
	@tests/deps/host-free
	@tests/deps/deps.sh
	@tests/systemd/run --jobs 2
check-pcs: check-systemd
# The models of the protocol (spin): some minutes, so it is in check-long.
check-model:
	@tests/model/run
# The core in the simulator, then the decoders: what they judge and write was written before.
fuzzers-msan := $(fuzzers:$(BUILD)/fuzz/%=$(BUILD)/fuzzmsan/%)
# A seed is the same schedule in both compilers' builds.
sims-msan := $(foreach v,msan-mutants clang-mutants release-mutants,$(or $(call sim-of,$(v)),none))
check-msan: $(filter-out none,$(sims-msan)) $(fuzzers-msan)
	@tests/sim/same $(word 1,$(sims-msan)) $(word 3,$(sims-msan)) --runs 300 --jobs $(JOBS) && \
		tests/sim/same $(word 2,$(sims-msan)) $(word 3,$(sims-msan)) --runs 5000 --jobs $(JOBS) && \
		tests/sim/same $(word 2,$(sims-msan)) $(word 3,$(sims-msan)) --runs 1000 --jobs $(JOBS) --stores any && \
		FUZZ_SECONDS=$${FUZZ_SECONDS:-10} tests/run-fuzz $(fuzzers-msan)
check-long:
	@tests/deps/host-free
	@MAKE='$(MAKE)' tests/run-check lint $(if $(PACEMAKER_HEADERS),headers) deps unit crm templates model sim sim-long \
		vqsim msan fuzz systemd cts cts cts pairs

demo:
	@tests/deps/host-free
	@tests/deps/deps.sh
	@$(MAKE) --no-print-directory $(PARALLEL) lab-build
	@tests/cts/demo
demo-witness:
	@tests/deps/host-free
	@tests/deps/deps.sh
	@$(MAKE) --no-print-directory $(PARALLEL) lab-build
	@tests/cts/demo --witness

bench-failover:
	@tests/deps/host-free
	@$(MAKE) --no-print-directory $(PARALLEL) lab-build
	@tests/bench/failover
bench-outage:
	@tests/deps/host-free
	@$(MAKE) --no-print-directory $(PARALLEL) lab-build
	@tests/bench/outage
bench-cost:
	@tests/deps/host-free
	@$(MAKE) --no-print-directory $(PARALLEL) lab-build
	@tests/bench/cost
bench-scale:
	@tests/deps/host-free
	@$(MAKE) --no-print-directory $(PARALLEL) lab-build $(BUILD)/release/bench/standin
	@tests/bench/scale
bench-sim: $(call sim-of,fast)
	@for n in 1 3 5; do $< --bench --stores $$n | sed -n "s/^[0-9]* schedules/$$n stores: &/p"; done

MANUALS := $(wildcard doc/*.5 doc/*.7 doc/*.8)
UNITS := $(notdir $(wildcard systemd/*.service))
# In qarbd.service.d: what another unit adds to qarbd's.
DROPINS := $(notdir $(wildcard systemd/qarbd.service.d/*.conf))
# Not for systemd to find: an administrator copies them where they are needed.
STANDINS := $(notdir $(wildcard systemd/standin/*.service))
TEMPLATES := $(wildcard crm-snippets/templates/*)
# The schemas of qarbctl's JSON and XML are printed by a program that runs qarbctl's own output code.
SCHEMAS := $(addprefix $(BUILD)/schema/,common.rng \
	$(foreach c,status why timing timeline heuristics,qarbctl-$(c).rng qarbctl-$(c).schema.json))
$(eval $(call link_rule,release,generate-schema,$(call objs,release,doc/schema/generate.c),tool $(filter-out daemon,$(DAEMON_ROOMS)),$(ALL_PKGS)))
$(BUILD)/schema/qarbctl-%: $(BUILD)/release/generate-schema
	$(call SHOW,GEN,$@)mkdir -p $(@D) && $< $(@F) >$@.$$$$ && mv -f $@.$$$$ $@
$(BUILD)/schema/common.rng: doc/schema/common.rng
	$(call SHOW,GEN,$@)mkdir -p $(@D) && cp $< $@
.PHONY: schemas
schemas install unit-build test lab-build: $(SCHEMAS)
export QARB_SCHEMAS := $(abspath $(BUILD))/schema
include completion/module.mk monitoring/module.mk
# The places are written into units and agents by sed, and into commands of the shell and of systemd:
# what one of them would read otherwise is refused before anything is installed.
odd-place = $(shell LC_ALL=C; case '$(subst ','\'',$(1))' in (*[!A-Za-z0-9/._+:=-]* | [!/]*) echo odd ;; esac)
ifneq ($(filter install% uninstall%,$(MAKECMDGOALS)),)
$(foreach v,sbindir unitdir optionsdir docdir pkgdatadir schemadir mandir ocfdir plugindir completionsdir,$(if $(call odd-place,$($(v))),$(error \
	$(v)=$($(v)): allowed are paths that begin with /, of letters, digits and . _ + : = -)))
# rpm's folder has the package's version in its name, and that may have a ~.
$(if $(call odd-place,/$(subst ~,,$(DESTDIR))),$(error DESTDIR=$(DESTDIR): allowed are letters, digits and / . _ + : = - ~))
endif
places = s,@sbindir@,$(sbindir),g;s,@docdir@,$(docdir),g;s,@optionsdir@,$(optionsdir),g;s,@pkgdatadir@,$(pkgdatadir),g
# install-units FOLDER,NAMES,TO,MODE
install-units = $(foreach u,$(2),sed '$(places)' $(1)/$(u) \
	>$(DESTDIR)$(3)/.new-$(u) && chmod $(or $(4),644) $(DESTDIR)$(3)/.new-$(u) && \
	mv -f $(DESTDIR)$(3)/.new-$(u) $(DESTDIR)$(3)/$(u) &&) :
manual-section = $(mandir)/man$(patsubst .%,%,$(suffix $(1)))
with-pacemaker := $(filter yes,$(PACEMAKER))
install: $(call programs,release) $(if $(with-pacemaker),install-agents install-dropins install-templates)
	$(INSTALL) -d $(DESTDIR)$(sbindir) $(DESTDIR)$(unitdir) $(DESTDIR)$(docdir)
	$(foreach p,$(call programs,release),$(INSTALL) -m 755 $(p) $(DESTDIR)$(sbindir)/ &&) :
	$(call install-units,systemd,$(filter-out $(LEFT_OUT),$(UNITS)),$(unitdir))
	$(INSTALL) -m 644 README.md LICENSE $(wildcard doc/*.md) $(DESTDIR)$(docdir)/
	cd $(DESTDIR)$(docdir) && sed -i 's,](doc/,](,g;s,](\.\./README,](README,g' README.md $(notdir $(wildcard doc/*.md))
	$(INSTALL) -d $(DESTDIR)$(pkgdatadir) $(DESTDIR)$(schemadir)
	$(call install-units,systemd/standin,$(STANDINS),$(pkgdatadir))
	$(call install-units,systemd/standin,qdevice-stop,$(pkgdatadir),755)
	$(INSTALL) -m 644 $(SCHEMAS) $(DESTDIR)$(schemadir)/
	$(foreach m,$(filter-out $(LEFT_OUT),$(MANUALS)),$(INSTALL) -d $(DESTDIR)$(call manual-section,$(m)) && \
		$(INSTALL) -m 644 $(m) $(DESTDIR)$(call manual-section,$(m))/ &&) :
	$(say-left-out)

install-dropins:
	$(INSTALL) -d $(DESTDIR)$(unitdir)/qarbd.service.d
	$(call install-units,systemd/qarbd.service.d,$(DROPINS),$(unitdir)/qarbd.service.d)
install-templates:
	$(INSTALL) -d $(DESTDIR)$(docdir)/templates
	$(INSTALL) -m 644 $(TEMPLATES) $(DESTDIR)$(docdir)/templates/

# On the third machine: neither corosync nor Pacemaker is there.
witnesslibdir := $(patsubst %/,%,$(dir $(sbindir)))/lib/qarb
install-witness: $(WITNESS)
	$(INSTALL) -d $(DESTDIR)$(sbindir) $(DESTDIR)$(witnesslibdir) $(DESTDIR)$(unitdir) $(DESTDIR)$(mandir)/man8
	$(INSTALL) -m 755 $(BUILD)/witness/qarb-witness $(DESTDIR)$(sbindir)/
	$(INSTALL) -m 644 $(BUILD)/witness/nbdkit-qarb-plugin.so $(DESTDIR)$(witnesslibdir)/
	$(call install-units,systemd/witness,qarb-witness.service,$(unitdir))
	$(INSTALL) -m 644 doc/qarb-witness.8 $(DESTDIR)$(mandir)/man8/

# In the place of corosync-qdevice, for packages: pcs then finds what it starts and what it asks.
install-qdevice:
	$(INSTALL) -d $(DESTDIR)$(sbindir) $(DESTDIR)$(unitdir)/corosync-qdevice.service.d $(DESTDIR)$(mandir)/man8
	$(call install-units,systemd/standin,$(STANDINS),$(unitdir))
	$(call install-units,systemd/standin/corosync-qdevice.service.d,qarbd.conf,$(unitdir)/corosync-qdevice.service.d)
	$(call install-units,systemd/standin,corosync-qdevice-tool,$(sbindir),755)
	$(INSTALL) -m 644 systemd/standin/corosync-qdevice-tool.8 $(DESTDIR)$(mandir)/man8/

uninstall-witness:
	rm -f $(DESTDIR)$(sbindir)/qarb-witness $(DESTDIR)$(witnesslibdir)/nbdkit-qarb-plugin.so \
		$(DESTDIR)$(unitdir)/qarb-witness.service $(DESTDIR)$(mandir)/man8/qarb-witness.8

uninstall:
	rm -f $(foreach p,$(notdir $(call all-programs,release)),$(DESTDIR)$(sbindir)/$(p)) \
		$(UNITS:%=$(DESTDIR)$(unitdir)/%) $(DROPINS:%=$(DESTDIR)$(unitdir)/qarbd.service.d/%) \
		$(foreach m,$(MANUALS),$(DESTDIR)$(call manual-section,$(m))/$(notdir $(m)))
	rm -f $(foreach d,README.md LICENSE $(notdir $(wildcard doc/*.md)),$(DESTDIR)$(docdir)/$(d))
	rm -f $(foreach t,$(notdir $(TEMPLATES)),$(DESTDIR)$(docdir)/templates/$(t))
	rm -f $(foreach d,$(notdir $(SCHEMAS)),$(DESTDIR)$(schemadir)/$(d)) $(STANDINS:%=$(DESTDIR)$(pkgdatadir)/%) \
		$(DESTDIR)$(pkgdatadir)/qdevice-stop
	-rmdir $(DESTDIR)$(docdir)/templates $(DESTDIR)$(docdir) $(DESTDIR)$(schemadir) $(DESTDIR)$(pkgdatadir) \
		$(DESTDIR)$(unitdir)/qarbd.service.d

clean:
	rm -rf $(BUILD)

help:
	@echo 'make                  programs of FLAVOR (release | debug | asan) under $(BUILD)/FLAVOR'
	@echo 'make deps             install the Debian packages needed (nothing is started or enabled)'
	@echo 'make demo             two real nodes, one disk: a failover, a return, a split (root)'
	@echo 'make demo-witness     the same with a witness on a third machine in place of the disk'
	@echo 'make check            everything below, shortened'
	@echo '  check-unit check-crm check-sim check-vqsim check-fuzz check-lint check-deps check-cts-short'
	@echo 'make check-cts        every scenario on real clusters; check-long: everything at length'
	@echo '  check-templates check-model check-msan check-systemd check-sim-long: what check-long has besides'
	@echo 'make check-pairs      each scenario once more without each rule it needs: an audit must fail'
	@echo 'make check-headers    compile against each version of Pacemaker in PACEMAKER_HEADERS="FOLDER..."'
	@echo 'make fuzz             every decoder for FUZZ_SECONDS (600), and its coverage; fuzz-report: 20'
	@echo 'make bench-failover   qarb, corosync-qdevice and no quorum device, some hours; bench-sim'
	@echo 'make bench-outage     what a pause of the arbiter does to the last node with its service'
	@echo 'make bench-cost       CPU, memory and I/O of an idle node; bench-scale: 2 to 64 nodes'
	@echo 'make install          prefix=$(prefix) sbindir= mandir= unitdir=$(unitdir) DESTDIR='
	@echo '                      (before uninstall: systemctl disable --now qarbd qarb-fence-bridge)'
	@echo 'make install-witness  the service on a third machine: needs nbdkit, no corosync'
	@echo 'make dist deb rpm     a tarball or packages of what is committed; make test: unit tests for their builders'
	@echo 'make uninstall clean  V=1 shows commands, WERROR=1 makes warnings errors, BUILD= other folder,'
	@echo '                      PACEMAKER=no leaves out what needs Pacemaker'
