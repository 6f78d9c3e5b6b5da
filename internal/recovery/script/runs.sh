# ---- plan, run, rollback and abandon ----

# A run has a directory on the operator's machine, with its log, its facts and its progress. Every host has two markers
# of the form "RUN MACHINE DIRECTORY": the lock of an unfinished run, and the last run that changed the cluster.

ARGUMENTS=() YES="" MARKER="" UNRESTORED=0 IRREVERSIBLE=0
declare -A OPTION=()

# newest_marker lock|last. The name of a run starts with its time.
newest_marker() {
  local host
  for host in "${HOSTS[@]}"; do echo "${FACT["$host $1"]:-}"; done | sort | tail -n 1
}

# unfinished_run ignores the lock on a host that was away while its run was abandoned, and a later one was made.
unfinished_run() {
  local lock
  lock=$(newest_marker lock)
  [[ ${lock%% *} < $(newest_marker last | cut -d' ' -f1) ]] || echo "$lock"
}

procedure_of() { sed -E 's/^[0-9]+-[0-9]+-([^ ]+) .*/\1/' <<< "$1"; }

describe_marker() {
  local name machine directory
  read -r name machine directory <<< "$1"
  if [[ -z $name ]]; then echo none; else echo "$name, in $directory on $machine"; fi
}

# ways_on PROCEDURE lists what can be done with an unfinished run.
ways_on() {
  printf '%s\n' "You can:" "  continue it:  $SELF run $1" "  undo it:      $SELF rollback" \
    "  or, if a machine is lost for good, give it up and plan again:  $SELF abandon"
}

make_plan() {
  local step number=0
  check_tools etcdctl
  stop_on_problems
  "plan_${PROCEDURE//-/_}" "${ARGUMENTS[@]}"
  stop_on_problems
  remember run members "${MEMBERS[@]}"
  say "Plan: $PROCEDURE, for ${MEMBERS[*]}"
  for step in ${STEPS["$PROCEDURE"]}; do
    number=$((number + 1))
    say "  $number. $step: ${ABOUT["$step"]}"
  done
  ! has run note || say "${FACT["run note"]}"
  say "Downtime: ${FACT["run downtime"]}"
  say "Data lost: ${FACT["run loss"]}"
  ! has run loss-detail || say "  ${FACT["run loss-detail"]}"
}

command_plan() {
  local marker
  survey
  marker=$(unfinished_run)
  [[ -z $marker ]] || fail "there is an unfinished run: $(describe_marker "$marker"). Run: $SELF status"
  check_arguments
  make_plan
  say "OK: every check passed, and nothing has changed. To go ahead: $SELF run $(typed_arguments)"
}

command_run() {
  local marker
  survey
  marker=$(unfinished_run)
  if [[ -n $marker ]] && has_made_changes "$marker"; then
    resume_run "$marker"
  else
    check_arguments
    if [[ -n $marker ]]; then # its plan may be outdated, and nothing depends on it
      (open_run "$marker" && close_unchanged_run)
      survey
    fi
    make_plan
    begin_run
    [[ $PROCEDURE == back-up ]] || confirm
  fi
  run_steps
}

# has_made_changes MARKER also says so of a run on another machine, which open_run then refuses.
has_made_changes() {
  local machine directory
  read -r _ machine directory <<< "$1"
  [[ $machine != "$HOSTNAME" || ! -d $directory || -e $directory/changed ]]
}

