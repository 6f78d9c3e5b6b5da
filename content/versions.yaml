# What is current, each named here once. A text says {{etcd.newest}} and the like; reference/versions.md tells them all.
# From etcd's upgrade guides and changelogs, and from the constants of kubeadm.
# versions.go adds the releases that the lab simulates, from internal/etcdversion.
etcd.newest.out: July 2026
etcd.newest.from: 3.6.11     # the least release to upgrade from
etcd.newest.kubeadm: "1.37"  # the first that installs it
etcd.previous.from: 3.5.32
docs.compared: December 2026      # with the documentation
