# ---- Checks that plans share. Whatever would stop a later step must stop the plan. ----

# MEMBERS has the hosts of the cluster that a procedure leaves behind.
MEMBERS=()
# RESERVE leaves room for etcd's log files, which take 64 MB each.
RESERVE=268435456

# check_tools TOOL... looks at this machine.
check_tools() {
  local tool version
  for tool in "$@"; do
    version=$("$tool" version 2> /dev/null | sed -n "s/^$tool version: //p") || true
    among "$(minor "$version")" "$TESTED_VERSIONS" ||
      problem "this machine needs $tool ${TESTED_VERSIONS/ / or }, but has ${version:-none}. Take it from the archive" \
        "of your etcd version, at https://github.com/etcd-io/etcd/releases"
  done
}

# check_known HOST... fails unless the plan can tell what runs on each host, and how.
check_known() {
  local host key
  for host in "$@"; do
    if has "$host" unreachable; then
      problem "$host cannot be inspected: ${FACT["$host unreachable"]}"
    elif ! has "$host" platform; then
      problem "$(platform_advice "$host")"
    elif has "$host" problem; then
      while read -r key; do problem "$host: $key"; done < <(problems_of "$host")
    elif has "$host" denied; then
      problem "$host: $(credentials_advice "$host")"
    else
      for key in name data-dir initial-advertise-peer-urls; do
        has "$host" "next.$key" || problem "$host: etcd's settings must state $key"
      done
    fi
  done
  stop_on_problems
  for host in "$@"; do
    among "$(minor "${FACT["$host version"]}")" "$TESTED_VERSIONS" ||
      problem "$host has etcd ${FACT["$host version"]:-of no known version}, but this script needs ${TESTED_VERSIONS/ / or }"
    check_settings "$host"
  done
  for key in name peer-url client-url; do
    for host in "$@"; do echo "${FACT["$host $key"]}"; done | sort | uniq -d > "$SCRATCH/duplicates"
    [[ ! -s $SCRATCH/duplicates ]] || problem "several hosts have the ${key/-url/ URL} $(xargs < "$SCRATCH/duplicates")"
  done
  stop_on_problems
}

# check_settings HOST refuses a setting whose effect on the procedure is unknown or harmful.
check_settings() {
  local key value reported=""
  while read -r key value; do
    REASON=""
    find_unhandled "$key" "$value"
    if [[ -n $REASON ]] && ! among "$key" "$reported"; then
      reported+=" $key"
      [[ ${FACT["$1 next.$key"]:-} == "$value" ]] || REASON+=" Only its process still has that setting, so restart it."
      problem "$1 has the setting $key. $REASON"
    fi
  done <<< "$(sed -nE 's/^[^ ]+ (next|live)\.//p' "$SCRATCH/$1.facts" | sort -u)"
  has "$1" running || return 0
  for key in name data-dir wal-dir initial-advertise-peer-urls advertise-client-urls listen-peer-urls listen-client-urls; do
    [[ ${FACT["$1 live.$key"]:-} == "${FACT["$1 next.$key"]:-}" ]] ||
      problem "etcd on $1 runs with $key='${FACT["$1 live.$key"]:-}', but would start again with" \
        "'${FACT["$1 next.$key"]:-}'. Correct its settings, or restart it"
  done
}

# find_unhandled KEY VALUE sets REASON if the procedure cannot go ahead with that setting.
find_unhandled() {
  case $1=${2,,} in
    *= | *=false | *=off | *=0) ;;
    force-new-cluster=*) REASON="Every start would drop the other members, so remove it." ;;
    unsafe-no-fsync=*) REASON="The plan cannot tell which writes are on its disk, so remove it." ;;
    discovery-fallback=* | discovery-proxy=*) ;;
    discovery*) [[ ${STEPS["$PROCEDURE"]} != *join* ]] || REASON="A member cannot join with it, so remove it." ;;
    peer-auto-tls=* | *-allowed-cn=* | *-allowed-hostname=*)
      [[ $PROCEDURE != rotate-certificates ]] || unless_accepted "$1"
      ;;
    backend-batch-interval=*) [[ ${STEPS["$PROCEDURE"]} != *salvage* ]] || unless_accepted "$1" ;; # delays the replay's commit
    name=* | data-dir=* | wal-dir=* | config-file=* | initial-* | listen-* | advertise-client-urls=*) ;;
    *cert-file=* | *key-file=* | *trusted-ca-file=* | *client-cert-auth=* | cipher-suites=* | tls-m*) ;;
    auth-token* | auto-compaction-* | backend-* | bcrypt-cost=* | bootstrap-defrag-* | compact* | corrupt-check-*) ;;
    cors=* | distributed-tracing-* | downgrade-check-* | election-timeout=* | enable-* | experimental-*) ;;
    feature-gates=* | grpc-keepalive-* | heartbeat-interval=* | host-whitelist=* | log* | max-* | memory-mlock=*) ;;
    metrics=* | peer-skip-client-san-* | pre-vote=* | proxy-* | quota-backend-bytes=* | raft-*-timeout=*) ;;
    self-signed-cert-validity=* | snapshot-* | socket-reuse-* | strict-reconfig-check=* | v2-deprecation=*) ;;
    unsupported-arch=* | warning-* | watch-progress-notify-interval=*) ;;
    *) unless_accepted "$1" ;;
  esac
}

