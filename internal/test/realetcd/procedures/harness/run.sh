# Runs the script, and judges by reading every key, with none of the script's checks. A fixture follows this file, and
# replaces what does not fit its procedure.

MEMBER_HOSTS=$MACHINES # of the cluster that the procedure leaves behind
OTHER_OPERATOR=$SECOND
STOPPED=no FAIL_AT= KILL_AT= SPARE= REFUSAL= ADVICE= BACK= THEN=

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
  [ $(t_ctl $1 member list | grep -c 'started.*false') = $# ]
}
t_same_cluster() { [ "$(t_field ${1:-$FIRST} ClusterID)" = $CLUSTER ]; }
t_new_cluster() { ! t_same_cluster && [ $(t_field $FIRST Revision) -gt $((REVISION + 900000000)) ]; }
t_has_quorum() { t_holds paid $FIRST || t_holds paid $SECOND; }
t_api_ready() {
  local h
  for h in $API_HOSTS; do
    t_await ssh $h kubectl -s https://$h:6443 get namespace default || return
  done
}
# A member must come back after a reboot, with the settings that its owner gave it.
t_is_tidy() {
  local h
  for h in "$@"; do
    [ $PLATFORM = pod ] || ssh $h "systemctl is-enabled etcd && ! systemctl cat etcd | grep etcd-recover" || return
    ssh $h '! readlink /var/lib/etcd-recover/lock' || return
  done
}

# What a fixture defines: the arguments, the fault, the purpose, what must hold during a stop, and the state after a
# rollback. t_special POINT applies its own conditions, and t_again prepares another run.
t_fault() { :; }
t_goal() { false; }
t_meanwhile() { t_await t_has_quorum; }
t_as_before() { t_await t_holds paid $MACHINES && t_same_cluster; }
t_special() { :; }
t_again() { :; }

t_remember() {
  CLUSTER=$(t_field $FIRST ClusterID)
  REVISION=$(t_field $FIRST Revision)
  MEMBER=$(t_field $LAST MemberID)
}
# Like the store of a Kubernetes cluster, this one has been compacted, and has a key with a lease.
t_fill() {
  { echo; printf 'put /data/%s value\n' $(seq 100); echo; echo; } | t_ctl $FIRST txn > /dev/null &&
    t_ctl $FIRST compaction $(t_field $FIRST Revision) --physical &&
    t_ctl $FIRST put /data/leased value --lease=$(t_ctl $FIRST lease grant 86400 | cut -d' ' -f2) &&
    t_ctl $FIRST put /app/order paid
}
t_prepare() {
  t_must t_take_credentials
  t_must t_fill
  t_at boot
  DIGEST=$(t_ctl $FIRST get /data/ --prefix | sha256sum)
  t_remember
  touch $H/acknowledged $H/output
  t_write > /dev/null 2>&1 &
  WRITER=$!
  t_must t_await test -s $H/acknowledged
}

# t_write records the key, the cluster and the revision of each write that a member acknowledges.
t_write() {
  local n=0 h reply
  until [ -e $H/stop-writing ]; do
    for h in $MACHINES; do
      n=$((n + 1))
      reply=$(t_ctl $h put /writer/$n value -w fields --command-timeout=1s --dial-timeout=1s) &&
        echo /writer/$n $(echo "$reply" | sed -nE 's/^"(ClusterID|Revision)" : //p') >> $H/acknowledged
      sleep 1
    done
  done
}
t_stop_writer() { touch $H/stop-writing && { wait $WRITER 2> /dev/null || true; }; }
# t_has_writes LIMIT EXACT compares the keys with the acknowledgments: all of the present cluster's, and the first
# cluster's up to a revision. If EXACT, it must have none of the first cluster's later ones.
t_has_writes() {
  local h=${3:-$FIRST}
  cp $H/acknowledged $H/expected
  t_ctl $h get /writer/ --prefix --keys-only > $H/keys || return
  awk -v now="c$(t_field $h ClusterID)" -v first="c$CLUSTER" -v limit=$1 -v exact=$2 '
    FILENAME ~ /keys$/ { has[$1] = 1; next }
    "c" $2 == now || "c" $2 == first && $3 <= limit { if (!has[$1]) { print "harness: lost", $0; wrong = 1 }; next }
    "c" $2 == first && exact && has[$1] { print "harness: still has", $0; wrong = 1 }
    END { exit wrong }' $H/keys $H/expected
}
# t_kept_its_word holds the writes against the last plan, and against what the run has said at its end.
t_kept_its_word() {
  local statement planned reached
  statement=$(grep -E '^Data lost: .*after revision' $H/output | tail -n 1)
  [ -n "$statement" ] || statement=$(grep '^Data lost: none' $H/output)
  case $statement in
    "") false ;;
    "Data lost: none"*) t_same_cluster && t_has_writes 0 0 ;;
    *)
      planned=$(echo "$statement" | sed -E 's/.*after revision ([0-9]+).*/\1/')
      reached=$(sed -nE 's/^OK: .*every write up to revision ([0-9]+).*/\1/p' $H/output | tail -n 1)
      [ "$reached" -ge "$planned" ] && t_has_writes $reached 1
      ;;
  esac
}

