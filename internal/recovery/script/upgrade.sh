# ---- upgrade-etcd ----

USAGE["upgrade-etcd"]="DIRECTORY"
STEPS["upgrade-etcd"]="save stage install verify-version"

# The oldest release from which etcd supports an upgrade to the next minor version.
OLDEST_BEFORE_UPGRADE=3.6.11

plan_upgrade_etcd() {
  local new to from host version tool installed
  plan_rolling /lessons/upgrades/
  new=$(realpath -m "$1")
  to=$("$new/etcd" --version | sed -n 's/^etcd Version: //p') ||
    fail "$1 must be an unpacked release of etcd that runs on this machine"
  among "$(minor "$to")" "$TESTED_VERSIONS" || fail "this script is not tested with etcd $to"
  from=$(minor "${FACT["${MEMBERS[0]} Version"]}")
  for host in "${MEMBERS[@]}"; do
    version=${FACT["$host Version"]}
    [[ $version == "${FACT["$host version"]}" ]] ||
      problem "$host runs etcd $version, but has ${FACT["$host version"]} installed"
    [[ $(minor "$version") == "$from" ]] || problem "$host runs etcd $version, but ${MEMBERS[0]} runs $from"
    is_older "$version" "$to" || problem "$host runs etcd $version, so $to is no upgrade"
    if [[ $(minor "$to") != "$from" ]] && is_older "$version" "$OLDEST_BEFORE_UPGRADE"; then
      problem "$host runs etcd $version. Upgrade to $OLDEST_BEFORE_UPGRADE or a later $from release first"
    fi
    [[ ${FACT["$host architecture"]} == "$(uname -m)" ]] ||
      problem "$host has another architecture than this machine, which must run the new binary"
    check_new_binary "$host" "$new/etcd"
    installed=$(on "$host" host_find_tools "${FACT["$host program"]}")
    for tool in $installed; do
      if [[ -f $new/${tool##*/} ]]; then replace_file "$host" "$tool" "$new/${tool##*/}"; else problem "$1 has no ${tool##*/}"; fi
    done
    check_replaceable "$host"
  done
  remember run from "$from"
  remember run to "$to"
  remember run result "Every member runs etcd $to."
  remember run afterward "Test your clients, and take a new backup."
  remember run leftovers "*.old-* and *.new-* next to the binaries"
}

# check_new_binary HOST PROGRAM asks about each setting as a flag, because etcd silently ignores a variable or a key
# that it no longer has.
check_new_binary() {
  local flag flags
  mapfile -t flags < <(flags_of "$1")
  for flag in "${flags[@]}"; do
    ! "$2" --version "$flag" > "$SCRATCH/refusal" 2>&1 || continue
    # A config file spells some values differently.
    if has "$1" next.config-file && ! grep -q 'not defined' "$SCRATCH/refusal"; then continue; fi
    flag=${flag%%=*}
    ! among "${flag#--}" "$ACCEPT" || [[ ${FACT["$1 exec-start"]} == *"$flag"* ]] || continue
    problem "the new etcd refuses the setting ${flag#--} of $1: $(sed -n 1p "$SCRATCH/refusal"). Remove or replace it"
  done
}

# host_find_tools PROGRAM prints it, and the tools that are installed next to it.
host_find_tools() {
  local path
  for path in "$1" "${1%/*}"/etcd{ctl,utl}; do
    [[ ! -e $path ]] || echo "$path"
  done
}

has_storage_version() { [[ $(status_of "$1" StorageVersion) == "$2.0" ]]; }

ABOUT["verify-version"]="Check the cluster, and that every member has the new version and its storage format."
step_verify_version() {
  local host
  verify_cluster
  for host in "${MEMBERS[@]}"; do
    need_new_files "$host"
    [[ $(status_of "$host" Version) == "${FACT["run to"]}" ]] || fail "$host does not run etcd ${FACT["run to"]}"
    retry "the storage version on $host to rise" has_storage_version "$host" "$(minor "${FACT["run to"]}")"
  done
}

undo_upgrade_etcd() {
  local host from=${FACT["run from"]} to=${FACT["run to"]} upgraded=0 downgrade=""
  begin_undo_rolling
  if [[ $(minor "$to") != "$from" ]]; then
    # Once the last member is upgraded, the storage version rises, and the old binary no longer starts on that data.
    for host in "${MEMBERS[@]}"; do
      [[ $(status_of "$host" Version) != "$to" ]] || upgraded=$((upgraded + 1))
      ! has_storage_version "$host" "$(minor "$to")" || downgrade=yes
    done
    ((upgraded < ${#MEMBERS[@]})) || downgrade=yes
  fi
  if [[ -n $downgrade ]]; then
    await_members "${MEMBERS[@]}"
    retry "etcd to begin the downgrade" enable_downgrade "$from"
    for host in "${MEMBERS[@]}"; do
      retry "the storage version on $host to fall" has_storage_version "$host" "$from"
    done
  fi
  roll old
  retry "etcd to end the downgrade" has_downgrade false
  finish_undo_rolling
}

has_downgrade() { [[ $(status_of "${MEMBERS[0]}" DowngradeEnabled) == "$1" ]]; }
enable_downgrade() { has_downgrade true || ctl "${MEMBERS[0]}" downgrade enable "$1"; }
