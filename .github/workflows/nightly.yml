name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  prove:
    runs-on: ubuntu-24.04
    container:
      image: buildpack-deps:bookworm
      options: --init --privileged --shm-size 2g # as in ci.yml
    timeout-minutes: 330
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # as in ci.yml
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          job: prove
      - run: make prove BUDGET=5h
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: prove-logs
          path: |
            dist/prove
            dist/failures
            **/testdata/fuzz

  vulnerabilities:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          job: vulnerabilities
          go-version: stable # a server should be built with the newest Go
      - run: make vulncheck
