# SPDX-License-Identifier: GPL-2.0-or-later
#
# This file says what qarb consists of. `make help` lists the targets. The rules are in mk/:
#
#   mk/compile.mk   compiler flags, build variants, and how to compile and link
#   mk/tests.mk     test programs, test stages, demo and benchmarks
#   mk/lint.mk      static checks
#   mk/install.mk   what is installed where, and packages
#
# New source files and tests are found by their names and need no entry.

# Programs, manual pages and packages take the version from here.
VERSION := 1.2.0
# `--version` also prints the commit, because many commits have the same version.
COMMIT  := $(shell packaging/commit)

FLAVOR     ?= release
BUILD      ?= build
JOBS       ?= $(shell nproc)
PKG_CONFIG ?= pkg-config
export BUILD CI FLAVOR JOBS

ifeq ($(filter $(FLAVOR),release debug asan),)
$(error FLAVOR=$(FLAVOR): must be one of release, debug, asan)
endif

.DELETE_ON_ERROR:
MAKEFLAGS += --no-builtin-rules --no-print-directory
.PHONY: all witness program-libraries clean help
all:

# Static libraries: one for each directory of lib/, and one for the sources of each program except main.c.
# The pure libraries make no system calls (architecture.md).
SHARED := $(notdir $(wildcard lib/*))
PURE   := $(filter-out arbiter cib cli client config sys,$(SHARED))

DIR.daemon  := qarbd
DIR.tool    := qarbctl
DIR.witness := witness
DIR.bridge  := fence-bridge
DIR.agent   := fence-bridge/agent
DIR.crm     := crm-snippets
DIR.check   := qarb-check
LIBRARIES   := $(SHARED) daemon tool witness bridge agent crm check

# The libraries of each program. The first one has the program's main.c.
LIBS.qarbd             := daemon $(SHARED)
LIBS.qarbctl           := tool $(SHARED)
LIBS.qarb-check        := check cli sys model base
LIBS.qarb-fence-bridge := bridge cib client cli sys wire rules model base
LIBS.fence_qarb        := agent client cli sys wire rules model base
LIBS.qarb-crm          := crm cib client config arbiter cli sys wire rules model base
LIBS.qarb-witness      := witness cli sys wire rules model base

# The pkg-config packages that a directory and its subdirectories need.
PKGS.lib/cib      := libxml-2.0
PKGS.lib/client   := libqb libcmap
PKGS.lib/arbiter  := libnbd gnutls
PKGS.lib/sys      := gnutls
PKGS.qarbd        := libqb libvotequorum libcmap libcpg libcorosync_common libnbd libseccomp libxml-2.0
PKGS.qarbctl      := libqb libvotequorum libcmap libcpg blkid libnbd libxml-2.0
PKGS.witness      := gnutls
PKGS.fence-bridge := pacemaker-fencing pacemaker-cib pacemaker glib-2.0 libxml-2.0 libqb libcpg
PKGS.crm-snippets := pacemaker glib-2.0 libxml-2.0

# libcurl is loaded at run time, so only its headers are needed.
HEADERS.lib/arbiter := libcurl

CFLAGS.lib/core := -Wswitch-enum
CFLAGS.lib/pair := -Wswitch-enum
# libxml2's BAD_CAST casts away const, and clang reports that where the macro is used.
CFLAGS.crm-snippets := -Wno-cast-qual

include mk/compile.mk

# qarbd does not need Pacemaker. If its headers are missing, the parts for it are left out.
# PACEMAKER=yes fails instead.
ifeq ($(PACEMAKER),)
NO_PACEMAKER := $(call missing-pkgs,$(filter pacemaker%,$(PKGS.fence-bridge)))
PACEMAKER    := $(if $(NO_PACEMAKER),no,yes)
endif
ifeq ($(filter $(PACEMAKER),yes no),)
$(error PACEMAKER=$(PACEMAKER): must be yes or no)
endif
WITH_PACEMAKER := $(filter yes,$(PACEMAKER))
report-left-out = $(if $(NO_PACEMAKER),@echo 'qarb: left out because headers are missing:' \
	'$(PACEMAKER_PROGRAMS) (headers: $(NO_PACEMAKER))')

PACEMAKER_PROGRAMS := qarb-fence-bridge fence_qarb qarb-crm
PROGRAMS := qarbd qarbctl qarb-check $(if $(WITH_PACEMAKER),$(PACEMAKER_PROGRAMS))
WITNESS  := $(BUILD)/witness/qarb-witness

$(foreach v,$(FLAVORS),$(foreach p,qarbd qarbctl qarb-check $(PACEMAKER_PROGRAMS),$(call program,$v,$p)))
$(call program,release,qarb-witness)
$(WITNESS): $(BUILD)/release/qarb-witness
	$(call show,CP) cp $< $(tmp) $(finish)

all: program-libraries $(PROGRAMS:%=$(BUILD)/$(FLAVOR)/%) $(WITNESS)
	$(report-left-out)
witness: $(WITNESS)

# Name all missing libraries at once, before anything is compiled.
program-libraries: compiler
	@$(call require-pkgs,$(call pkgs-of-libraries,$(foreach p,$(PROGRAMS),$(LIBS.$p))) $(HEADERS.lib/arbiter))

include mk/install.mk mk/tests.mk mk/lint.mk

clean:
	rm -rf $(BUILD)

define HELP
make                  build the programs in $(BUILD)/$(FLAVOR)
make demo             two real nodes and a shared disk: failover, split, eviction, failback (needs root)
make demo-witness     the same with a witness instead of the disk
make quick            the tests of the protocol: about a minute, no root
make check            some tests of every kind, with real clusters (needs root)
make check-cts        all scenarios on real clusters, or a family: FAMILY=evict
make check-release    all that a release needs, in about three hours (doc/internals/testing.md)
make check-night      all of what check-release samples, real kernels and Pacemaker's test suite
make lint             static checks; lint-changed checks only the files that you changed
make deps             install the Debian packages for all of the above, without starting any service
make install          install on a node: prefix=$(prefix) sbindir= mandir= unitdir=$(unitdir) DESTDIR=
make install-witness  install on the witness, which needs GnuTLS but no corosync
make install-cts      install only qarb-cts, on the machine that runs Pacemaker's test suite
make uninstall        run "systemctl disable --now qarbd qarb-fence-bridge" first
make dist, deb, rpm   a tarball or packages of the last commit; their builds run "make test"
make container        a container image of the witness, built with podman or docker
make clean

FLAVOR=debug or asan, BUILD=DIRECTORY, V=1 (show commands), WERROR=1 (warnings are errors),
PACEMAKER=no (leave out what needs Pacemaker)
endef
help:
	@:$(info $(HELP))
