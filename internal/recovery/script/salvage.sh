# ---- recover-without-quorum ----

USAGE["recover-without-quorum"]="[--exclude HOST,...] [--gone HOST,...]"
STEPS["recover-without-quorum"]="stop salvage prepare swap start verify-data resume"

# plan_recover_without_quorum [LOST]
plan_recover_without_quorum() {
  local host excluded=${OPTION["exclude"]:-} candidates=() survivors=() size=0 total=0 began newest revision newer=""
  choose_new_members "${1:-}"
  for host in $excluded; do
    among "$host" "${MEMBERS[@]}" || fail "--exclude: $host is not one of ${MEMBERS[*]}"
  done
  for host in $(hosts_with database "${MEMBERS[@]}"); do
    ! among "$host" "$excluded" || continue
    candidates+=("$host")
    total=$((total + ${FACT["$host database"]}))
    ((${FACT["$host database"]} <= size)) || size=${FACT["$host database"]}
  done
  remember run excluded "$excluded"
  if [[ -z $excluded && -n $(hosts_with serves "${candidates[@]}") ]]; then
    fail "there is a quorum on $(hosts_with serves "${candidates[@]}"), so this would lose data for nothing. If its" \
      "data is wrong, name those hosts with --exclude. Run: $SELF status"
  fi
  check_local_space $((total + 2 * size)) "$SCRATCH"
  check_local_space "$total" "$HOME"
  check_new_cluster "$size"
  stop_on_problems

  began=$SECONDS
  for host in "${candidates[@]}"; do
    fetch_database "$host" "$SCRATCH"
    # A member that fails to start for lack of data can leave an empty database.
    if has "$host" log || ((${FACT["$host file-revision"]} > 1)); then survivors+=("$host"); fi
  done
  ((${#survivors[@]} > 0)) || fail "no ${excluded:+other }member has data. Use: $SELF plan restore SNAPSHOT"
  newest=$(newest_of "${survivors[@]}")
  check_minority "$newest" "${survivors[@]}"
  check_survivors_agree "$newest" "${survivors[@]}"
  for host in $(hosts_with log "${survivors[@]}"); do
    choose_metrics_url "$host"
  done
  choose_data "$SCRATCH/$newest.db" true
  check_data "$SCRATCH/$newest.db"
  remember run survivors "${survivors[@]}"

  revision=${FACT["run data-revision"]}
  remember run highest "$(highest_revision)"
  # Each survivor starts and stops once more, and its data is copied again.
  size=5
  [[ ${FACT["$newest platform"]} != pod ]] || size=45
  estimate_downtime $((3 * (SECONDS - began) + size * ${#survivors[@]}))
  remember run loss "writes after revision $revision, the newest on $newest, unless a survivor's log has them as committed."
  for host in $excluded; do
    [[ ${FACT["$host Revision"]:-0} -le $revision ]] || newer+=" The excluded $host has revision ${FACT["$host Revision"]}."
  done
  remember run loss-detail "That includes writes that reached only the lost members, and perhaps the last one before a" \
    "crash.$newer"
  remember run note "If your latest backup has a higher revision than $revision, restore that instead."
}

# fetch_database HOST DIRECTORY
fetch_database() {
  local revision
  on "$1" host_read "${FACT["$1 data"]}/member/snap/db" > "$2/$1.db"
  if revision=$(etcdutl snapshot status "$2/$1.db" -w fields 2> "$SCRATCH/refusal" | field Revision); then
    remember "$1" file-revision "$revision"
  elif has "$1" log; then
    fail "the database of $1 is damaged: $(last_error "$SCRATCH/refusal"). To continue without it, add --exclude $1"
  else
    remember "$1" file-revision 0
  fi
}

newest_of() {
  local host
  for host in "$@"; do echo "${FACT["$host file-revision"]} $host"; done | sort -s -k1,1nr | sed 's/.* //; q'
}

# check_minority NEWEST SURVIVOR... refuses to give up a cluster that only has to be started.
check_minority() {
  local voters intact=()
  if has "$1" members; then voters=$(voters_in "${FACT["$1 members"]}"); else voters=${#HOSTS[@]}; fi
  read -ra intact <<< "$(hosts_with log "${@:2}")"
  ((${#intact[@]} <= voters / 2)) ||
    fail "a majority still has its data, on ${intact[*]}. Start those members, or repair their network, which loses" \
      "nothing. If some cannot start or are corrupt, name them with --exclude"
}

# check_survivors_agree NEWEST SURVIVOR... keeps a corrupt copy from being chosen only because it is the newest.
check_survivors_agree() {
  local host revision own newest
  for host in $(except "$1" "${@:2}"); do
    revision=${FACT["$host file-revision"]}
    own=$(survivor_hash "$host" "$revision")
    newest=$(survivor_hash "$1" "$revision")
    if [[ $own == compacted || ${own#* } != "${newest#* }" ]]; then
      problem "$host, at revision $revision, cannot be compared with $1, at ${FACT["$1 file-revision"]}, because of a" \
        "compaction. If $1 has this cluster's data, add --exclude $host"
    elif [[ $own != "$newest" ]]; then
      problem "$host and $1 have different data at revision $revision, so one is corrupt. Look for disk errors with" \
        "journalctl -k, and name that host with --exclude"
    fi
  done
}

# survivor_hash HOST REVISION prints what hash_at does, or the word compacted. It changes the copy of the database.
survivor_hash() {
  local tool
  if has "$1" responds; then
    hash_at "$1" "$2" 2> "$SCRATCH/refusal" && return
  else
    for tool in etcdutl /opt/etcd-v*/etcdutl; do
      "$tool" hashkv --rev="$2" "$SCRATCH/$1.db" 2> "$SCRATCH/refusal" | awk -F', ' '{ print $1, $3 }' && return
      ! grep -q 'has been compacted' "$SCRATCH/refusal" || break
    done
  fi
  grep -q 'has been compacted' "$SCRATCH/refusal" ||
    fail "several members have data, and comparing them needs etcdutl 3.7, because that of 3.6 panics if a key has a" \
      "lease. Unpack etcd's archive into /opt on this machine, or use --exclude to keep only one member's data"
  echo compacted
}

# choose_metrics_url HOST. Without a quorum, a member that starts serves no client, but it does serve its metrics.
choose_metrics_url() {
  local url listed=${FACT["$1 next.listen-metrics-urls"]:-}
  for url in ${listed//,/ }; do
    if [[ $url == http://* ]]; then
      remember "$1" metrics-url "${url/\/\/0.0.0.0:/\/\/127.0.0.1:}"
      return
    fi
  done
  if [[ ${FACT["$1 platform"]} == pod ]]; then
    problem "etcd.yaml on $1 needs --listen-metrics-urls=http://127.0.0.1:2381, as kubeadm writes it"
    return
  fi
  for url in http://127.0.0.1:{2381,12381}; do
    if [[ $(on "$1" host_probe "$url") == *refused ]]; then
      remember "$1" metrics-url "$url"
      remember "$1" metrics-setting "listen-metrics-urls=$url"
      return
    fi
  done
  problem "$1 needs the port 2381 or 12381 on loopback, for etcd's metrics"
}

# check_quorum_is_lost comes just before the members stop, because a quorum can return after the plan.
check_quorum_is_lost() {
  local host leader
  ! has run excluded || return 0
  for host in ${FACT["run survivors"]}; do
    ! on "$host" host_has_exited etcd || continue
    leader=$(status_of "$host" Leader) || continue
    if [[ $leader != 0 ]] && serves "$host"; then
      fail "the quorum has returned on $host, so nothing has to be recovered"
    fi
  done
}

ABOUT["salvage"]="Start each survivor alone until it has replayed its log, and copy the newest database."
step_salvage() {
  local host newest survivors settings
  read -ra survivors <<< "${FACT["run survivors"]}"
  for host in "${survivors[@]}"; do
    check_fence
    # After a crash, the database lacks the last writes. They are only in the log, which no tool but etcd can apply.
    # The other members are stopped, so no quorum can form and acknowledge more.
    echo 0 > "$SCRATCH/replayed"
    if has "$host" log; then
      read -ra settings <<< "${FACT["$host metrics-setting"]:-}"
      start_member "$host" "${settings[@]}"
      retry "etcd on $host to replay its log. If '$(log_command "$host")' shows damage, roll back, and use --exclude" \
        has_replayed "$host"
      stop_members "$host"
    fi
    fetch_database "$host" "$WORK"
    ((${FACT["$host file-revision"]} >= $(< "$SCRATCH/replayed"))) ||
      fail "etcd on $host was stopped before it had saved its database"
    say "      $host has revision ${FACT["$host file-revision"]}."
  done
  newest=$(newest_of "${survivors[@]}")
  choose_data "$WORK/$newest.db" true
}

has_replayed() { on "$1" host_replayed_revision "${FACT["$1 metrics-url"]}" > "$SCRATCH/replayed"; }

# host_replayed_revision URL fails until etcd has applied all that it knows to be committed. The committed index
# arrives in batches, so it must also have stopped moving.
host_replayed_revision() {
  local before committed applied revision
  before=$(host_progress "$1")
  sleep 2
  [[ $(host_progress "$1") == "$before" ]]
  read -r committed applied revision <<< "$before"
  ((applied >= committed))
  # An empty store is at revision 1, for which its file has no record.
  echo $((revision > 1 ? revision : 0))
}

# shellcheck disable=SC2016 # the program is awk's
host_progress() {
  local address=${1#*://}
  exec 7<> "/dev/tcp/$(tr -d '[]' <<< "${address%:*}")/${address##*:}"
  printf 'GET /metrics HTTP/1.0\r\n\r\n' >&7
  timeout 10 awk '
    $1 == "etcd_server_proposals_committed_total" { committed = $2; found++ }
    $1 == "etcd_server_proposals_applied_total" { applied = $2; found++ }
    $1 == "etcd_debugging_mvcc_current_revision" { revision = $2; found++ }
    END { if (found != 3) exit 1; printf "%.0f %.0f %.0f\n", committed, applied, revision }
  ' <&7
}

undo_recover_without_quorum() { undo_restore; }
