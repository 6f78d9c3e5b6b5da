# ---- status ----

command_status() {
  local host group=() marker alarms="" voters=${#HOSTS[@]} serving
  survey
  for host in "${HOSTS[@]}"; do
    printf '%s\t%s\t%s\t%s\t%s\n' "$host" "${FACT["$host platform"]:--}" \
      "${FACT["$host Version"]:-${FACT["$host version"]:--}}" "${FACT["$host Revision"]:--}" "$(state_of "$host")"
    alarms+=" ${FACT["$host alarms"]:-}"
  done > "$SCRATCH/table"
  say "$(printf 'HOST\tPLATFORM\tETCD\tREVISION\tSTATE\n' | cat - "$SCRATCH/table" | align)"
  say
  marker=$(unfinished_run)
  for host in "${HOSTS[@]}"; do
    ! has "$host" unreachable || say "$host: ${FACT["$host unreachable"]}"
    [[ -n $marker ]] || ! has "$host" problem || say "$(problems_of "$host" | sed "s/^/$host: /")"
    ! has "$host" tls-error || say "$host: ${FACT["$host tls-error"]}"
    ! has "$host" clock-offset || say "$(describe_clock "$host")"
    ((${FACT["$host free"]:-$RESERVE} >= RESERVE)) || say "$host: its disk has only $(mebibytes "${FACT["$host free"]}") free"
  done

  read -ra group <<< "$(main_group "${HOSTS[@]}")"
  ((${#group[@]} == 0)) || voters=$(voters_in "${FACT["${group[0]} members"]}")
  read -ra serving <<< "$(hosts_with serves "${group[@]}")"
  alarms=$(xargs -n 1 <<< "$alarms" | sort -u | xargs)
  if ((${#serving[@]} > 0)); then
    say "Quorum: yes. Voting members: $voters, needed: $((voters / 2 + 1)), serving: ${#serving[@]}."
  elif [[ -n $(hosts_with denied "${HOSTS[@]}")$(hosts_with tls-error "${HOSTS[@]}") || -z $(hosts_with reachable "${HOSTS[@]}") ]]; then
    say "Quorum: unknown."
  else
    say "Quorum: no. Voting members: $voters, needed: $((voters / 2 + 1))."
  fi
  if ((${#group[@]} > 0)); then say "Alarms: ${alarms:-none}."; else say "Alarms: unknown."; fi
  say "Unfinished run: $(describe_marker "$marker")."
  [[ -n $marker || -z $(newest_marker last) ]] || say "Last run: $(describe_marker "$(newest_marker last)")."
  say

  [[ -z $marker ]] || advise "Go to the machine where the run began. $(ways_on "$(procedure_of "$marker")")"
  advise_on_access
  if ((${#serving[@]} > 0)); then
    advise_with_quorum "$alarms" "${serving[@]}"
  else
    advise_without_quorum "$((voters / 2 + 1))"
  fi
}

advise_on_access() {
  local host
  [[ -n $(hosts_with reachable "${HOSTS[@]}") ]] ||
    advise "No host can be inspected. Check HOSTS in $SETTINGS_FILE, and that 'ssh ${HOSTS[0]} true' needs no input."
  for host in "${HOSTS[@]}"; do
    if [[ ${FACT["$host unreachable"]:-} =~ denied|Host\ key|sudo|resolve ]]; then
      advise "Check the name $host in $SETTINGS_FILE, and that 'ssh $host true' needs no input, as root or with sudo."
    fi
    ! has "$host" denied || advise "$(credentials_advice "$host")"
    ! has "$host" tls-error ||
      advise "TLS fails with $host. Check its certificate, and ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY in" \
        "$SETTINGS_FILE."
    ! has "$host" reachable || has "$host" platform || advise "$(platform_advice "$host")."
  done
}

platform_advice() {
  echo "$1 has neither the unit $UNIT nor /etc/kubernetes/manifests/etcd.yaml. Check HOSTS and UNIT in $SETTINGS_FILE." \
    "If you have moved that manifest away, move it to /etc/kubernetes/stopped/"
}

# advise ends status. Its exit status says that the cluster needs attention.
advise() {
  say "Next: $*"
  : > "$SCRATCH/explained"
  exit 1
}

state_of() {
  if has "$1" unreachable; then
    echo unreachable
  elif has "$1" denied; then
    echo "denies access"
  elif [[ ${FACT["$1 IsLearner"]:-} == true ]]; then
    echo learner
  elif has "$1" serves; then
    if [[ ${FACT["$1 Leader"]} == "${FACT["$1 MemberID"]}" ]]; then echo leader; else echo follower; fi
  elif has "$1" responds; then
    echo "no quorum"
  elif ! has "$1" platform; then
    echo "no etcd unit or manifest"
  elif has "$1" data && ! has "$1" log; then
    echo "no data"
  elif has "$1" running; then
    echo "not responding"
  elif keeps_exiting "$1"; then
    echo "keeps exiting"
  else
    echo stopped
  fi
}

# keeps_exiting HOST is for a member without a process, whose supervisor is trying to start it.
keeps_exiting() { has "$1" wanted && { [[ ${FACT["$1 platform"]} != pod ]] || has "$1" kubelet; }; }

align() {
  awk -F'\t' '
    { for (i = 1; i <= NF; i++) { cell[NR, i] = $i; if (length($i) > width[i]) width[i] = length($i) } columns = NF }
    END {
      for (row = 1; row <= NR; row++) {
        for (i = 1; i < columns; i++) printf "%-" width[i] + 2 "s", cell[row, i]
        print cell[row, columns]
      }
    }'
}

credentials_advice() {
  if has "$1" wrong-password; then
    echo "etcd rejects the name or the password in the variable ETCDCTL_USER."
    return
  fi
  echo "Authentication is enabled, and your credentials lack the root role. A password works only while there is a" \
    "quorum, so set ETCDCTL_CERT and ETCDCTL_KEY in $SETTINGS_FILE to a certificate from etcd's CA with CN=root."
}

# start_advice HOST...
start_advice() {
  local host
  printf '%s' "Start the members again, which loses nothing:"
  for host in "$@"; do
    if keeps_exiting "$host"; then
      printf '\n  etcd on %s exits after each start. Fix the cause that its log names: %s' "$host" "$(log_command "$host")"
    elif [[ ${FACT["$host platform"]} == systemd ]]; then
      printf '\n  ssh %s systemctl enable --now --no-block %s' "$host" "$UNIT"
    elif has "$host" wanted; then
      printf '\n  ssh %s systemctl start kubelet' "$host"
    else
      printf '\n  ssh %s mv /etc/kubernetes/stopped/etcd.yaml /etc/kubernetes/manifests/' "$host"
    fi
  done
  printf '\n%s' "If a member exits again, read its log: $(log_command "$1")."
}

# advise_on_other_data HOST... looks for data that these serving members lack. Every other advice assumes that they are
# the cluster to keep.
advise_on_other_data() {
  local outside=() foreign="" ahead host last
  read -ra outside <<< "$(except "$*" "${HOSTS[@]}")"
  for host in $(hosts_with responds "${outside[@]}"); do
    ! is_foreign "$host" "$1" || foreign+=" $host"
  done
  last=$(newest_marker last)
  if [[ $(procedure_of "$last") == fence-site && -n $(hosts_with log "${outside[@]}") ]]; then
    for host in $(hosts_with log "${outside[@]}"); do
      [[ ${FACT["$host last"]:-} == "$last" ]] ||
        advise "The fenced site is on again with its old data, so there can be two clusters. Keep clients away from it," \
          "and retire it now: $SELF run retire-site ${outside[*]}"
    done
  fi
  ahead=$(hosts_ahead "$1" "${outside[@]}")
  [[ -z $ahead ]] ||
    advise "The data on $ahead has a higher revision than the quorum on $*, which may have started empty or from an" \
      "old copy. Stop your clients. To keep the data on $ahead: $SELF plan recover-without-quorum --exclude" \
      "$(tr ' ' , <<< "$*"). To discard it: $SELF plan replace-member $ahead --discard"
  [[ -z $foreign ]] ||
    advise "There are two clusters: one on $*, and one on$foreign. Stop your clients, and read your keys on both. To" \
      "keep the first: $SELF plan replace-member$foreign --discard. Otherwise, save a snapshot of the right one:" \
      "$SELF plan restore SNAPSHOT"
}

# advise_with_quorum ALARMS HOST...
advise_with_quorum() {
  local member host name url unlisted="" unstarted="" members=() others=() stopped=() unreachable empty
  advise_on_other_data "${@:2}"
  for member in ${FACT["$2 members"]}; do
    host=$(machine_of "$member" "${HOSTS[@]}")
    IFS=, read -r _ name url _ <<< "$member"
    if [[ -n $host ]]; then
      members+=("$host")
    elif [[ -n $name ]]; then
      unlisted+=" $name"
    else
      unstarted="A member was added for $url, but has never started. Start it, or run: etcdctl member remove ${member%%,*}"
    fi
  done
  compare_data "${@:2}"
  if among CORRUPT "$1" || [[ -n $DIFFERING && -z $UNCOMPARABLE ]]; then
    advise "The members may have different data: $SELF plan repair-corruption"
  fi
  read -ra others <<< "$(except "${*:2}" "${members[@]}")"
  unreachable=$(hosts_with unreachable "${others[@]}")
  read -ra others <<< "$(hosts_with platform "${others[@]}")"
  for host in $(hosts_with log "${others[@]}"); do
    has "$host" running || stopped+=("$host")
  done
  empty=$(hosts_without log "${others[@]}")
  if ((${#stopped[@]} > 0)); then
    advise "$(start_advice "${stopped[@]}") If its data is damaged: $SELF plan replace-member ${stopped[*]}${empty:+ $empty}"
  fi
  [[ -z $unreachable ]] ||
    advise "Bring back $unreachable, which loses nothing. If a machine is lost, set up a new one under its name, and" \
      "then: $SELF plan replace-member $unreachable"
  [[ -z $empty ]] || advise "A member has lost its data: $SELF plan replace-member $empty"
  ((${#others[@]} == 0)) ||
    advise "etcd runs on ${others[*]}, but serves no requests. Check the network between the members, and the log:" \
      "$(log_command "${others[0]}"). If it cannot rejoin: $SELF plan replace-member ${others[*]}"
  [[ -z $unlisted ]] || advise "HOSTS in $SETTINGS_FILE lacks the machines of these members:$unlisted"
  [[ -z $unstarted ]] || advise "$unstarted"
  ! among NOSPACE "$1" || advise "The database is over its quota, so writes fail: $SELF plan defragment"
  for host in "${@:2}"; do
    has_room "$host" "${FACT["$host DBSize"]}" || advise "The database on $host is close to its quota: $SELF plan defragment"
  done

  read -ra others <<< "$(except "${members[*]}" "${HOSTS[@]}")"
  if ((${#others[@]} == 0)); then
    say "Next: nothing. The cluster is healthy."
  elif [[ $(procedure_of "$(newest_marker last)") == fence-site ]]; then
    advise "The new cluster is healthy. When the fenced site is reachable again: $SELF plan retire-site ${others[*]}"
  else
    advise "The cluster is healthy, but has no member on ${others[*]}. To add one, on a new machine if necessary:" \
      "$SELF plan replace-member ${others[*]}. Otherwise, correct HOSTS in $SETTINGS_FILE."
  fi
}

# advise_without_quorum QUORUM
advise_without_quorum() {
  local intact=() unreachable=() stopped=() host
  for host in $(hosts_with reachable "${HOSTS[@]}"); do
    has "$host" data || advise "The data directory of $host is unknown. Correct its settings."
  done
  read -ra intact <<< "$(hosts_with log "${HOSTS[@]}")"
  read -ra unreachable <<< "$(hosts_with unreachable "${HOSTS[@]}")"
  read -ra stopped <<< "$(hosts_without running "${intact[@]}")"
  if ((${#intact[@]} >= $1 && ${#stopped[@]} > 0)); then
    ((${#HOSTS[@]} > 1)) || advise "$(start_advice "${stopped[@]}") If its data is damaged: $SELF plan restore SNAPSHOT"
    advise "$(start_advice "${stopped[@]}") If a majority cannot start, name those members:" \
      "$SELF plan recover-without-quorum --exclude HOST,HOST"
  elif ((${#intact[@]} >= $1)); then
    advise "A majority is running with its data. Either its members cannot reach each other, or this machine cannot" \
      "reach them. Check the network, the certificates and the log: $(log_command "${intact[0]}")"
  elif ((${#intact[@]} > 0 && ${#unreachable[@]} > 0)); then
    advise "Bring back ${unreachable[*]} if you can, which loses nothing. If you cannot wait:" \
      "$SELF plan fence-site ${unreachable[*]}"
  elif ((${#intact[@]} > 0)); then
    advise "A majority has lost its data. Recover from the data on ${intact[*]}: $SELF plan recover-without-quorum"
  elif ((${#unreachable[@]} > 0)); then
    advise "Only ${unreachable[*]} may still have data, so bring that back if you can. If it is destroyed:" \
      "$SELF plan restore SNAPSHOT --gone $(tr ' ' , <<< "${unreachable[*]}")"
  fi
  advise "No member has data: $SELF plan restore SNAPSHOT"
}
