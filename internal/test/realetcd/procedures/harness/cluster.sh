# Reads and changes the cluster without the script. The case sets MACHINES, PLATFORM, CONDITION and the like above.
# The calls of the script run some of this in a new shell, so everything is exported, and every function starts with t_.

set -a
H=/root/harness
FIRST=${MACHINES%% *}
LAST=${MACHINES##* }
SECOND=${FIRST%1}2
TARGET=$LAST # gets the condition
TOOL=etcdutl # is missing or older there
DATA=/var/lib/etcd
WAL= # unless it is inside DATA/member
CONFIG=/etc/etcd/etcd.env
MANIFEST=/etc/kubernetes/manifests/etcd.yaml
PKI=/etc/kubernetes/pki/etcd
mkdir -p $H/seen
cp -P /usr/local/bin/etcdctl $H/

t_note() { echo "$1" >> $H/notes; }
t_must() { "$@" || { echo "harness: failed: $*"; t_note harness=failed; }; }
t_number() { case $1 in *-[1-9]) echo ${1##*-} ;; *) echo 1 ;; esac; }
# Conditions change the credentials of the script, but not these.
t_ctl() {
  env -u ETCDCTL_ENDPOINTS -u ETCDCTL_USER ETCDCTL_CACERT=$H/ca.crt ETCDCTL_CERT=$H/client.crt ETCDCTL_KEY=$H/client.key \
    $H/etcdctl --endpoints=https://10.0.0.1$(t_number $1):2379 "${@:2}"
}
t_take_credentials() {
  cp $PKI/ca.crt $H/ca.crt && cp $PKI/healthcheck-client.crt $H/client.crt && cp $PKI/healthcheck-client.key $H/client.key
}
t_field() { t_ctl $1 endpoint status -w fields | grep "^\"$2\"" | cut -d' ' -f3 | tr -d '"'; }
t_await() {
  local end=$((SECONDS + 90))
  until "$@"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 1
  done
}
t_serves() { t_ctl $1 get /probe > /dev/null; }
t_has_no_leader() { [ "$(t_field $1 Leader)" = 0 ]; }
t_has_alarm() { t_ctl $1 alarm list | grep $2; }
t_has_exited() { ! ssh $1 pgrep -x etcd > /dev/null; }

t_stop() {
  local h
  for h in "$@"; do
    if [ $PLATFORM = pod ]; then
      ssh $h "mkdir -p /etc/kubernetes/stopped && { [ ! -e $MANIFEST ] || mv $MANIFEST /etc/kubernetes/stopped/; }" || return
    else
      ssh $h systemctl stop etcd || return
    fi
  done
  for h in "$@"; do t_await t_has_exited $h || return; done
}
t_start() {
  local h
  for h in "$@"; do
    if [ $PLATFORM = pod ]; then
      ssh $h "[ -e $MANIFEST ] || mv /etc/kubernetes/stopped/etcd.yaml $MANIFEST" || return
    else
      ssh $h systemctl start --no-block etcd || return
    fi
  done
}
t_start_all() {
  local h
  t_start $MACHINES || return
  for h in $MACHINES; do t_await t_serves $h || return; done
}
# t_set HOST NAME VALUE changes a setting of the next start. A member under a kubelet must be stopped.
t_set() {
  local name
  if [ $PLATFORM = pod ]; then
    ssh $1 "sed -i -e '/- --$2=/d' -e 's|^\( *\)- etcd\$|&\n\1- --$2=$3|' /etc/kubernetes/*/etcd.yaml"
  else
    name=ETCD_$(echo $2 | tr a-z- A-Z_)
    ssh $1 "sed -i '/^$name=/d' $CONFIG && echo $name=$3 >> $CONFIG"
  fi
}
t_reconfigure() {
  local h
  t_stop $MACHINES || return
  for h in $MACHINES; do t_set $h "$@" || return; done
  t_start_all
}
# t_lose HOST... takes a member's data away, and t_find puts it back.
t_lose() {
  local h
  t_stop "$@" || return
  for h in "$@"; do
    ssh $h "rm -rf $DATA/lost && mv $DATA/member $DATA/lost ${WAL:+&& rm -rf $WAL.lost && mv $WAL $WAL.lost}" || return
  done
}
t_find() {
  local h
  for h in "$@"; do
    ssh $h test -d $DATA/lost || continue
    t_stop $h && ssh $h "rm -rf $DATA/member $WAL && mv $DATA/lost $DATA/member ${WAL:+&& mv $WAL.lost $WAL}" || return
  done
}

# t_restore HOST... replaces the cluster by a new one with the same keys.
t_restore() {
  local h cluster= token=earlier$RANDOM
  t_serves $1 && t_ctl $1 snapshot save $H/snapshot && t_stop "$@" || return
  for h in "$@"; do
    cluster+=,$h=https://10.0.0.1$(t_number $h):2380
  done
  for h in "$@"; do
    ssh $h 'cat > /root/earlier.db' < $H/snapshot || return
    ssh $h "cd $DATA && etcdutl snapshot restore /root/earlier.db --data-dir $DATA/earlier --name $h \
      --initial-cluster ${cluster#,} --initial-advertise-peer-urls https://10.0.0.1$(t_number $h):2380 \
      --initial-cluster-token $token --bump-revision 1000000000 --mark-compacted &&
      chown -R --reference=. earlier && rm -r member && mv earlier/member . && rm -r earlier" || return
  done
  t_start "$@" || return
  for h in "$@"; do t_await t_serves $h || return; done
}
# t_unpack HOST VERSION puts a release into /opt. Real machines have it already.
t_unpack() {
  local release=etcd-v$2-linux-amd64
  ssh $1 "[ -d /opt/$release ] ||
    curl -fsSL https://github.com/etcd-io/etcd/releases/download/v$2/$release.tar.gz | tar xz -C /opt"
}
# t_leave_free KIB fills the target's disk.
t_leave_free() {
  ssh $TARGET "fallocate -l \$((\$(df --output=avail -k /var/lib | tail -n 1) - $1 - 64))K /var/lib/filler" || return
  [ $1 != 0 ] || ! ssh $TARGET 'head -c 4000000 /dev/zero > /var/lib/rest'
}
t_truncate() { ssh $1 "head -c 16384 $2 > /root/cut && cat /root/cut > $2"; }
t_setting() { sed -i "/^$1=/d" etcd-recover.conf && echo "$1=$2" >> etcd-recover.conf; }
t_power_settings() {
  echo 'if [ $2 != status ]; then lab power $1 $2; elif lab status | grep "$1 is down: no power" > /dev/null; then echo off
    else echo on; fi' > power.sh
  t_setting POWER "'bash /root/power.sh \$1 \$2'"
}
