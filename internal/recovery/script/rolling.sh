# ---- Replacing files on one member at a time ----

# The plan lists PATH=SOURCE for each host. The run keeps PATH.old-RUN and PATH.new-RUN next to each file.

# plan_rolling LESSON
plan_rolling() {
  local host
  for host in "${HOSTS[@]}"; do
    [[ ${FACT["$host platform"]:-} != pod ]] ||
      fail "etcd on $host is a static Pod, so kubeadm owns this job. Follow the lesson at $1 in Quorum Lab"
  done
  find_cluster
  ((${#MEMBERS[@]} >= 3)) || fail "restarting one of fewer than three members is an outage. Add members first"
  check_no_corruption
  ! among NOSPACE "${FACT["run alarms"]}" || fail "the cluster has a NOSPACE alarm. See: $SELF plan defragment"
  need_same_data "${MEMBERS[@]}"
  check_startable "${FACT["run size"]}" "${MEMBERS[@]}"
  check_space 0 "${MEMBERS[@]}"
  check_peers_reachable "${MEMBERS[*]}" "${MEMBERS[*]}"
  check_save
  remember run cleaner remove_staged_files
  remember run downtime "none, apart from an election of a few seconds whenever the leader restarts."
  remember run loss "none."
}

# replace_file HOST PATH SOURCE
replace_file() {
  [[ $2$3 != *[[:space:]=]* ]] || fail "the path $3 must not contain a space or an equals sign"
  remember "$1" files "${FACT["$1 files"]:-} $2=$3"
}

# on_files HOST FUNCTION ARGUMENT... adds the paths.
on_files() {
  local file paths=()
  for file in ${FACT["$1 files"]}; do
    paths+=("${file%%=*}")
  done
  on "$@" "${paths[@]}"
}

# check_replaceable HOST remembers the checksums of the new files, so that the run installs only what the plan checked.
check_replaceable() {
  local file bytes=0 free
  for file in ${FACT["$1 files"]}; do
    bytes=$((bytes + 3 * $(stat -L -c %s "${file#*=}")))
    remember "$1" "sum.${file%%=*}" "$(sha256sum < "${file#*=}")"
  done
  if ! free=$(on_files "$1" host_free_beside 2> "$SCRATCH/refusal"); then
    problem "$1: $(last_error "$SCRATCH/refusal")"
  elif ((free < bytes)); then
    problem "$1 needs $(mebibytes "$bytes") of free space next to its files, but has $(mebibytes "$free")"
  fi
}

host_free_beside() {
  local path
  for path in "$@"; do
    [[ -f $path && -w ${path%/*} ]] || { echo "$path does not exist, or cannot be replaced" >&2; return 1; }
  done
  for path in "$@"; do host_free "${path%/*}"; done | sort -n | sed -n 1p
}

ABOUT["stage"]="Copy the new files to every host, and keep a copy of the old ones."
step_stage() {
  local host file path
  for host in "${MEMBERS[@]}"; do
    for file in ${FACT["$host files"]}; do
      path=${file%%=*}
      on "$host" host_stage "$RUN" "$path" "${FACT["$host sum.$path"]}" < "${file#*=}"
    done
  done
}

# host_stage RUN PATH SHA-256 gives its standard input the owner and mode of the installed file.
host_stage() {
  host_take_turn
  rm -f "$2.old-$1" "$2.new-$1"
  cp -a "$2" "$2.old-$1"
  cp -pL "$2" "$2.new-$1"
  cat > "$2.new-$1"
  [[ $(sha256sum < "$2.new-$1") == "$3" ]] || { echo "The new ${2##*/} has changed since the plan." >&2; return 1; }
  sync -f "$2.new-$1"
}

remove_staged_files() {
  local host
  for host in "${MEMBERS[@]}"; do
    on_files "$host" host_remove_staged "$RUN" || true
  done
}

host_remove_staged() {
  local path
  for path in "${@:2}"; do
    rm -f "$path.old-$1" "$path.new-$1" "$path.part"
  done
}

ABOUT["install"]="Restart one member at a time with its new files, while all the others serve."
step_install() {
  begin_changes
  roll new
}

# roll old|new begins with a member that is down, and skips those that are finished.
roll() {
  local host
  for host in "${MEMBERS[@]}"; do
    serves "$host" || restart_with "$host" "$1"
  done
  for host in "${MEMBERS[@]}"; do
    on_files "$host" host_has_files "$1-$RUN" || restart_with "$host" "$1"
  done
}

restart_with() {
  # shellcheck disable=SC2046 # a list of hosts
  await_members $(except "$1" "${MEMBERS[@]}")
  say "      $1"
  # Copying comes first, so that a full disk cannot keep the member down.
  on_files "$1" host_copy_files "$2-$RUN"
  stop_members "$1"
  on_files "$1" host_install_files
  start_member "$1"
  await_members "$1"
}

host_has_files() {
  local path
  for path in "${@:2}"; do
    cmp -s "$path" "$path.$1" || return
  done
}

host_copy_files() {
  local path
  for path in "${@:2}"; do
    rm -f "$path.part"
    cp -a "$path.$1" "$path.part"
  done
}

host_install_files() {
  local path
  for path in "$@"; do
    mv -T "$path.part" "$path"
    sync -f "$path"
  done
}

need_new_files() {
  on_files "$1" host_has_files "new-$RUN" || fail "$1 does not have the new files"
}

# begin_undo_rolling needs every host, because only one member may be down at a time.
begin_undo_rolling() {
  local host
  reach_for_undo "${MEMBERS[@]}"
  ((UNRESTORED == 0)) || fail "a rollback restarts members, so it needs every host"
  for host in "${MEMBERS[@]}"; do
    on_files "$host" host_has_old_files "$RUN" || fail "the old files on $host are missing: *.old-$RUN"
  done
  confirm_undo "none."
}

host_has_old_files() {
  local path
  for path in "${@:2}"; do
    [[ -e $path.old-$1 ]] || return
  done
}

finish_undo_rolling() {
  local host
  verify_cluster
  for host in "${MEMBERS[@]}"; do
    reinstate "$host"
  done
}
