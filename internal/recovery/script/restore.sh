# ---- restore, and the steps that every procedure for a new cluster shares ----

USAGE["restore"]="SNAPSHOT [--gone HOST,...] [--no-checksum]"
STEPS["restore"]="prepare stop swap start verify-data resume"

plan_restore() {
  local snapshot revision size began highest current=""
  [[ -f $1 && -r $1 ]] || fail "cannot read the snapshot $1"
  snapshot=$(realpath "$1")
  size=$(stat -c %s "$snapshot")
  choose_new_members
  check_local_space $((2 * size)) "$SCRATCH"
  check_new_cluster "$size"
  stop_on_problems

  began=$SECONDS
  # A database consists of whole pages, and a snapshot adds 32 bytes.
  if [[ $(head -c 2 "$snapshot" | base64) == H4s= ]]; then
    fail "$1 is compressed. Unpack it first, with gunzip or tar"
  elif ((size < 16384 || size % 512 != 32 && size % 512 != 0)); then
    fail "$1 is truncated, or is not a snapshot"
  elif [[ -z ${OPTION["no-checksum"]:-} ]] && ((size % 512 == 0)); then
    fail "$1 has no checksum, so it may be truncated. If it is a copy of member/snap/db, add --no-checksum"
  fi
  etcdutl snapshot restore "$snapshot" --data-dir "$SCRATCH/trial" --skip-hash-check="${OPTION["no-checksum"]:-false}" \
    > "$SCRATCH/refusal" 2>&1 || fail "$1 cannot be restored: $(last_error "$SCRATCH/refusal")"
  rm -r "$SCRATCH/trial"
  choose_data "$snapshot" "${OPTION["no-checksum"]:-false}"
  check_data "$snapshot"
  revision=${FACT["run data-revision"]}

  highest=$(highest_revision)
  remember run highest "$highest"
  estimate_downtime $((SECONDS - began))
  ((highest == 0)) || current=" The cluster has reached revision $highest."
  remember run loss "every write after revision $revision, which is the snapshot's.$current"
  remember run loss-detail "The file is from $(date -u -r "$snapshot" '+%F %T') UTC (keys: ${FACT["run data-keys"]})."
  note_state_of_cluster
}

highest_revision() {
  local host
  for host in "${MEMBERS[@]}"; do echo "${FACT["$host Revision"]:-0}"; done | sort -n | tail -n 1
}

# note_state_of_cluster says what a restore would change that its operator may not expect.
note_state_of_cluster() {
  local source note=""
  read -r source _ <<< "$(hosts_with serves "${MEMBERS[@]}")"
  if [[ -n $source && -n $(hosts_without serves "${MEMBERS[@]}") ]]; then
    note="The cluster still has a quorum. If its data is right, replace-member repairs it without any loss."
  fi
  if ! has run data-has-users && { [[ -n $(hosts_with certificate-denied "${MEMBERS[@]}") ]] ||
    [[ -n $source && $(ctl "$source" auth status) == *"Status: true"* ]]; }; then
    remember run reminder "The snapshot has authentication disabled. Enable it again before you start your clients."
    note+="${note:+ }${FACT["run reminder"]}"
  fi
  remember run note "$note"
}

