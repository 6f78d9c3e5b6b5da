#!/bin/bash
# Process 1 of a machine, until it becomes systemd. It gives up the right to mount, so the host's files stay read-only.
set -e
hostname "$1"
mount --make-rslave /
mount -t proc -o ro,nosuid,nodev,noexec proc /proc
for dir in /run /run/lock /tmp /sys; do
  mkdir -p $dir
  mount -t tmpfs -o size=64m,mode=755 tmpfs $dir
done
chmod 1777 /tmp
mkdir -p /sys/fs/cgroup /run/sshd /dev/shm
mount -t cgroup2 cgroup2 /sys/fs/cgroup
mount --rbind /dev /dev
mount -t tmpfs -o size=1m tmpfs /dev/shm
# Without the host's units and generators, only those of the machine's own disk start.
export container=other SYSTEMD_UNIT_PATH=/etc/systemd/system SYSTEMD_GENERATOR_PATH=/none
export SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/none
exec setpriv --bounding-set=-sys_admin,-net_admin /lib/systemd/systemd --system --unit=multi-user.target
