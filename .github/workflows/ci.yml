name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * 1"
  workflow_dispatch:
    inputs:
      steps:
        description: 'Arguments of .ci/run: nothing, "gate", "long", or names of steps'
        default: long

permissions:
  contents: read

env:
  MAVEN_VERSION: 3.10.3

jobs:
  # Each step of .ci/run gets a job.
  plan:
    runs-on: ubuntu-24.04
    outputs:
      steps: ${{ steps.list.outputs.steps }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        env:
          STEPS: ${{ github.event_name == 'schedule' && 'long' || inputs.steps }}
        run: |
          ci_steps=() gate_steps=() long_steps=()
          source .ci/steps
          case $STEPS in
            '') jobs=("${ci_steps[@]}") ;;
            gate) jobs=("${gate_steps[@]}") ;;
            # The step containers needs an engine, so it has the last job of this file.
            long) mapfile -t jobs < <(printf '%s\n' "${long_steps[@]}" | grep -vx containers) ;;
            *) read -ra jobs <<<"$STEPS" ;;
          esac
          echo "steps=$(jq -cn '$ARGS.positional' --args "${jobs[@]}")" >>"$GITHUB_OUTPUT"

  run:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        step: ${{ fromJSON(needs.plan.outputs.steps) }}
    runs-on: ubuntu-24.04
    # The script installs Debian's packages: Ubuntu's Chromium is a snap, and its etcd has another version.
    # Python comes with the image, since the builds of setup-python for this runner need a newer glibc than Debian 12's.
    container:
      image: python:3.15-bookworm
      options: --init
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # The releases are built from the history.
      - uses: actions/setup-go@v7
        with:
          go-version: "1.27"
          cache: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # Each step downloads other artifacts, and only the first job saves a cache of a given key.
      - name: Give the step a cache of its own
        env:
          STEP: ${{ matrix.step }}
        run: mkdir -p target && echo "$STEP" >target/cache-key
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            27
            25
          cache: maven
          cache-dependency-path: |
            **/pom.xml
            .ci/steps
            tools/consumers/**/run
            target/cache-key
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - uses: gradle/actions/setup-gradle@v5
        with:
          gradle-version: current
      - uses: mamba-org/setup-micromamba@v3 # For the API server of Kubernetes.
        with:
          init-shell: none
      - name: Run the checks
        shell: bash
        env:
          FAIL_ON_SKIP: 1
          STEP: ${{ matrix.step }}
        run: |
          git config --global --add safe.directory "$PWD"
          export NEWEST_JRE=$JAVA_HOME_27_X64
          # In a container, Java's home folder is not the one that the cache restores.
          mkdir -p "$HOME/.m2" && ln -sT "$HOME/.m2" ~root/.m2
          .ci/run "$STEP"
      - if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ strategy.job-index }}
          path: |
            target/ci
            **/target/*-reports

  readme-on-macos:
    runs-on: macos-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - run: mvn -B -ntp verify -Dquickstart -pl examples -am
      - run: tools/test
      - run: mvn -q -ntp install -Dquickstart=libraries

  containers:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: stCarolas/setup-maven@v5
        with:
          maven-version: ${{ env.MAVEN_VERSION }}
      - run: sudo apt-get update -qq && sudo apt-get install -y -qq etcd-server etcd-client
      - run: DOCKER_HOST=unix:///var/run/docker.sock .ci/run containers
