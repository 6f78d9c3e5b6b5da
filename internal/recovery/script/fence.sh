# ---- fence-site and retire-site ----

USAGE["fence-site"]="HOST... [--exclude HOST,...] [--gone HOST,...]"
STEPS["fence-site"]="fence stop salvage prepare swap start verify-data resume"

plan_fence_site() {
  plan_power "$@"
  plan_recover_without_quorum "$*"
  remember run loss-detail "${FACT["run loss-detail"]} It also includes all that the lost site has accepted since the cut."
  remember run note "This powers off $*. ${FACT["run note"]}"
}

# plan_power HOST... asks the power controller, which must not depend on the lost site's network.
plan_power() {
  local host state
  [[ -n $POWER ]] ||
    fail "$SETTINGS_FILE must set POWER to a command that controls the machines' power. It gets a host as \$1, and" \
      "on, off or status as \$2. The last word of its status must be on or off"
  for host in "$@"; do
    if is_local "$host" || [[ ${FACT["$host hostname"]:-} == "$HOSTNAME" ]]; then
      fail "$host is this machine. Run the script in the site that remains"
    fi
    state=$(power_of "$host")
    [[ $state != unknown ]] || problem "POWER does not report whether $host is on or off: $(last_error "$SCRATCH/power")"
    remember "$host" power "$state"
  done
  stop_on_problems
  remember run lost "$@"
}

power() { bash -c "$POWER" power "$@"; }

power_of() {
  local state=""
  if power "$1" status > "$SCRATCH/power" 2>&1; then state=$(awk 'NF { last = tolower($NF) } END { print last }' "$SCRATCH/power"); fi
  if [[ $state == on || $state == off ]]; then echo "$state"; else echo unknown; fi
}

has_power() { [[ $(power_of "$1") == "$2" ]]; }

# set_power HOST on|off
set_power() {
  has_power "$1" "$2" || power "$1" "$2"
  retry "$1 to be powered $2" has_power "$1" "$2"
}

check_fence() {
  local host
  for host in ${FACT["run lost"]:-}; do
    has_power "$host" off || fail "$host is not known to be off, so it could form a second cluster. Power it off"
  done
}

ABOUT["fence"]="Power off the lost machines, and confirm that they are off."
step_fence() {
  local host
  check_quorum_is_lost
  begin_changes
  for host in ${FACT["run lost"]}; do
    set_power "$host" off
  done
}

undo_fence_site() {
  local host
  undo_restore
  for host in ${FACT["run lost"]}; do
    if ((UNRESTORED > 0)); then
      not_restored "$host stays off while a member of the new cluster may be running"
    elif [[ ${FACT["$host power"]} == on ]]; then
      set_power "$host" on
    fi
  done
}

USAGE["retire-site"]="HOST..."
STEPS["retire-site"]="retire verify-sites"

plan_retire_site() {
  local host member
  plan_power "$@"
  find_cluster "$*"
  for member in ${FACT["run old-members"]}; do
    host=$(machine_of "$member" "${HOSTS[@]}")
    among "$host" "${MEMBERS[@]}" || problem "${host:-$member} is a member of this cluster, so it was not fenced"
  done
  need_same_data "${MEMBERS[@]}"
  remember run note "This powers on $*. Take those nodes out of your load balancer first."
  remember run downtime "none."
  remember run loss "none. The old data stays on each machine, and has the only copy of the writes that the fence lost."
  remember run result "Only the new cluster is running."
  remember run afterward "Copy *.old-* from the data directory of a retired machine to a safe place. Then add the" \
    "machines to the cluster: $SELF plan replace-member $*"
}

ABOUT["retire"]="Power on one old machine at a time, stop its member, and set its data aside."
step_retire() {
  local host other running=() off=()
  for host in ${FACT["run lost"]}; do
    if has_power "$host" off; then off+=("$host"); else running+=("$host"); fi
  done
  # The old members must never have a quorum, so a machine that is already on comes first.
  for host in "${running[@]}" "${off[@]}"; do
    [[ ! -e $WORK/retired-$host ]] || continue
    if among "$host" "${off[@]}"; then
      for other in $(except "$host" "${off[@]}"); do
        [[ -e $WORK/retired-$other ]] || has_power "$other" off || fail "$other is on with its old data. Power it off"
      done
    fi
    begin_changes
    set_power "$host" on
    retire_member "$host"
    : > "$WORK/retired-$host"
  done
}

retire_member() {
  if [[ ! -e $WORK/inspected-$1 ]]; then
    retry "$1 to accept SSH connections" inspect_again "$1"
    ! has "$1" platform || has "$1" data || fail "the data directory of $1 is unknown. Power it off, and set it up again"
    : > "$WORK/inspected-$1"
  fi
  has "$1" platform || return 0
  stop_members "$1"
  ! has "$1" api-server || stop_control_plane "$1"
  on_data "$1" host_set_aside
  on_data "$1" host_list_old > "$WORK/old-on-$1.part"
  mv "$WORK/old-on-$1.part" "$WORK/old-on-$1"
}

inspect_again() {
  on "$1" host_inspect "$UNIT" > "$SCRATCH/facts" && sed "s/^/$1 /" "$SCRATCH/facts" >> "$WORK/facts" && read_facts "$WORK/facts"
}

ABOUT["verify-sites"]="Check the new cluster, and that no old member runs or has its data in place."
step_verify_sites() {
  local host
  verify_cluster
  for host in ${FACT["run lost"]}; do
    on "$host" host_inspect "$UNIT" > "$SCRATCH/facts"
    ! grep -qE '^(running|log) ' "$SCRATCH/facts" || fail "$host still runs etcd, or has its old data in place"
  done
}

undo_retire_site() {
  local host touched=() untouched=()
  for host in ${FACT["run lost"]}; do
    if [[ -e $WORK/inspected-$host ]] && has "$host" platform; then touched+=("$host"); else untouched+=("$host"); fi
  done
  reach_for_undo "${MEMBERS[@]}"
  REACHED+=("${touched[@]}")
  for host in "${touched[@]}"; do
    ! has_power "$host" on || need_old_data "$host"
  done
  confirm_undo "none. The old machines get their data back, and are powered off again."
  for host in "${untouched[@]}"; do
    set_power "$host" off
  done
  # A machine that has its data back goes off before the next gets its own, starting with any that is halfway there.
  for host in "${touched[@]}"; do
    [[ -e $WORK/old-on-$host ]] || unretire_member "$host"
  done
  for host in "${touched[@]}"; do
    [[ ! -e $WORK/old-on-$host ]] || unretire_member "$host"
  done
}

unretire_member() {
  if [[ ! -e $WORK/unretired-$1 ]]; then
    set_power "$1" on
    retry "$1 to accept SSH connections" on "$1" host_free /
    rm -f "$WORK/old-on-$1"
    on_data "$1" host_put_back
    [[ ${FACT["$1 api-server"]:-} != manifests ]] || start_control_plane "$1"
    reinstate "$1"
    on "$1" host_sync
    : > "$WORK/unretired-$1"
  fi
  set_power "$1" off
}

host_sync() { sync -f /etc; }
