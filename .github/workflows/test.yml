# SPDX-License-Identifier: GPL-2.0-or-later
#
# The tests that need no root, with GCC 16, and `make check` with its real clusters on a plain Debian,
# which builds with clang 22. testing.md has the others.
name: test

on: [push, pull_request]

permissions:
  contents: read

jobs:
  test:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    container: gcc:16
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - target: quick
            install: install make pkg-config libcmocka-dev
          - target: test
            install: build-dep ./
    env:
      LC_ALL: C.UTF-8
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Install the packages
        run: |
          apt-get -q update
          apt-get -q -y --no-install-recommends ${{ matrix.install }}
      - name: Run the tests
        run: make -j"$(nproc)" ${{ matrix.target }}

  check:
    name: make check
    runs-on: ubuntu-24.04
    # `make check` needs Debian's packages, and root with the right to make namespaces and loop devices.
    container:
      image: debian:12
      options: --privileged --init --volume /dev:/dev
    timeout-minutes: 60
    env:
      DEBIAN_FRONTEND: noninteractive
      LC_ALL: C.UTF-8
    steps:
      - name: Install git and make
        run: |
          apt-get -q update
          apt-get -q -y --no-install-recommends install ca-certificates git make
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Run the tests
        run: make check
