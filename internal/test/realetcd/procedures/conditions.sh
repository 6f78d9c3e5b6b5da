# t_at POINT applies or repairs the run's condition. The points are in harness.sh, and include the name of each step.
t_at() {
  t_must t_common $1
  t_must t_special $1
}
t_common() {
  case $CONDITION:$1 in
    large:boot) for n in 1 2 3 4 5 6 7 8; do head -c 500000 /dev/zero | t_ctl $FIRST put /data/large$n || return; done ;;
    large:steps) WAIT=120; lab disk all slow 200ms ;;
    restored-before:boot) t_restore $MACHINES && t_ctl $FIRST put /data/since value ;;
    restored-since:steps) t_restore $MACHINES && t_remember ;;
    mount-point:boot) lab disk all mount ;;
    isolated:steps) lab firewall ${FIRST%1}3 2380 drop && sleep 5 ;;
    isolated:repair) lab firewall ${FIRST%1}3 2380 accept ;;
    host-fails:third-step) lab power $LAST off && sleep 5 ;;
    host-fails:repair) lab power $LAST on && t_await ssh $LAST true ;;
    missing-tool:steps) ssh $TARGET mv /usr/local/bin/$TOOL /root/tool ;;
    older-tool:steps) t_install_older ;;
    missing-tool:repair | older-tool:repair) ssh $TARGET mv /root/tool /usr/local/bin/$TOOL ;;
    full-disk:steps) t_leave_free 100000 ;;
    disk-fills:third-step) t_leave_free 0 ;;
    full-disk:repair | disk-fills:repair) ssh $TARGET rm /var/lib/filler ;;
    truncated-snapshot:prepare) t_truncate $FIRST $SNAPSHOT ;;
    duplicate-address:steps) IP["etcd-2"]=${IP["etcd-1"]} ;;
    check-member-down:final-check) stop_etcd $LAST ;;
    check-member-differs:final-check) lab disk ${FIRST%1}2 bitrot /data/7 ;;
    check-other-cluster:final-check) t_restore $HOSTS ;;
  esac
}

# t_restore HOST... replaces the cluster by a new one with the same keys.
t_restore() {
  local h cluster=
  t_ctl $1 get /probe && t_ctl $1 snapshot save /root/harness/snapshot || return
  for h in "$@"; do
    cluster+=,$h=https://10.0.0.1$(t_number $h):2380
  done
  for h in "$@"; do
    stop_etcd $h && scp /root/harness/snapshot $h:/root/earlier.db || return
    ssh $h "cd $DATA && etcdutl snapshot restore /root/earlier.db --data-dir $DATA/earlier --name $h \
      --initial-cluster ${cluster#,} --initial-advertise-peer-urls https://10.0.0.1$(t_number $h):2380 \
      --initial-cluster-token earlier --bump-revision 1000000000 --mark-compacted &&
      chown -R --reference=. earlier && rm -r member && mv earlier/member . && rm -r earlier" || return
  done
  for h in "$@"; do start_etcd $h || return; done
  for h in "$@"; do t_await t_ctl $h get /probe || return; done
}
# t_unpack HOST VERSION puts a release into /opt. Real machines have it already.
t_unpack() {
  local release=etcd-v$2-linux-amd64
  ssh $1 "[ -d /opt/$release ] ||
    curl -fsSL https://github.com/etcd-io/etcd/releases/download/v$2/$release.tar.gz | tar xz -C /opt"
}
t_install_older() {
  t_unpack $TARGET $OLDER &&
    ssh $TARGET "mv /usr/local/bin/$TOOL /root/tool && cp /opt/etcd-v$OLDER-linux-amd64/$TOOL /usr/local/bin/"
}
# t_leave_free KIB fills the target's disk.
t_leave_free() {
  ssh $TARGET "fallocate -l \$((\$(df --output=avail -k /var/lib | tail -n 1) - $1 - 64))K /var/lib/filler" || return
  [ $1 != 0 ] || ! ssh $TARGET 'head -c 4000000 /dev/zero > /var/lib/rest'
}
t_truncate() { ssh $1 "head -c 16384 $2 > $2.cut && mv $2.cut $2"; }
