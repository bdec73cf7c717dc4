# Runs the default tests for every change, and the full tier and the coverage report every night.
name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: bin/test ${{ matrix.options }}
    strategy:
      fail-fast: false
      matrix:
        options: >-
          ${{ fromJSON(contains(fromJSON('["push", "pull_request"]'), github.event_name)
              && '[""]'
              || '["--full --shard 1/2", "--full --shard 2/2", "--coverage"]') }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      # bin/test installs Debian's packages. The tests of faults and packages create namespaces and mounts.
      image: debian:bookworm
      options: --privileged --init
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git procps
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # bin/lint compares with version 1.0.0, and ReleaseUpgradeIT builds it.
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: "26"
          package-manager-cache: false
      - if: contains(matrix.options, '--full')
        uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
      - run: .ci/run ${{ matrix.options }}
      - if: failure() || matrix.options == '--coverage'
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ strategy.job-index }}
          path: |
            **/target/test-reports
            **/target/cluster-logs
            **/target/site/jacoco