# choose_new_members [LOST] sets MEMBERS to every host that is not gone or lost.
choose_new_members() {
  local host gone=${OPTION["gone"]:-}
  # Nothing can check a password against the data before that data has a quorum.
  remember run certificate-only yes
  unset ETCDCTL_USER ETCDCTL_PASSWORD
  check_tools etcdutl
  for host in $(hosts_with unreachable "${HOSTS[@]}"); do
    among "$host" "$gone ${1:-}" ||
      problem "$host cannot be inspected: ${FACT["$host unreachable"]}. If it is destroyed, add --gone $host. If it" \
        "could return with the old cluster, use fence-site"
  done
  for host in $gone; do
    if has "$host" running || has "$host" log; then
      problem "$host is not gone: it runs etcd or has data, so it could form a second cluster. Leave out --gone"
    fi
  done
  read -ra MEMBERS <<< "$(except "$gone ${1:-}" "${HOSTS[@]}")"
  ((${#MEMBERS[@]} > 0)) || problem "no host is left for the new cluster"
  for host in $(hosts_with certificate-denied "${MEMBERS[@]}"); do
    # A snapshot can have other users than the cluster, so check_data has the last word on a restore.
    if [[ $PROCEDURE == restore ]]; then FACT["$host denied"]=""; else FACT["$host denied"]=yes; fi
  done
  stop_on_problems
  check_known "${MEMBERS[@]}"
  remember run absent "$gone ${1:-}"
  remember run starts-over yes
  remember run cleaner remove_prepared_data
}

# check_new_cluster SIZE
check_new_cluster() {
  local host api_servers=()
  for host in "${MEMBERS[@]}"; do
    [[ $(minor "${FACT["$host etcdutl"]}") == "$(minor "${FACT["$host version"]}")" ]] ||
      problem "$host has etcd ${FACT["$host version"]}, and needs etcdutl of that minor version, but has" \
        "${FACT["$host etcdutl"]:-none}. Another version can report success, and write data on which etcd panics"
  done
  check_startable "$1" "${MEMBERS[@]}"
  check_data_movable "${MEMBERS[@]}"
  check_space $((2 * $1)) "${MEMBERS[@]}"
  check_peers_reachable "${MEMBERS[*]}" "${MEMBERS[*]}"

  for host in $(hosts_with api-server "${MEMBERS[@]}") $(except "${MEMBERS[*]} ${FACT["run absent"]}" "${API_SERVERS[@]}"); do
    api_servers+=("$host")
    if has "$host" unreachable; then
      problem "the API server $host cannot be inspected: ${FACT["$host unreachable"]}"
    elif ! has "$host" api-server; then
      problem "$host is in API_SERVERS, but has no kube-apiserver.yaml"
    elif ! has "$host" kubelet; then
      problem "the kubelet on $host is not running, so it cannot stop or start the control plane"
    elif ! has "$host" kubectl; then
      problem "$host needs kubectl and /etc/kubernetes/admin.conf, to check its API server"
    elif has "$host" pem.admin && ! base64 -d <<< "${FACT["$host pem.admin"]}" | openssl x509 -noout -checkend 0; then
      problem "the certificate in admin.conf on $host has expired. Run kubeadm certs renew all there"
    fi
  done
  remember run api-servers "${api_servers[@]}"
}

# choose_data FILE SKIP-HASH-CHECK
choose_data() {
  local status host storage
  status=$(etcdutl snapshot status "$1" -w fields 2> "$SCRATCH/refusal") ||
    fail "$1 is damaged: $(last_error "$SCRATCH/refusal")"
  storage=$(field Version <<< "$status")
  for host in "${MEMBERS[@]}"; do
    ! is_older "${FACT["$host version"]}" "${storage:-0}" ||
      fail "the data is from etcd $(minor "$storage"), but $host has ${FACT["$host version"]}"
  done
  remember run data-file "$1"
  remember run data-unchecked "$2"
  remember run data-sum "$(sha256sum < "$1")"
  remember run data-revision "$(field Revision <<< "$status")"
  remember run data-keys "$(field Keys <<< "$status")"
}

# check_data FILE checks the members, the users and the owner of the data. It reads the records in the file itself,
# since no tool shows them without a quorum. Free pages can hold outdated records, so a doubt is settled on a
# defragmented copy.
check_data() {
  local file=$1 unlisted user host
  if [[ -n $(unlisted_members "$file") ]] || has_authentication "$file"; then
    file=$SCRATCH/defragmented/member/snap/db
    mkdir -p "${file%/db}"
    cp "$1" "$file"
    etcdutl defrag --data-dir "$SCRATCH/defragmented"
  fi
  unlisted=$(unlisted_members "$file")
  [[ -z $unlisted ]] ||
    problem "HOSTS lacks the members $unlisted, which could keep the old cluster running. Add their machines. If they" \
      "are destroyed or were removed, add --gone ${unlisted// /,}"
  if has_authentication "$file"; then
    remember run data-has-users yes
    user=$(common_name "${ETCDCTL_CERT:-/dev/null}") || true
    has_root_role "$file" "$user" ||
      problem "the data has authentication enabled, and your certificate's name, '$user', is no user with the root" \
        "role. A password cannot work without a quorum, so set ETCDCTL_CERT and ETCDCTL_KEY in $SETTINGS_FILE to a" \
        "certificate from etcd's CA with CN=root"
    for host in "${MEMBERS[@]}"; do
      [[ ${FACT["$host next.client-cert-auth"]:-} == true && ${FACT["$host client-url"]} == https:* ]] ||
        problem "the data has authentication enabled, so $host needs TLS and client-cert-auth=true"
    done
  fi
  if ! has run api-servers && [[ -z $API_SERVERS_STATED ]] && grep -aq /registry/namespaces/kube-system "$file"; then
    problem "the data belongs to Kubernetes, whose control plane must stop meanwhile. In $SETTINGS_FILE, list its nodes" \
      "in API_SERVERS. If kubeadm does not run them, stop them yourself, and write API_SERVERS=none"
  fi
  rm -rf "$SCRATCH/defragmented"
}

# member_names FILE
member_names() { { grep -aoE '"name":"[^"]+","clientURLs"' "$1" || true; } | cut -d'"' -f4 | sort -u; }

# unlisted_members FILE prints the members, of the data or of the running cluster, that the plan does not account for.
unlisted_members() {
  local host found names listed=${FACT["run absent"]} unnamed=0 unlisted
  found=$(member_names "$1")
  for host in $(hosts_with members "${MEMBERS[@]}"); do
    found+=$'\n'$(xargs -n 1 <<< "${FACT["$host members"]}" | cut -d, -f2)
  done
  read -ra names <<< "$(sort -u <<< "$found" | xargs)"
  for host in "${HOSTS[@]}"; do
    listed+=" ${FACT["$host name"]:-${host#*@}}"
    # A host that cannot be asked for its member's name may stand for any one member.
    has "$host" name || among "${host#*@}" "${names[@]}" || unnamed=$((unnamed + 1))
  done
  unlisted=$(except "$listed" "${names[@]}")
  (($(wc -w <<< "$unlisted") <= unnamed)) || echo "$unlisted"
}

# In bbolt, a value follows its key, and the next key follows that value.
has_authentication() { grep -aq $'authEnabled\001authRevision' "$1"; }

# has_root_role FILE USER matches the user's authpb.User: its name, perhaps a password's hash, and its roles.
has_root_role() {
  [[ $2 == root ]] && return # etcd does not enable authentication without that user and role
  local name
  name=${2//[^A-Za-z0-9_-]/.}
  [[ -n $name ]] && tr '\n\000' '\001\n' < "$1" |
    grep -acE "$name"$'\001.'"$name"$'(\022.[[:graph:]]+)?(\032.[^"[:cntrl:]]+)*\032\004root' > /dev/null
}

# estimate_downtime SECONDS adds the waits for the supervisors to the time that the data needs. A kubelet looks at its
# manifests every 20 seconds.
estimate_downtime() {
  local seconds=$((10 + $1)) host
  for host in "${MEMBERS[@]}"; do
    [[ ${FACT["$host platform"]} != pod ]] || seconds=$((50 + $1))
  done
  ! has run api-servers || seconds=$((seconds + 50))
  remember run downtime "about $(((seconds + 9) / 10 * 10)) seconds. Before you continue, stop every" \
    "client${FACT["run api-servers"]:+ other than the control plane on ${FACT["run api-servers"]}}, and any backup job."
}

ABOUT["prepare"]="Restore the data next to the old data on every host, with a new cluster token and a higher revision."
step_prepare() {
  local host highest=${FACT["run highest"]} current url cluster="" token id
  ((${FACT["run data-revision"]} <= highest)) || highest=${FACT["run data-revision"]}
  for host in "${MEMBERS[@]}"; do
    if [[ $PROCEDURE == restore ]] && has "$host" responds && current=$(status_of "$host" Revision); then
      ((current <= highest)) || highest=$current
    fi
    for url in ${FACT["$host peer-urls"]//,/ }; do
      cluster+=,${FACT["$host name"]}=$url
    done
  done
  # The token keeps the old members out, and the revision makes clients discard their caches.
  token=$RUN-$RANDOM$RANDOM
  RESTORE_FLAGS=(--initial-cluster "${cluster#,}" --initial-cluster-token "$token" --mark-compacted
    --bump-revision $((highest + BUMP - ${FACT["run data-revision"]})) --skip-hash-check="${FACT["run data-unchecked"]}")
  together prepare_member "${MEMBERS[@]}"
  id=$(sed -n 's/.*"cluster-id": *"\([0-9a-f]*\)".*/\1/p' "$SCRATCH"/*.restore | sort -u)
  [[ $id =~ ^[0-9a-f]+$ ]] || fail "the restored members do not have one cluster ID: $id"
  remember run cluster "$(printf %u "0x$id")"
  remember run revision $((highest + BUMP))
  remember run alarms ""
}

prepare_member() {
  on "$1" host_prepare "$RUN" "${FACT["$1 data"]}" "${FACT["$1 separate-wal"]:-}" "${FACT["run data-sum"]}" \
    --name "${FACT["$1 name"]}" --initial-advertise-peer-urls "${FACT["$1 peer-urls"]}" "${RESTORE_FLAGS[@]}" \
    < "${FACT["run data-file"]}" 2>&1 | tee "$SCRATCH/$1.restore"
}

# host_prepare RUN DATA WAL SHA-256 FLAG... restores its standard input.
host_prepare() {
  local work=$2/restore-$1 flags=("${@:5}")
  host_remove_prepared "$1" "$2" "$3"
  mkdir "$work"
  cat > "$work/db"
  [[ $(sha256sum < "$work/db") == "$4" ]] || { echo "The snapshot has changed since the plan." >&2; return 1; }
  [[ -z $3 ]] || flags+=(--wal-dir "$3.new-$1")
  etcdutl snapshot restore "$work/db" --data-dir "$work/data" "${flags[@]}"
  mv -T "$work/data/member" "$2/member.new-$1"
  chown -R --reference="$2" "$2/member.new-$1" ${3:+"$3.new-$1"}
  rm -r "$work"
}

# host_remove_prepared RUN DATA WAL
host_remove_prepared() {
  host_take_turn
  rm -rf "$2/restore-$1" "$2/member.new-$1" ${3:+"$3.new-$1" "$3.new-$1.tmp"}
}

remove_prepared_data() {
  local host
  for host in "${MEMBERS[@]}"; do
    on "$host" host_remove_prepared "$RUN" "${FACT["$host data"]}" "${FACT["$host separate-wal"]:-}" || true
  done
}

ABOUT["stop"]="Stop the Kubernetes control plane, if there is one, and every member."
step_stop() {
  local host
  check_fence
  [[ $PROCEDURE == restore ]] || check_quorum_is_lost
  begin_changes
  # shellcheck disable=SC2086 # a list of hosts
  stop_control_plane ${FACT["run api-servers"]}
  stop_members "${MEMBERS[@]}"
}

# stop_control_plane HOST... leaves other static Pods, such as kube-vip, alone.
stop_control_plane() {
  local host
  for host in "$@"; do
    on "$host" host_move_manifests manifests stopped kube-{apiserver,controller-manager,scheduler}
  done
  for host in "$@"; do
    retry "kube-apiserver to exit on $host" on "$host" host_has_exited kube-apiserver
  done
}

start_control_plane() { on "$1" host_move_manifests stopped manifests kube-{apiserver,controller-manager,scheduler}; }

ABOUT["swap"]="Set the old data aside, and move the new data into its place."
step_swap() {
  local host
  check_fence
  for host in "${MEMBERS[@]}"; do
    on "$host" host_free / > /dev/null || fail "$host cannot be reached"
    on "$host" host_has_exited etcd && continue
    [[ -e $WORK/decided ]] || fail "etcd has been started on $host. Continue the run, which then begins again"
    fail "etcd has been started on $host, while the data is partly swapped. Stop it"
  done
  : > "$WORK/decided"
  for host in "${MEMBERS[@]}"; do
    on_data "$host" host_swap > "$WORK/old-on-$host.part"
    mv "$WORK/old-on-$host.part" "$WORK/old-on-$host"
  done
}

host_swap() {
  local part
  for part in "${@:2}"; do
    [[ -d $part.new-$1 || -d $part.old-$1 ]] || { echo "$part.new-$1 is missing." >&2; return 1; }
  done
  host_set_aside "$@"
  for part in "${@:2}"; do
    [[ ! -d $part.new-$1 ]] || mv -T "$part.new-$1" "$part"
    sync -f "$part"
  done
  host_list_old "$@"
}

ABOUT["start"]="Start the members, and clear any alarm that came with the data."
step_start() {
  local host
  check_fence
  for host in "${MEMBERS[@]}"; do
    start_member "$host"
  done
  await_members "${MEMBERS[@]}"
  # The data fits the quota, and is the same on all members, so neither alarm still holds.
  ctl "${MEMBERS[0]}" alarm disarm > "$SCRATCH/alarms"
  if grep -q CORRUPT "$SCRATCH/alarms"; then
    say "      The data had a CORRUPT alarm. Check your most important keys."
  fi
}

ABOUT["verify-data"]="Check the cluster ID, the revision, the number of keys and the hash on every member."
step_verify_data() {
  local host count keys=${FACT["run data-keys"]}
  check_fence
  verify_cluster
  for host in "${MEMBERS[@]}"; do
    if ! count=$(ctl "$host" get '' --prefix --count-only --rev="${FACT["run revision"]}" -w fields 2> "$SCRATCH/refusal"); then
      # Clients have gone on for long enough during an interruption, so only the hashes can still be compared.
      grep -q 'has been compacted' "$SCRATCH/refusal" || fail "$host: $(last_error "$SCRATCH/refusal")"
      continue
    fi
    count=$(field Count <<< "$count")
    # After an earlier bump, snapshot status counts one key that no client can see.
    ((count == keys || count == keys - 1)) || fail "$host has $count keys, but the data has $keys"
  done
  remember run result "The cluster has every write up to revision ${FACT["run data-revision"]}, and" \
    "continues from revision ${FACT["run revision"]}."
}

ABOUT["resume"]="Start the Kubernetes control plane, if there is one, and wait until it is ready."
step_resume() {
  local host address
  check_fence
  for host in ${FACT["run api-servers"]}; do
    start_control_plane "$host"
  done
  for host in ${FACT["run api-servers"]}; do
    address=${FACT["$host api-address"]:-localhost}
    [[ $address != *:* ]] || address="[$address]"
    retry "the API server on $host" on "$host" host_api_is_ready "https://$address:${FACT["$host api-port"]:-6443}"
  done
  local next="Start your clients, and take a backup."
  ! has run api-servers || next="Restart the kubelet on every node. $next"
  ! has run reminder || next="${FACT["run reminder"]} $next"
  ! has run lost || next+=" Keep ${FACT["run lost"]} off. When that site is back: $SELF plan retire-site ${FACT["run lost"]}"
  remember run afterward "$next"
  remember run leftovers "member.old-$RUN in each data directory"
}

host_api_is_ready() { kubectl --kubeconfig /etc/kubernetes/admin.conf -s "$1" --request-timeout=5s get --raw /readyz; }

undo_restore() {
  local host swapped=() api_servers=() loss=none.
  # shellcheck disable=SC2046,SC2086 # lists of hosts
  reach_for_undo "${MEMBERS[@]}" $(except "${MEMBERS[*]}" ${FACT["run api-servers"]})
  for host in "${REACHED[@]}"; do
    ! among "$host" "${FACT["run api-servers"]}" || api_servers+=("$host")
    among "$host" "${MEMBERS[@]}" || continue
    need_old_data "$host"
    [[ ! -s $SCRATCH/old ]] || swapped+=("$host")
  done
  if [[ -e $WORK/begun-start ]]; then
    loss="every write to the new cluster, which remains only in *.discarded-$RUN. The revision falls, so stop your"
    loss+=" clients first, and restart them and every kubelet afterward."
  fi
  confirm_undo "$loss"
  [[ ! -e $WORK/begun-resume ]] || stop_control_plane "${api_servers[@]}"
  stop_members "${swapped[@]}"
  for host in "${swapped[@]}"; do
    rm -f "$WORK/old-on-$host"
    on_data "$host" host_put_back
  done
  for host in "${REACHED[@]}"; do
    among "$host" "${MEMBERS[@]}" || continue
    on "$host" host_remove_prepared "$RUN" "${FACT["$host data"]}" "${FACT["$host separate-wal"]:-}"
    if has "$host" log; then
      reinstate "$host"
    else
      stop_members "$host"
      say "$host had no data. It stays stopped, because an empty member could found a new cluster."
    fi
  done
  for host in "${api_servers[@]}"; do
    [[ ${FACT["$host api-server"]} != manifests ]] || start_control_plane "$host"
  done
}

# need_old_data HOST lists the data that the run has set aside in $SCRATCH/old, and fails if any of it has gone.
need_old_data() {
  on_data "$1" host_list_old > "$SCRATCH/old"
  [[ ! -e $WORK/old-on-$1 ]] || cmp -s "$WORK/old-on-$1" "$SCRATCH/old" ||
    fail "the old data on $1 is missing or incomplete. $WORK/old-on-$1 lists what it must have"
}