begin_run() {
  local entry hosts
  mkdir -p "$HOME/etcd-recover"
  # Names order the runs, so this one must come after the last, even if the clock here is behind.
  RUN=$(date -u +%Y%m%d-%H%M%S)
  until [[ $RUN > $(newest_marker last | cut -c1-15) && ! -e $HOME/etcd-recover/$RUN-$PROCEDURE ]]; do
    entry=$(newest_marker last | cut -c1-15)
    [[ $entry > $RUN ]] || entry=$RUN
    RUN=${entry%-*}-$(printf %06d $((10#${entry#*-} + 1)))
  done
  RUN+=-$PROCEDURE
  remember run version "$VERSION"
  remember run arguments "$(typed_arguments)"
  read -ra hosts <<< "$(except "${FACT["run lost"]:-}" "${HOSTS[@]}")"
  read -ra hosts <<< "$(hosts_with reachable "${hosts[@]}")"
  remember run hosts "${hosts[@]}"
  remember run unit "$UNIT"
  remember run previous "$(newest_marker last)"
  mkdir "$HOME/etcd-recover/$RUN"
  cp "$LOG" "$HOME/etcd-recover/$RUN/log"
  hold_run "$HOME/etcd-recover/$RUN"
  MARKER="$RUN $HOSTNAME $WORK"
  cat "$SCRATCH"/*.facts "$SCRATCH/remembered" > "$WORK/facts"
  lock_hosts "" "${hosts[@]}"
}

# hold_run DIRECTORY refuses a second operator on this machine. The kernel drops the lock however the first one's process
# ends.
hold_run() {
  exec 9>> "$1/lock"
  flock -w 2 9 || fail "$RUN is in progress in another terminal. To follow it: tail -f $1/log"
  WORK=$1
  LOG=$WORK/log
  exec >> "$LOG" 2>&1
  echo "==== $(date -u '+%F %T') UTC: $COMMAND, with etcd-recover.sh $VERSION"
}

# lock_hosts LAST HOST... refuses a second operator on another machine.
lock_hosts() {
  local host
  for host in "${@:2}"; do
    on "$host" host_mark "${FACT["$host lock"]:-}" "${FACT["$host last"]:-}" "$MARKER" "${1:-${FACT["$host last"]:-}}" \
      2> "$SCRATCH/refusal" || fail "cannot lock $host: $(last_error "$SCRATCH/refusal")"
  done
}

# release_hosts [last] skips a host that is away. Its lock is recognized as outdated after the next run.
release_hosts() {
  local host
  for host in ${FACT["run hosts"]}; do
    on "$host" host_release "$MARKER" "$@" ||
      complain "The lock on $host remains. When that host is back, run: $SELF abandon"
  done
}

# open_run MARKER replaces the facts with those of that run's plan, apart from the markers.
open_run() {
  local machine directory host key markers=()
  read -r RUN machine directory <<< "$1"
  [[ $machine == "$HOSTNAME" && -r $directory/facts ]] ||
    fail "the run $(describe_marker "$1") belongs to another operator or machine. Use this script there." \
      "Only if that machine is lost, or that run is over, run: $SELF abandon"
  for host in "${HOSTS[@]}"; do
    for key in lock last; do
      markers+=("$host $key ${FACT["$host $key"]:-}")
    done
  done
  FACT=()
  read_facts "$directory/facts"
  read_facts <(printf '%s\n' "${markers[@]}")
  [[ ${FACT["run version"]%%.*} == "${VERSION%%.*}" ]] || fail "$RUN needs version ${FACT["run version"]} of this script"
  MARKER=$1
  PROCEDURE=$(procedure_of "$1")
  UNIT=${FACT["run unit"]}
  read -ra MEMBERS <<< "${FACT["run members"]}"
  ! has run certificate-only || unset ETCDCTL_USER ETCDCTL_PASSWORD
  hold_run "$directory"
}

# resume_run MARKER
resume_run() {
  local typed
  typed=$(typed_arguments)
  open_run "$1"
  [[ ! -e $WORK/undoing ]] || fail "the rollback of $RUN is unfinished. Continue it: $SELF rollback"
  [[ $typed == "$PROCEDURE" || $typed == "${FACT["run arguments"]}" ]] ||
    fail "'${FACT["run arguments"]}' is unfinished. $(ways_on "$PROCEDURE")"
  # The cluster may have moved on during the interruption, so what only prepares a decision is done again.
  if has run starts-over && [[ ! -e $WORK/decided ]]; then rm -f "$WORK"/done-*; fi
  say "Resuming $RUN."
}

confirm() {
  local answer
  [[ -z $YES ]] || return 0
  while true; do
    printf '%s' "Type yes to continue, or no to leave everything as it is: " >&3
    read -r answer <&5 || fail "there was no answer. Without a terminal, add --yes"
    [[ -t 5 ]] || say "$answer"
    answer=${answer%$'\r'}
    case ${answer,,} in
      yes) return ;;
      no | n)
        : > "$SCRATCH/explained"
        exit 1
        ;;
      *) say "Type the whole word." ;;
    esac
  done
}

run_steps() {
  local steps number=0 began=$SECONDS
  read -ra steps <<< "${STEPS["$PROCEDURE"]}"
  say "The log is $LOG"
  for STEP in "${steps[@]}"; do
    number=$((number + 1))
    [[ ! -e $WORK/done-$STEP ]] || continue
    say "[$number/${#steps[@]}] $STEP: ${ABOUT["$STEP"]}"
    : > "$WORK/begun-$STEP"
    "step_${STEP//-/_}"
    : > "$WORK/done-$STEP"
  done
  STEP=""
  if [[ -e $WORK/changed ]]; then release_hosts last; else release_hosts; fi
  say "OK: $PROCEDURE has finished after $((SECONDS - began)) seconds. ${FACT["run result"]}"
  ! has run afterward || say "Next: ${FACT["run afterward"]}"
  ! has run leftovers || say "When you are sure of the result, you can delete ${FACT["run leftovers"]}, and $WORK"
}

# begin_changes must precede the first change that a client could notice. From then on, the run must be finished or
# rolled back.
begin_changes() {
  : > "$WORK/changed"
  sync -f "$WORK"
}

# close_unchanged_run removes what the run has prepared, so that it does not block the next one.
close_unchanged_run() {
  ! has run cleaner || "${FACT["run cleaner"]}"
  release_hosts
  rm -f "$WORK"/*.db "$WORK"/*.db.part
}

command_rollback() {
  local marker wanted=${ARGUMENTS[0]:-} unfinished
  survey
  [[ -n $(hosts_with reachable "${HOSTS[@]}") ]] || fail "no host can be reached, so nothing is rolled back"
  unfinished=$(unfinished_run)
  marker=${unfinished:-$(newest_marker last)}
  [[ -n $marker ]] || fail "no run has changed this cluster, so there is nothing to roll back"
  open_run "$marker"
  while [[ -n $wanted && $RUN != "$wanted" ]]; do
    has run previous || fail "there is no run $wanted. The last one is ${marker%% *}"
    [[ -e $WORK/undone ]] || fail "roll back $RUN first, which is later"
    open_run "${FACT["run previous"]}"
  done
  if [[ -e $WORK/undone ]]; then
    [[ -z $unfinished ]] || release_hosts last
    say "$RUN is already rolled back."
    suggest_earlier_rollback
    return
  fi
  if [[ ! -e $WORK/changed ]]; then
    close_unchanged_run
    say "$RUN had changed nothing, so there was nothing to roll back. It is now closed."
    return
  fi
  STEP=rollback
  "undo_${PROCEDURE//-/_}"
  ((UNRESTORED == 0)) || fail "the rollback is incomplete"
  : > "$WORK/undone"
  release_hosts last
  STEP=""
  if ((IRREVERSIBLE > 0)); then
    say "PARTIAL: $RUN is rolled back, apart from what cannot be restored."
    : > "$SCRATCH/explained"
    exit 3
  fi
  say "OK: $RUN is rolled back on ${REACHED[*]}. To see the state: $SELF status"
  [[ $PROCEDURE != retire-site ]] || suggest_earlier_rollback
}

suggest_earlier_rollback() {
  if has run previous && [[ ! -e ${FACT["run previous"]#* * }/undone ]]; then
    say "To undo the run before it: $SELF rollback ${FACT["run previous"]%% *}"
  fi
}

# reach_for_undo HOST... sets REACHED, and notes the hosts that a rollback has to skip.
reach_for_undo() {
  local host
  REACHED=()
  for host in "$@"; do
    if on "$host" host_free / > /dev/null; then REACHED+=("$host"); else not_restored "$host cannot be reached"; fi
  done
  ((${#REACHED[@]} > 0)) || fail "none of the run's hosts can be reached, so nothing is rolled back"
}

# confirm_undo LOSS comes after the checks of a rollback, and before its first change.
confirm_undo() {
  local host hosts=()
  say "Rollback of $RUN"
  say "Data lost: $1"
  [[ -e $WORK/undoing ]] || confirm
  for host in "${REACHED[@]}"; do
    ! among "$host" "${FACT["run hosts"]}" || hosts+=("$host")
  done
  lock_hosts "$MARKER" "${hosts[@]}"
  : > "$WORK/undoing"
}

# not_restored keeps the rollback open, because it can succeed later. cannot_restore is final.
not_restored() {
  complain "Not restored: $*"
  UNRESTORED=$((UNRESTORED + 1))
}
cannot_restore() {
  say "Cannot be restored: $*"
  IRREVERSIBLE=$((IRREVERSIBLE + 1))
}

command_abandon() {
  local host marker machine directory
  survey
  marker=$(unfinished_run)
  [[ -n $marker ]] || fail "there is no unfinished run"
  read -r RUN machine directory <<< "$marker"
  if [[ $machine == "$HOSTNAME" && -d $directory ]]; then hold_run "$directory"; fi
  say "This forgets $(describe_marker "$marker"). Make sure that it is no longer running."
  say "The members stay as they are now, which can be stopped, or with different data."
  confirm
  for host in $(hosts_with reachable "${HOSTS[@]}"); do
    if has_made_changes "$marker"; then on "$host" host_release "$marker" last; else on "$host" host_release "$marker"; fi
  done
  say "OK: $RUN is abandoned. Run: $SELF status"
}

# report_stop STATUS says where a command has stopped, and how to go on.
report_stop() {
  if (($1 > 128)); then
    complain "Interrupted."
  elif [[ ! -e $SCRATCH/explained ]]; then
    complain "The last messages were:"
    complain "$(sed '/^{/d; /^ *$/d; /^Error: waited/d; /^The last messages were/d' "$LOG" | tail -n 4 | cut -c1-200 | sed 's/^/  /')"
  fi
  if [[ $COMMAND == rollback && -n $WORK && -e $WORK/undoing && ! -e $WORK/undone ]]; then
    complain "STOP: the rollback did not finish. Fix the cause, and repeat it. The log is $LOG"
  elif [[ $COMMAND == run && -n $STEP && -e $WORK/changed ]]; then
    complain "STOP: the step $STEP did not finish. The log is $LOG"
    complain "Fix the cause. $(ways_on "$PROCEDURE")"
  elif [[ $COMMAND == run && -n $WORK && ! -e $WORK/changed ]]; then
    complain "STOP: ${STEP:+the step $STEP did not finish, and }the cluster is unchanged."
    close_unchanged_run
  elif [[ $COMMAND != status && $1 != 3 ]]; then
    complain "STOP: nothing has changed."
  fi
}
