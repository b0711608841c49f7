# SPDX-License-Identifier: GPL-2.0-or-later
#
# The tests that need no root and no cluster. testing.md has the others.
name: test

on: [push, pull_request]

permissions:
  contents: read

jobs:
  test:
    name: make ${{ matrix.target }}
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        include:
          - target: quick
            install: install gcc libc6-dev make pkg-config libcmocka-dev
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
          sudo apt-get -q update
          sudo apt-get -q -y --no-install-recommends ${{ matrix.install }}
      - name: Run the tests
        run: make -j"$(nproc)" ${{ matrix.target }}
