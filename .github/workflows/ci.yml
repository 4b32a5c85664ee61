name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    name: JDK ${{ matrix.jdk }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        jdk: ['17', '25']
    # .ci/run installs Debian's packages. Nodes need shared memory, and killed processes need an init that reaps them.
    container:
      image: node:22-bookworm
      options: --init --shm-size 4g
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
      # .ci/run takes Helm and the servers of Kubernetes from conda-forge.
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # Without GAVEL_JAVA_HOME, the launcher would run commands on the newest JDK that it finds.
      - run: GAVEL_JAVA_HOME="$JAVA_HOME" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports-jdk-${{ matrix.jdk }}
          path: '**/target/surefire-reports'
