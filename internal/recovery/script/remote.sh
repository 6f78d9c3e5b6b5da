# ---- Reaching a host and its member ----

# on HOST FUNCTION ARGUMENT... runs a function as root on a host, which needs no copy of this script. Such a function's
# name starts with host_. It sees its arguments and other host_ functions, but no variable of this script.
on() {
  local script command quote="'\\''"
  script="set -euo pipefail; shopt -s inherit_errexit nullglob; umask 077
export LC_ALL=C PATH=\$PATH:/usr/local/bin
$(definitions "$2")
$(printf '%q ' "${@:2}")"
  command="\$([ \"\$(id -u)\" = 0 ] || echo sudo -n) bash -c '${script//\'/"$quote"}'"
  if is_local "$1"; then
    bash -c "$command"
  else
    # shellcheck disable=SC2029 # the command is quoted for the remote shell above
    ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=5 -o ServerAliveCountMax=3 "$1" "$command"
  fi
}

# definitions FUNCTION prints a function, and the host_ functions that it needs.
definitions() {
  local found=$1 known="" text
  until [[ $found == "$known" ]]; do
    known=$found
    text=$(for name in $known; do declare -f "$name"; done)
    found=$(grep -oE 'host_[a-z_]+' <<< "$text" | sort -u)
  done
  printf '%s\n' "$text"
}

is_local() { [[ $1 == "$HOSTNAME" || $1 == localhost ]]; }

# ctl HOST ARGUMENT... sends a request to that member only.
ctl() { ETCDCTL_ENDPOINTS=${FACT["$1 client-url"]} etcdctl "${@:2}"; }

# serves HOST makes a linearizable read, which needs a quorum.
serves() { ctl "$1" get procedure-check > /dev/null; }

# status_of HOST FIELD
status_of() { ctl "$1" endpoint status -w fields | field "$2"; }

# hash_at HOST REVISION prints the hash of the keys, and the revision up to which they are compacted.
hash_at() {
  ctl "$1" endpoint hashkv --rev="$2" --command-timeout=10m -w json |
    sed -E 's/.*"hash":([0-9]+).*"compact_revision":(-?[0-9]+).*/\1 \2/'
}

# members_of HOST prints ID,NAME,PEER-URL,IS-LEARNER for each member. It needs no quorum.
members_of() {
  ctl "$1" member list --consistency=s |
    awk -F', ' '{ sub(/,.*/, "", $4); print $1 "," $3 "," $4 "," $6 }' | sort | xargs
}

# stop_members HOST... tells all supervisors first, because a kubelet can take 20 seconds to notice.
stop_members() {
  local host
  for host in "$@"; do
    on "$host" host_stop "${FACT["$host platform"]}" "$UNIT"
  done
  for host in "$@"; do
    retry "etcd to exit on $host" on "$host" host_has_exited etcd
  done
}

# start_member HOST [SETTING=VALUE...]. Under systemd, the settings last until host_clear_override.
start_member() {
  if [[ ${FACT["$1 platform"]} == pod ]]; then
    on "$1" host_start_pod "${@:2}"
  else
    on "$1" host_start_unit "$UNIT" "${FACT["$1 exec-start"]}" "${FACT["$1 next.config-file"]:-}" "${@:2}"
  fi
}

await_members() {
  local host
  for host in "$@"; do
    retry "etcd on $host to serve requests (its log: $(log_command "$host"))" serves "$host"
  done
}

log_command() {
  if [[ ${FACT["$1 platform"]} == pod ]]; then echo "/var/log/pods/kube-system_etcd-*"; else echo "journalctl -u $UNIT"; fi
}

# on_data HOST FUNCTION ARGUMENT... adds the run's name, and the directories that hold the member's data.
on_data() {
  local parts=("${FACT["$1 data"]}/member")
  ! has "$1" separate-wal || parts+=("${FACT["$1 separate-wal"]}")
  on "$@" "$RUN" "${parts[@]}"
}

# reinstate HOST leaves a member running or stopped, and enabled or not, as the plan found it.
reinstate() {
  on "$1" host_reinstate "${FACT["$1 platform"]}" "$UNIT" "${FACT["$1 enabled"]:-}" "${FACT["$1 wanted"]:-}"
}
