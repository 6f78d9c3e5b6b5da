# Runs the steps of .ci/run as parallel jobs. docs/develop/building.md says how to run one of them locally.
name: CI

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  build:
    runs-on: ubuntu-24.04
    container: buildpack-deps:bookworm
    timeout-minutes: 30
    outputs:
      targets: ${{ steps.targets.outputs.targets }}
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          job: build
      - run: .ci/job build
      - uses: actions/upload-artifact@v7
        with:
          name: build
          path: dist/build.tar
          retention-days: 1
      - id: targets
        run: |
          targets=$(.ci/job list)
          echo "targets=$targets" >> "$GITHUB_OUTPUT"

  test:
    name: ${{ matrix.target }}
    needs: build
    runs-on: ubuntu-24.04
    container:
      # .ci/install-tools uses Debian's packages. The tests against real etcd create namespaces.
      image: buildpack-deps:bookworm
      options: --init --privileged --shm-size 2g
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        target: ${{ fromJSON(needs.build.outputs.targets) }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # linters compare with released commits
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          job: ${{ matrix.target }}
      - uses: actions/download-artifact@v8
        with:
          name: build
          path: dist
      - run: .ci/job "$TARGET"
        env:
          TARGET: ${{ matrix.target }}

  # Require this job in the branch's protection rule. A required job that is skipped would count as passed.
  passed:
    if: always()
    needs: test
    runs-on: ubuntu-24.04
    steps:
      - run: test "$RESULT" = success
        env:
          RESULT: ${{ needs.test.result }}