unless_accepted() {
  among "$1" "$ACCEPT" ||
    REASON="$PROCEDURE does not handle it. Remove it, or, if it cannot matter, add ACCEPT=$1 to $SETTINGS_FILE."
}

# check_startable SIZE HOST... checks what members need in order to start, with a database of that size.
check_startable() {
  local host quota
  for host in "${@:2}"; do
    if [[ ${FACT["$host platform"]} == pod ]]; then
      has "$host" kubelet || problem "the kubelet on $host is not running, so it cannot stop or start etcd"
    elif has "$host" refusal; then
      problem "etcd on $host would not start: ${FACT["$host refusal"]}"
    fi
    check_directory "$host" data "${FACT["$host data"]}"
    if has "$host" separate-wal; then
      check_directory "$host" wal "$(dirname "${FACT["$host separate-wal"]}")"
    fi
    quota=$(quota_of "$host")
    (($1 < quota)) ||
      problem "the data takes $1 bytes, but the quota on $host is $quota. Raise its quota-backend-bytes"
  done
  check_installed_certificates "${@:2}"
}

quota_of() {
  local quota=${FACT["$1 ${2:-next}.quota-backend-bytes"]:-0}
  [[ $quota =~ ^[1-9][0-9]*$ ]] || quota=2147483648
  echo "$quota"
}

# flags_of HOST prints the settings of the next start as flags.
flags_of() { sed -nE 's/^[^ ]+ next\.([^ ]+) (.+)/--\1=\2/p' "$SCRATCH/$1.facts" | sort; }

# check_directory HOST data|wal PATH
check_directory() {
  local user=${FACT["$1 user"]}
  if ! has "$1" "$2-owner"; then
    problem "$1 has no $3. Mount its disk, or create it for the user $user"
  elif [[ $user != root ]] && ! among "$user" "${FACT["$1 $2-owner"]}"; then
    problem "$3 on $1 must belong to the user $user, as which etcd runs"
  fi
}

# check_data_movable HOST...
check_data_movable() {
  local host
  for host in "$@"; do
    ! has "$host" wal-is-fixed ||
      problem "the wal-dir of $host is a mount point or a link. etcd replaces that directory when it creates a log," \
        "so use a subdirectory"
  done
}

# check_space BYTES HOST...
check_space() {
  local host
  for host in "${@:2}"; do
    ! has "$host" free || check_free "${FACT["$host data"]} on $host" "${FACT["$host free"]}" "$1"
    ! has "$host" wal-free || check_free "${FACT["$host separate-wal"]} on $host" "${FACT["$host wal-free"]}" 0
  done
}

# check_local_space BYTES DIRECTORY
check_local_space() { check_free "$2 on this machine" "$(host_free "$2")" "$1"; }

# check_free PLACE FREE NEEDED
check_free() {
  (($2 >= $3 + RESERVE)) || problem "$1 needs $(mebibytes $(($3 + RESERVE))) of free space, but has $(mebibytes "$2")"
}

# check_peers_reachable FROM-LIST TO-LIST. A refused connection only means that the member is down.
check_peers_reachable() {
  local host other urls url
  for host in $1; do
    urls=()
    for other in $2; do
      [[ $other == "$host" ]] || urls+=("${FACT["$other peer-url"]}")
    done
    on "$host" host_probe "${urls[@]}" > "$SCRATCH/probes"
    while read -r url _; do
      problem "$host cannot connect to the peer URL $url"
    done < <(grep ' dropped$' "$SCRATCH/probes")
  done
}

