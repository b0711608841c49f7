# SPDX-License-Identifier: GPL-2.0-or-later
#
# Builds the Debian packages of a tagged version with the commands of install.md, and keeps them as artifacts.
name: packages

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  deb:
    name: Debian ${{ matrix.debian }}
    runs-on: ubuntu-24.04
    container: debian:${{ matrix.debian }}
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        debian: [12, 13]
    env:
      DEBIAN_FRONTEND: noninteractive
      LC_ALL: C.UTF-8
    steps:
      # Without git, the checkout would be a tarball, and `make deb` needs the commit and its tag.
      - name: Install git
        run: |
          apt-get -q update
          apt-get -q -y --no-install-recommends install ca-certificates git make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        run: grep -xF "VERSION := ${GITHUB_REF_NAME#v}" Makefile
      - name: Build the packages
        run: |
          setup/qarb-apt build-dep -y ./
          make deb
      - uses: actions/upload-artifact@v4
        with:
          name: qarb-${{ github.ref_name }}-debian${{ matrix.debian }}
          path: |
            build/deb/*.deb
            build/deb/qarb-apt
          if-no-files-found: error
