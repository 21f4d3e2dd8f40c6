name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Run every test at full size, whatever has passed before.
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  # Static checks, the fast tests, and the other tests whose inputs have changed. Some of them need Linux.
  full:
    runs-on: ubuntu-24.04
    # A run without cached results can take 45 minutes.
    timeout-minutes: ${{ inputs.all && 180 || 90 }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 20
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - uses: actions/cache@v4
        with:
          path: ~/.cache/quorate-ci/results
          key: test-results-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: test-results-
      # Ubuntu 24.04 restricts user namespaces, and the tests of network faults would skip without them.
      - name: Enable user namespaces
        run: |
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          unshare --user --map-root-user --net --pid --fork --mount-proc true
      - if: ${{ !inputs.all }}
        run: .ci/run
      - if: ${{ inputs.all }}
        run: FULL_TESTS=1 npm run test:all

  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
        node: [20, 22, 24]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - name: Install and build through the action
        uses: ./
        with:
          args: solve consensus --nodes 5 --failures 2
      - run: npm run smoke:portable
