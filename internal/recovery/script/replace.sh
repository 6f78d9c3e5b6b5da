# ---- replace-member and repair-corruption ----

USAGE["replace-member"]="HOST... [--gone HOST,...] [--discard]"
STEPS["replace-member"]="save remove join verify-members"

plan_replace_member() {
  local host member name gone=${OPTION["gone"]:-} removed=() voters size running
  for host in "$@"; do
    among "$host" "${HOSTS[@]}" || fail "$host is not in HOSTS, which has ${HOSTS[*]}"
  done
  [[ -n $(except "$*" "${HOSTS[@]}") ]] || fail "no other member could supply the data. Use: $SELF plan restore SNAPSHOT"
  find_cluster "$* $gone"
  check_known "${MEMBERS[@]}" "$@"
  [[ $PROCEDURE == repair-corruption ]] || check_no_corruption
  need_same_data "${MEMBERS[@]}"

  for member in ${FACT["run old-members"]}; do
    host=$(machine_of "$member" "${HOSTS[@]}")
    IFS=, read -r _ name _ <<< "$member"
    if among "${host:-?}" "$* $gone" || among "${name:-${member%%,*}}" "$gone"; then removed+=("${member%%,*}"); fi
  done
  voters=$(voters_in "${FACT["run old-members"]}")
  # The others must keep a quorum when a member stops. Otherwise its own vote is needed to remove it.
  if ((${#MEMBERS[@]} <= voters / 2)); then
    ((${#removed[@]} == 1)) || problem "the other members are not a majority. Replace one member at a time"
    remember run remove-first yes
  fi
  size=${FACT["run size"]}
  running=${FACT["${MEMBERS[0]} Version"]}
  for host in "$@"; do
    [[ $(minor "${FACT["$host version"]}") == "$(minor "$running")" ]] ||
      problem "$host has etcd ${FACT["$host version"]}, but the cluster runs $running"
  done
  if among NOSPACE "${FACT["run alarms"]}"; then check_startable 0 "$@"; else check_startable "$size" "$@"; fi
  check_trust_with_others "$@"
  check_data_movable "$@"
  check_space $((2 * size)) "$@"
  check_peers_reachable "$*" "${MEMBERS[*]} $*"
  check_peers_reachable "${MEMBERS[*]}" "$*"
  check_save
  check_nothing_is_discarded "$@"

  remember run others "${MEMBERS[@]}"
  remember run targets "$@"
  remember run removed "${removed[@]}"
  MEMBERS+=("$@")
  remember run note "A removal cannot be undone. Until the run has finished, the cluster tolerates fewer failures."
  remember run downtime "none, apart from an election of a few seconds if the leader is replaced."
  remember run result "There is a new member on $*."
  remember run leftovers "member.old-* in the data directory of $*"
}

# check_nothing_is_discarded HOST... A quorum is no proof of the right data: a majority can have started empty, or be an
# old site that has come back.
check_nothing_is_discarded() {
  local host source=${FACT["run source"]} ahead discarded="" revisions=""
  for host in $(hosts_with database "$@"); do
    if ! has "$host" Revision && ! has "$host" etcdutl; then
      check_tools etcdutl
      on "$host" host_read "${FACT["$host data"]}/member/snap/db" > "$SCRATCH/$host.db"
      FACT["$host Revision"]=$(etcdutl snapshot status "$SCRATCH/$host.db" -w fields | field Revision) || true
    fi
  done
  ahead=$(hosts_ahead "$source" "$@")
  for host in "$@"; do
    if among "$host" "$ahead" || { has "$host" responds && is_foreign "$host" "$source"; }; then
      discarded+=" $host"
      revisions+=" $host is at revision ${FACT["$host Revision"]}."
    fi
  done
  if [[ -z $discarded ]]; then
    remember run loss "none of the cluster's. Any data that is on $* now is set aside."
  elif [[ -n ${OPTION["discard"]:-} ]]; then
    remember run loss "every write that only the data on$discarded has.$revisions"
  else
    problem "the data on$discarded is newer, or from a different cluster, so it has writes that ${MEMBERS[*]} may lack" \
      "(revision ${FACT["run revision"]}).$revisions Run: $SELF status. If those writes are not needed, add --discard"
  fi
}

check_trust_with_others() {
  export_certificates installed "${MEMBERS[@]}"
  ((PROBLEMS > 0)) || check_trust installed installed "${MEMBERS[@]}" "$@"
}

USAGE["repair-corruption"]="[HOST...] [--discard]"
STEPS["repair-corruption"]="save remove join verify-members"

# The alarm can name a sound member, so the hashes decide.
plan_repair_corruption() {
  local serving agreeing corrupt host
  read -ra serving <<< "$(hosts_with serves "${HOSTS[@]}")"
  ((${#serving[@]} > 0)) || find_cluster
  for host in "${serving[@]}"; do
    ! is_foreign "$host" "${serving[0]}" || fail "$host and ${serving[0]} are in different clusters. Run: $SELF status"
  done
  compare_data "${serving[@]}"
  [[ -z $UNCOMPARABLE ]] || fail "the members' hashes start at different compactions. Write any key, and try again"
  read -ra agreeing <<< "$AGREEING"
  ((${#agreeing[@]} > $(voters_in "${FACT["${agreeing[0]} members"]}") / 2)) ||
    fail "no majority has the same data. Restore a snapshot from before the damage, or keep the member that you trust:" \
      "$SELF plan recover-without-quorum --exclude HOST,HOST"
  for host in "$@"; do
    ! among "$host" "$AGREEING" || fail "$host has the same data as the majority.${DIFFERING:+ Only $DIFFERING differs.}"
  done
  # shellcheck disable=SC2086 # a list of hosts
  read -ra corrupt <<< "$* $(except "$*" $DIFFERING)"
  ((${#corrupt[@]} > 0)) ||
    fail "every serving member has the same data. If a member exits because its data differs, name its host. If the" \
      "alarm is left over from a repair, run etcdctl alarm disarm"
  plan_replace_member "${corrupt[@]}"
  remember run afterward "Clients may have read wrong values, so restart those that cache data, such as kube-apiserver." \
    "Do not trust backups that were taken from ${corrupt[*]}."
}

ABOUT["remove"]="Stop the member, remove it from the cluster, and set its data aside."
step_remove() {
  local host id others targets source=${FACT["run source"]}
  read -ra others <<< "${FACT["run others"]}"
  read -ra targets <<< "${FACT["run targets"]}"
  await_members "${others[@]}"
  begin_changes
  if ! has run remove-first; then
    stop_members "${targets[@]}"
    await_members "$source"
  fi
  for id in ${FACT["run removed"]}; do
    retry "the removal of the member $id" remove_member "$id"
  done
  stop_members "${targets[@]}"
  # The remaining members have the same data, so writes can resume.
  if among CORRUPT "${FACT["run alarms"]}" || [[ $PROCEDURE == repair-corruption ]]; then
    ctl "$source" alarm disarm
  fi
  for host in "${targets[@]}"; do
    on_data "$host" host_set_aside
  done
}

# remove_member ID succeeds if that member has gone.
remove_member() {
  local members
  members=$(ctl "${FACT["run source"]}" member list) || return
  ! grep -q "^$1," <<< "$members" || ctl "${FACT["run source"]}" member remove "$1"
}

# entry_of HOST prints the member that has the host's peer URL, as members_of does.
entry_of() {
  serves "${FACT["run source"]}" && members_of "${FACT["run source"]}" | xargs -n 1 |
    awk -F, -v url="${FACT["$1 peer-url"]}" '$3 == url'
}

ABOUT["join"]="Add it as a learner, which has no vote, start it, and promote it once it has caught up."
step_join() {
  local host cluster
  for host in ${FACT["run targets"]}; do
    # etcd refuses a new member until the others have been connected for five seconds.
    retry "etcd to accept $host as a learner" add_learner "$host"
    cluster=$(ctl "${FACT["run source"]}" member list | awk -F', ' -v new="${FACT["$host name"]}" '
      { count = split($4, urls, ","); for (i = 1; i <= count; i++) printf ",%s=%s", ($3 == "" ? new : $3), urls[i] }')
    start_member "$host" "initial-cluster=${cluster#,}" initial-cluster-state=existing
    retry "$host to catch up (its log: $(log_command "$host"))" promote "$host"
    await_members "$host"
    on "$host" host_clear_override "$UNIT"
    # retire-site has stopped it.
    [[ ${FACT["$host api-server"]:-} != stopped ]] || start_control_plane "$host"
  done
}

add_learner() {
  local entry
  entry=$(entry_of "$1") || return
  [[ -n $entry ]] || ctl "${FACT["run source"]}" member add "${FACT["$1 name"]}" --learner --peer-urls="${FACT["$1 peer-urls"]}"
}

# promote HOST asks the leader. A follower would forward the request without the user that a certificate names.
promote() {
  local entry leader
  entry=$(entry_of "$1") || return
  [[ $entry != *,false ]] || return 0
  leader=$(status_of "${FACT["run source"]}" Leader) || return
  leader=$(members_of "${FACT["run source"]}" | xargs -n 1 | grep "^$(printf %x "$leader"),") || return
  ctl "$(machine_of "$leader" "${MEMBERS[@]}")" member promote "${entry%%,*}"
}

ABOUT["verify-members"]="Check that the cluster ID is the same, and that every member votes and has the same data."
step_verify_members() {
  local id members
  verify_cluster
  members=$(members_of "${FACT["run source"]}")
  for id in ${FACT["run removed"]}; do
    [[ " $members" != *" $id,"* ]] || fail "the old member $id is still in the cluster"
  done
}

undo_replace_member() {
  local host entry targets others
  read -ra targets <<< "${FACT["run targets"]}"
  read -ra others <<< "${FACT["run others"]}"
  reach_for_undo "${MEMBERS[@]}"
  confirm_undo "none."
  for host in "${targets[@]}"; do
    among "$host" "${REACHED[@]}" || continue
    entry=$(entry_of "$host") || fail "the other members have no quorum. Run: $SELF status"
    if [[ -n $entry ]] && among "${entry%%,*}" "${FACT["run removed"]}"; then
      if has "$host" log; then reinstate "$host"; else say "$host had no data, and stays stopped."; fi
    elif [[ $entry == *,false ]]; then
      on "$host" host_clear_override "$UNIT"
      cannot_restore "the old member on $host. Its replacement already votes, and stays."
    else
      [[ -z $entry ]] || retry "the removal of the learner on $host" remove_member "${entry%%,*}"
      stop_members "$host"
      if [[ ${FACT["run old-members"]} == *",${FACT["$host peer-url"]},"* ]]; then
        cannot_restore "the member on $host, because a removed member cannot return. To add a new one:" \
          "$SELF plan replace-member $host"
      fi
    fi
  done
  for entry in ${FACT["run old-members"]}; do
    if ! among "$(machine_of "$entry" "${HOSTS[@]}")" "${MEMBERS[@]}" && [[ $(members_of "${FACT["run source"]}") != *"$entry"* ]]; then
      cannot_restore "the member $(cut -d, -f2 <<< "$entry"), because a removed member cannot return."
    fi
  done
  need_same_data "${others[@]}"
}

undo_repair_corruption() { undo_replace_member; }
