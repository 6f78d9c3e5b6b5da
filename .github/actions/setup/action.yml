name: Set up
description: Installs Go and Node, and restores the caches of one job

inputs:
  job:
    description: Names the job's cache of compiled packages
    required: true
  go-version:
    description: The builder's Go. The default is the one that compiles the lab
    default: ""

runs:
  using: composite
  steps:
    # The container's user does not own the checkout.
    - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    - uses: actions/setup-go@v6
      with:
        go-version: ${{ inputs.go-version }}
        go-version-file: ${{ inputs.go-version == '' && '.go-version' || '' }}
        cache: false # it would give every job the cache of the first one
    - uses: actions/setup-node@v6
      with:
        node-version: 26
        cache: npm
        cache-dependency-path: "**/package-lock.json"
    - uses: actions/cache@v5
      with:
        path: ~/go/pkg/mod
        key: modules-${{ inputs.job == 'test-conformance' && 'etcd' || 'main' }}-${{ hashFiles('**/go.sum') }}
    # Dependencies take most of the compile time, so a cache is replaced only when they change.
    - uses: actions/cache@v5
      with:
        path: ~/.cache/go-build
        key: compiled-${{ inputs.job }}-${{ hashFiles('**/go.sum', '.go-version', 'Makefile') }}
