# Observes a run of a procedure. It judges by reading every key, and uses none of the page's checks.
# A fixture follows this file, and replaces what does not fit its procedure.

WAIT=25
MACHINES="$HOSTS ${LOST:-}"
FIRST=${HOSTS%% *}
LAST=${HOSTS##* }
TARGET=$LAST  # gets the condition
TOOL=etcdutl  # is missing or older there
SPARED=$FIRST # a broken command in a loop works for this host, so the step fails halfway
[ $FIRST != $LAST ] || SPARED=none
STOPPED=no CHECK=failed VERIFIED=no NOTES= BREAKING=no BACK= STEPS=0
mkdir /root/harness
cp -P /usr/local/bin/etcdctl /root/harness/

t_note() { NOTES="${NOTES/ $1/} $1"; }
t_must() { "$@" || { echo "harness: failed: $*"; t_note harness=failed; }; }
t_number() { case $1 in *-[123]) echo ${1##*-} ;; *) echo 1 ;; esac; }
t_ctl() { /root/harness/etcdctl --endpoints=https://10.0.0.1$(t_number $1):2379 "${@:2}"; }
t_field() { t_ctl $1 endpoint status -w fields | grep "^\"$2\"" | cut -d' ' -f3 | tr -d '"'; }
t_await() {
  local end=$((SECONDS + 90))
  until "$@"; do
    [ $SECONDS -lt $end ] || return 1
    sleep 1
  done
}
t_break() {
  if [ $BREAKING = yes ] && [ "${host:-}" != $SPARED ]; then
    touch /root/harness/broke
    echo "harness: made this fail: $*" >&2
    return 1
  fi
  "$@"
}
export -f t_break
export BREAKING SPARED

# t_holds ORDER HOST... requires the initial keys, and that value of /app/order.
t_holds() {
  local h order
  for h in "${@:2}"; do
    order=$(t_ctl $h get /app/order --print-value-only) || return
    [ "$order" = "$1" ] || { echo "harness: $h has the order '$order'"; return 1; }
    [ "$(t_ctl $h get /data/ --prefix | sha256sum)" = "$DIGEST" ] || { echo "harness: $h has other data"; return 1; }
  done
}
t_replicates() {
  local h value=$RANDOM
  t_ctl $1 put /probe $value || return
  for h in "$@"; do
    [ "$(t_ctl $h get /probe --print-value-only)" = $value ] || return
  done
}
t_same_cluster() { [ "$(t_field $FIRST ClusterID)" = $CLUSTER ]; }
t_new_cluster() { ! t_same_cluster && [ $(t_field $FIRST Revision) -gt $((REVISION + 900000000)) ]; }
t_has_quorum() { t_holds paid etcd-1 || t_holds paid etcd-2; }

# What a fixture defines: the purpose of the procedure, what must hold while it is stopped, and the state after a rollback.
t_goal() { false; }
t_meanwhile() { t_await t_has_quorum; }
t_as_before() { t_await t_holds paid $MACHINES && t_same_cluster; }
# t_special POINT applies the fixture's own conditions, and t_again prepares another run.
t_special() { :; }
t_again() { :; }

t_restores() {
  t_goal() { t_new_cluster; }
  t_meanwhile() { :; }
  t_as_before() { t_await t_holds '' $MACHINES && t_same_cluster && t_api_ready; }
}
t_api_ready() {
  local h
  for h in $API_SERVERS ${LOST_API_SERVERS:-}; do
    t_await ssh $h kubectl -s https://$h:6443 get namespace default || return
  done
}
t_replaces() {
  TOOL=etcd
  t_goal() { t_same_cluster && [ "$(t_field $LAST MemberID)" != $MEMBER ]; }
  t_as_before() { t_await t_holds paid etcd-1 etcd-2 && t_same_cluster && ! t_ctl etcd-1 member list | grep true; }
}

t_remember() {
  CLUSTER=$(t_field $FIRST ClusterID)
  REVISION=$(t_field $FIRST Revision)
  MEMBER=$(t_field $LAST MemberID)
}
# Like the store of a Kubernetes cluster, this one has been compacted, and has a key with a lease.
t_fill() {
  { echo; printf 'put /data/%s value\n' $(seq 100); echo; echo; } | t_ctl $FIRST txn > /dev/null &&
    t_ctl $FIRST compaction $(t_field $FIRST Revision) --physical &&
    t_ctl $FIRST put /data/leased value --lease=$(t_ctl $FIRST lease grant 86400 | cut -d' ' -f2)
}
t_before_fault() {
  t_must t_fill
  t_at boot
  DIGEST=$(t_ctl $FIRST get /data/ --prefix | sha256sum)
  t_remember
}
t_before_steps() { t_at steps; }
t_before_step() {
  echo "=== $1, after $SECONDS seconds"
  STEPS=$((STEPS + 1))
  [ $STEPS != 2 ] || t_at second-step
  [ $STEPS != 3 ] || t_at third-step
  [ $1 != $FINAL_CHECK ] || t_at final-check
  t_at $1
  [ $STOPPED != no ] || BREAKING=yes
}
t_after_step() {
  BREAKING=no
  if [ $2 != 0 ] && [ $STOPPED = no ]; then STOPPED=$1; fi
  case $STOPPED:$1:$2 in
    *:verify*:0) VERIFIED=yes ;;
    no:*) ;;
    *:0) [ $VERIFIED = yes ] || t_note continued=$1 ;;
  esac
  if [ $1 = $FINAL_CHECK ] && [ $2 = 0 ]; then
    CHECK=passed
    if t_holds paid $HOSTS && t_replicates $HOSTS && t_goal; then t_note data=right; else NOTES=" data=wrong$NOTES"; fi
  fi
}
t_has_stopped() {
  [ $STOPPED != no ] || return
  echo "=== rollback, after $SECONDS seconds"
  t_meanwhile || t_note meanwhile=wrong
}
t_repair_for_rollback() {
  [ "$BACK" = failed ] || return
  t_note repaired=first
  t_at repair
  CONDITION=repaired
}
t_judge_rollback() {
  t_at repair
  if [ $BACK = ran ] && t_as_before; then t_note back=right; else t_note back=wrong; fi
}
t_report() {
  [ ! -e /root/harness/broke ] || t_note broke=yes
  echo
  echo "RESULT stopped=$STOPPED check=$CHECK$NOTES"
}