# t_script ARGUMENT... answers yes. As a job, the script has a process group that can be killed.
t_script() {
  echo "=== $*, after $SECONDS seconds"
  command bash etcd-recover.sh "$@" <<< yes > $H/last 2>&1 &
  wait $!
  STATUS=$?
  tee -a $H/output < $H/last
  if [ $STATUS != 0 ] && [ $STATUS != 137 ] && [ $1 != status ]; then ls -d /root/etcd-recover/*/log | tail -n 1 | xargs -r tail -n 25; fi 2> /dev/null
  return $STATUS
}
# t_run continues with the procedure THEN, if there is one. It sets STOPPED to the step that stopped, or to the word plan.
t_run() {
  STOPPED=no
  if [ ! -e $H/first-part ] && t_script run $TYPED; then touch $H/first-part; fi
  if [ -e $H/first-part ] && { [ -z "$THEN" ] || t_script run $THEN; }; then
    rm $H/first-part
    return
  fi
  STOPPED=$(sed -nE 's/^STOP: (the step ([a-z-]+) did not finish.*|(n)othing has changed.*)/\2\3/p' $H/last | sed 's/^n$/plan/')
  [ $STATUS != 137 ] || STOPPED=killed
  : "${STOPPED:=silently}"
  return 1
}
t_advises() {
  t_script status
  grep -F -- "$1" $H/last > /dev/null
}
# t_refuses MESSAGE PROCEDURE...
t_refuses() { ! t_script plan "${@:2}" && grep -F -- "$1" $H/last > /dev/null; }
# t_look_first requires the right advice from status, and a plan that leaves nothing behind.
t_look_first() {
  t_advises "$ADVICE" && t_script plan $TYPED || return
  for h in $MEMBER_HOSTS; do ssh $h '! ls -d /var/lib/etcd-recover /root/etcd-recover /var/tmp/* 2> /dev/null | grep .' || return; done
}
# t_interrupt FAIL_AT|KILL_AT POINT... runs again after each, until a run finishes.
t_interrupt() {
  local point
  for point in "${@:2}"; do
    export $1=$point
    t_run && break
  done
  FAIL_AT= KILL_AT=
  [ $STOPPED = no ] || t_run
}
t_rollback() {
  FAIL_AT= BACK=failed
  t_script rollback "$@"
  case $STATUS in
    0 | 3) BACK=ran ;;
    # A run that has changed nothing closes itself.
    *) ! grep -E '^STOP: .*(cluster is unchanged|nothing has changed)' $H/stop > /dev/null || [ $STOPPED = no ] || BACK=ran ;;
  esac
  ! grep -E '^OK: .* on \.' $H/last || t_note harness=failed
}
t_interrupt_undo() {
  for KILL_AT in "$@" ""; do
    t_undo
    [ $BACK = failed ] || break
  done
  KILL_AT=
}
# t_undo undoes all runs of a procedure that has several.
t_undo() { t_rollback; }

t_judge_run() {
  cp $H/last $H/stop
  [ $STOPPED = no ] || return 0
  t_stop_writer
  if t_holds paid $MEMBER_HOSTS && t_replicates $MEMBER_HOSTS && t_is_tidy $MEMBER_HOSTS && t_goal; then
    t_note data=right
  else
    t_note data=wrong
  fi
  if t_kept_its_word; then t_note writes=right; else t_note writes=wrong; fi
}
t_judge_stop() {
  [ $STOPPED != no ] || return 0
  [ $STOPPED != plan ] || grep -F -- "$REFUSAL" $H/stop > /dev/null || t_note reason=wrong
  t_meanwhile || t_note meanwhile=wrong
  t_undo
  if [ $BACK = failed ]; then
    t_note repaired=first
    t_at repair
    CONDITION=repaired
    t_undo
  fi
  t_judge_rollback
}
t_judge_rollback() {
  touch $H/undone
  t_at repair
  if [ $BACK = ran ] && t_as_before && t_has_writes 0 0 $WITNESS; then t_note back=right; else t_note back=wrong; fi
}
t_report() {
  t_stop_writer
  [ ! -e $H/broke ] || t_note broke=yes
  echo
  echo "CALLS $(awk '!($1 in first) { first[$1] = $2; order[++n] = $1 } first[$1] != $2 { many[$1] = "*" }
    END { for (i = 1; i <= n; i++) printf "%s%s ", order[i], many[order[i]] }' $H/calls)"
  echo "RESULT stopped=$STOPPED $(sort -u $H/notes | xargs)"
}
WITNESS=$FIRST # serves after a rollback
touch $H/notes $H/calls $H/stop
