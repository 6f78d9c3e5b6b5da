version: 2
updates:
  - package-ecosystem: gomod
    directories: [/, /internal/test/conformance, /internal/test/etcdstarts, /server/cmd/release]
    schedule:
      interval: weekly
    groups:
      go:
        update-types: [minor, patch]
    ignore:
      # go.mod has the reasons.
      - dependency-name: github.com/hashicorp/raft
        versions: ["1.8.0"]
      - dependency-name: github.com/hashicorp/go-metrics
        versions: [">= 0.7.0"]
      - dependency-name: github.com/armon/go-metrics
      - dependency-name: github.com/syumai/workers
      # The lab is compared with these versions. Changing one means recording again; see docs/develop/real-etcd.md.
      - dependency-name: go.etcd.io/*
      - dependency-name: k8s.io/*
        update-types: ["version-update:semver-minor"]

  - package-ecosystem: npm
    directories: [/static, /server/worker]
    schedule:
      interval: weekly
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
