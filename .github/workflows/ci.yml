# Runs `.ci/run` on every push, and `.ci/run all` weekly or on request.
# In a fork, enable it under Actions. In a private repository, start it there by hand.
# Hand-outs and the package leave this file out.
name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:
permissions:
  contents: read
concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true
jobs:
  linux:
    name: .ci/run ${{ matrix.parts }} on Node.js ${{ matrix.node }}
    # A course's private copy would pay for these minutes, so there they run only on request.
    if: ${{ !github.event.repository.private || github.event_name == 'workflow_dispatch' }}
    runs-on: ubuntu-latest
    timeout-minutes: 240
    strategy:
      fail-fast: false
      matrix:
        node: [26]
        parts:
          - ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'all' || '' }}
        include:
          - { node: current, parts: first references }
    container:
      # The script installs Debian's browsers. Ubuntu has them only as snaps.
      image: node:${{ matrix.node }}-bookworm
      # The sandbox's tests create namespaces, and others wait for killed processes to be reaped.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.parts }}
        env:
          # Firefox refuses to run as root in another user's home folder.
          HOME: /root
  other-systems:
    name: grading on ${{ matrix.os }}
    if: ${{ !github.event.repository.private || github.event_name == 'workflow_dispatch' }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: .ci/run grading
        shell: bash