# find_cluster [LIST] sets MEMBERS to the hosts of a cluster that has a quorum, apart from the hosts and names in the
# list. All of those must be healthy, unless the procedure is a backup.
find_cluster() {
  local member host name group source
  for host in $(hosts_with denied "${HOSTS[@]}"); do
    fail "$host: $(credentials_advice "$host")"
  done
  read -ra group <<< "$(except "${1:-}" "${HOSTS[@]}")"
  read -ra group <<< "$(main_group "${group[@]}")"
  read -r source _ <<< "$(hosts_with serves "${group[@]}")"
  [[ -n $source ]] || fail "$PROCEDURE needs a quorum, but no ${1:+other }member serves requests. Run: $SELF status"
  MEMBERS=()
  for member in ${FACT["$source members"]}; do
    host=$(machine_of "$member" "${HOSTS[@]}")
    IFS=, read -r _ name _ <<< "$member"
    if [[ -n $host ]] && among "$host" "${1:-}" || among "${name:-${member%%,*}}" "${1:-}"; then
      continue
    elif [[ -n $host ]] && among "$host" "${group[@]}" && has "$host" serves; then
      MEMBERS+=("$host")
    elif [[ $PROCEDURE == back-up ]]; then
      say "The member ${name:-${member%%,*}} does not serve requests, so its data is not compared."
    elif [[ -z $host ]]; then
      problem "the machine of the member ${name:-${member%%,*}} is not in HOSTS, or cannot be inspected"
    else
      problem "the member on $host must be healthy, but its state is '$(state_of "$host")'. Run: $SELF status"
    fi
  done
  for host in $(hosts_with serves "${HOSTS[@]}"); do
    among "$host" "${MEMBERS[*]} ${1:-}" || problem "$host is in a different cluster. Run: $SELF status"
  done
  stop_on_problems
  read -ra MEMBERS <<< "$(except "$(except "${MEMBERS[*]}" "${HOSTS[@]}")" "${HOSTS[@]}")" # in the order of HOSTS
  check_known "${MEMBERS[@]}"
  remember run source "$source"
  remember run cluster "${FACT["$source ClusterID"]}"
  remember run revision "${FACT["$source Revision"]}"
  remember run size "${FACT["$source DBSize"]}"
  remember run alarms "${FACT["$source alarms"]}"
  remember run old-members "${FACT["$source members"]}"
}

# check_no_corruption is for the procedures that would spread it, or hide it.
check_no_corruption() {
  ! among CORRUPT "${FACT["run alarms"]}" || fail "the cluster has a CORRUPT alarm. See: $SELF plan repair-corruption"
}

ABOUT["save"]="Save a snapshot in the run's directory, as a last resort."
check_save() { check_local_space "${FACT["run size"]}" "$HOME"; }
step_save() {
  [[ -e $WORK/before.db ]] || ctl "${FACT["run source"]}" snapshot save "$WORK/before.db" --command-timeout=10m
}

# need_room HOST. On a full disk, etcd starts and serves until its database has to grow, and then exits.
need_room() {
  local path free
  for path in "${FACT["$1 data"]}" "${FACT["$1 separate-wal"]:-}"; do
    [[ -n $path ]] || continue
    free=$(on "$1" host_free "$path")
    ((free >= 16 * 1024 * 1024)) || fail "the disk of $path on $1 is full, so etcd may exit at any time. Free some space"
  done
}

# verify_cluster judges the cluster as it is: its members, their disks, its ID, its revision, a write, and the data.
verify_cluster() {
  local host status expected="" members
  for host in "${MEMBERS[@]}"; do
    expected+="${FACT["$host name"]},false"$'\n'
  done
  for host in "${MEMBERS[@]}"; do
    await_members "$host"
    status=$(ctl "$host" endpoint status -w fields)
    [[ $(field ClusterID <<< "$status") == "${FACT["run cluster"]}" ]] || fail "$host has the wrong cluster ID"
    [[ $(field Revision <<< "$status") -ge ${FACT["run revision"]} ]] || fail "the revision on $host is too low"
    members=$(members_of "$host")
    [[ $PROCEDURE == back-up || $(xargs -n 1 <<< "$members" | cut -d, -f2,4 | sort) == "$(printf %s "$expected" | sort)" ]] ||
      fail "$host lists other members than the plan: $members"
    [[ $PROCEDURE == back-up ]] || need_room "$host"
  done
  # A backup changes nothing, and a cluster that was over its quota before the run still is.
  if [[ $PROCEDURE != back-up ]] && ! among NOSPACE "${FACT["run alarms"]}"; then
    retry "a write to succeed" ctl "${MEMBERS[0]}" put procedure-check "$RUN"
    ctl "${MEMBERS[0]}" del procedure-check
  fi
  need_same_data "${MEMBERS[@]}"
}
