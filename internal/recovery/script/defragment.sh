# ---- defragment ----

USAGE["defragment"]=""
STEPS["defragment"]="save compact defragment disarm verify-size"

plan_defragment() {
  local host other pause
  find_cluster
  check_no_corruption
  for host in "${MEMBERS[@]}"; do
    check_space "${FACT["$host DBSize"]}" "$host"
    ! has_room "$host" "${FACT["$host DBSizeInUse"]}" || continue
    remember run note "Only the compaction shows how much of the data is history. If current keys fill the quota, the run" \
      "stops at disarm, so that you can delete some."
    for other in "${MEMBERS[@]}"; do
      (($(quota_of "$host" live) >= $(quota_of "$other" live))) ||
        fail "the quota on $host, $(quota_of "$host" live), is lower than on $other. Raise its quota-backend-bytes first"
    done
  done
  check_save
  # Deleting keys after a stop frees nothing until the history is compacted again.
  remember run starts-over yes
  pause="a member serves no requests while it is defragmented"
  if ((${#MEMBERS[@]} < 3)); then
    remember run downtime "$pause, and the cluster cannot do without it."
  else
    remember run downtime "none for clients that have several endpoints: $pause."
  fi
  remember run loss "none of the current keys, but all their earlier versions. A watcher that is behind must read its" \
    "keys again."
  remember run result "Every member is below its quota, and accepts writes."
}

# has_room HOST SIZE leaves a tenth of the quota, so that the alarm does not return immediately.
has_room() { (($2 < $(quota_of "$1" live) * 9 / 10)); }

ABOUT["compact"]="Compact the history up to the current revision."
step_compact() {
  local revision source=${FACT["run source"]}
  revision=$(status_of "$source" Revision)
  begin_changes
  ctl "$source" compaction "$revision" --physical --command-timeout=10m 2>&1 | tee "$SCRATCH/compaction" ||
    grep -q 'has been compacted' "$SCRATCH/compaction"
}

ABOUT["defragment"]="Defragment one member at a time, with the leader last, while all the others serve."
step_defragment() {
  local host order=()
  for host in "${MEMBERS[@]}"; do
    if is_leader "$host"; then order+=("$host"); else order=("$host" "${order[@]}"); fi
  done
  for host in "${order[@]}"; do
    await_members "${MEMBERS[@]}"
    # etcdctl waits for this whole time if the member exits meanwhile.
    ctl "$host" defrag --command-timeout="${WAIT}s" 2> "$SCRATCH/refusal" ||
      fail "$host: $(last_error "$SCRATCH/refusal"). See its log: $(log_command "$host"). If it needs more than $WAIT" \
        "seconds, raise WAIT in $SETTINGS_FILE"
  done
}

is_leader() {
  local status
  status=$(ctl "$1" endpoint status -w fields) || fail "etcd on $1 does not respond"
  [[ $(field Leader <<< "$status") == "$(field MemberID <<< "$status")" ]]
}

ABOUT["disarm"]="Disarm the NOSPACE alarm, if every member is below 90% of its quota."
step_disarm() {
  local host size alarms
  for host in "${MEMBERS[@]}"; do
    size=$(status_of "$host" DBSize)
    has_room "$host" "$size" ||
      fail "current keys take $size of the $(quota_of "$host" live) bytes on $host. Delete some. To raise" \
        "quota-backend-bytes instead, roll back first"
  done
  alarms=$(ctl "${FACT["run source"]}" alarm list)
  [[ $alarms != *CORRUPT* ]] || fail "disarming would also clear a CORRUPT alarm. Roll back, and use repair-corruption"
  ctl "${FACT["run source"]}" alarm disarm
  remember run alarms ""
}

ABOUT["verify-size"]="Check that the cluster accepts a write, and that every member has the same data."
step_verify_size() { verify_cluster; }

undo_defragment() {
  reach_for_undo "${MEMBERS[@]}"
  confirm_undo "none."
  await_members "${REACHED[@]}"
  cannot_restore "the compacted history. To read it, restore $WORK/before.db on a separate machine. No key has changed."
}
