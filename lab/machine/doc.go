// Package machine models a Linux machine: its files, disk, clock, network interface, processes and power. Below it are
// the shell with its utilities, and the other programs of the operating system. This folder knows neither etcd nor
// Kubernetes. Machines differ only in their files.
//
//   - Programs. Other folders register theirs with the [Fleet]. An installed program is a small executable file that
//     holds a program name and a version, so cp, tar and scp install and upgrade it. In a container, the image tag
//     supplies the version.
//   - Processes. systemd, cron and the kubelet call [Machine.Run], which starts a daemon, a script or any shell
//     command. A shell starts a daemon through [Machine.Foreground]. A container sees the machine's files through its
//     mounts.
//   - Network rules. The package nettools holds the state of iptables, tc and ip, and the network consults it for each
//     segment. Machines on which none of them has been used skip that step.
//   - Clock. The wall clock is an offset from virtual time. Timeouts use the shared monotonic clock, so `date -s` does
//     not affect them.
//
// May import: lab/disk, lab/network.
package machine
