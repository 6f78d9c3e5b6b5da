# ---- Looking at the cluster ----

# survey reads every host, and asks its member, at the same time. It changes nothing.
survey() {
  local host hosts=("${HOSTS[@]}")
  for host in "${API_SERVERS[@]}"; do
    among "$host" "${hosts[@]}" || hosts+=("$host")
  done
  together survey_one "${hosts[@]}"
  for host in "${hosts[@]}"; do
    read_facts "$SCRATCH/$host.facts"
  done
}

survey_one() {
  local host=$1 facts=$SCRATCH/$1.facts errors=$SCRATCH/$1.errors offset
  if ! on "$host" host_inspect "$UNIT" 2> "$errors" | sed "s/^/$host /" > "$facts"; then
    echo "$host unreachable $(last_error "$errors" | tr -d '\r' | grep . || echo 'the inspection failed')" > "$facts"
    return
  fi
  read_facts <(grep -E '^[^ ]+ (time|running|data|database|etcdutl|(next|live)\.(name|.*advertise.*)) ' "$facts")
  offset=$((${FACT["$host time"]} - $(date +%s)))
  {
    echo "reachable yes"
    ((${offset#-} <= 60)) || echo "clock-offset ${offset#-}"
    describe_member "$host"
    if has "$host" running; then ask_member "$host" 2> "$errors"; fi
  } | sed "s/^/$host /" >> "$facts"
  if has "$host" database && has "$host" etcdutl && ! grep -q "^$host Revision " "$facts"; then
    echo "$host Revision $(on "$host" host_revision "${FACT["$host data"]}/member/snap/db" 2> "$errors")" >> "$facts"
  fi
}

# describe_member HOST prefers the settings of the process, which says where the member is now.
describe_member() {
  local from=next url urls
  ! has "$1" running || from=live
  echo "name ${FACT["$1 $from.name"]:-}"
  urls=${FACT["$1 $from.initial-advertise-peer-urls"]:-}
  echo "peer-urls $urls"
  echo "peer-url $(tr , '\n' <<< "$urls" | sort | sed -n 1p)"
  urls=${FACT["$1 $from.advertise-client-urls"]:-http://localhost:2379}
  for url in ${urls//,/ }; do
    [[ $url =~ //(localhost|127\.|0\.0\.0\.0|\[::1?\]) ]] || break
  done
  echo "client-url $url"
}

# ask_member HOST
ask_member() {
  local host=$1 status key
  FACT["$host client-url"]=$(describe_member "$host" | sed -n 's/^client-url //p')
  # A password needs a quorum, so the certificate comes first.
  if ! (unset ETCDCTL_USER ETCDCTL_PASSWORD && is_admitted "$host"); then
    echo "certificate-denied yes"
    if [[ -z ${ETCDCTL_USER:-} ]] || ! is_admitted "$host" || grep -q 'deadline exceeded' "$SCRATCH/$host.admission"; then
      echo "denied yes"
      ! grep -q 'authentication failed' "$SCRATCH/$host.admission" || echo "wrong-password yes"
      return
    fi
  elif grep -q 'future revision' "$SCRATCH/$host.admission"; then
    unset ETCDCTL_USER ETCDCTL_PASSWORD
  else
    echo "tls-error $(grep -oE '(x509|tls): [^"\\]*' "$SCRATCH/$host.admission" | sed -n 1p)"
    return
  fi
  status=$(ctl "$host" endpoint status -w fields) || return 0
  echo "responds yes"
  for key in ClusterID MemberID Revision Version DBSize DBSizeInUse Leader IsLearner; do
    echo "$key $(field "$key" <<< "$status")"
  done
  echo "alarms $(field Errors <<< "$status" | grep -oE 'NOSPACE|CORRUPT' | sort -u | xargs)"
  echo "members $(members_of "$host")"
  if [[ $(field Leader <<< "$status") != 0 && $(field IsLearner <<< "$status") != true ]] && serves "$host"; then
    echo "serves yes"
  fi
}

# is_admitted HOST fails if the member refuses these credentials a request that needs the root role. etcd checks the
# role before the revision, so an impossible one makes the request cheap. It needs no quorum.
is_admitted() {
  ctl "$1" endpoint hashkv --rev=999999999999999999 > "$SCRATCH/$1.admission" 2>&1 || true
  ! grep -qE 'permission denied|user name is empty|authentication failed|user name not found' "$SCRATCH/$1.admission"
}

# problems_of HOST prints all that host_inspect has found, of which FACT has only the last.
problems_of() { sed -n 's/^[^ ]* problem //p' "$SCRATCH/$1.facts"; }

# hosts_with KEY HOST... and hosts_without print the hosts that have, or lack, a fact.
hosts_with() { select_hosts 0 "$@"; }
hosts_without() { select_hosts 1 "$@"; }
select_hosts() {
  local host status found=()
  for host in "${@:3}"; do
    status=0
    has "$host" "$2" || status=1
    ((status != $1)) || found+=("$host")
  done
  echo "${found[*]}"
}

# except LIST HOST... prints the hosts that are not in the list.
except() {
  local host found=()
  for host in "${@:2}"; do
    among "$host" "$1" || found+=("$host")
  done
  echo "${found[*]}"
}

# view_of HOST identifies a member's cluster. Two clusters can have one ID, but then they list other members.
view_of() { echo "${FACT["$1 ClusterID"]} ${FACT["$1 members"]}"; }

# is_foreign HOST SOURCE reports whether a responding member is in another cluster. One that is only cut off can have an
# outdated list of members, but then it has no quorum.
is_foreign() {
  [[ ${FACT["$1 ClusterID"]} != "${FACT["$2 ClusterID"]}" ]] || { has "$1" serves && [[ $(view_of "$1") != "$(view_of "$2")" ]]; }
}

# main_group HOST... prints the responding hosts that share the most common view. If some took part in the last run and
# others did not, only the former count: the others are what that run has fenced or given up.
main_group() {
  local host other group largest=() participants="" last
  last=$(newest_marker last)
  for host in $(hosts_with responds "$@"); do
    [[ ${FACT["$host last"]:-} != "$last" ]] || participants+=" $host"
  done
  for host in ${participants:-$(hosts_with responds "$@")}; do
    group=()
    for other in $(hosts_with responds "$@"); do
      [[ $(view_of "$other") != "$(view_of "$host")" ]] || group+=("$other")
    done
    ((${#group[@]} <= ${#largest[@]})) || largest=("${group[@]}")
  done
  echo "${largest[*]}"
}

# hosts_ahead SOURCE HOST... prints the hosts whose data has a higher revision than a serving member has now. No member
# of its cluster can, so they have writes that this cluster lacks.
hosts_ahead() {
  local host revision found=()
  serves "$1" || fail "etcd on $1 has stopped serving requests"
  revision=$(status_of "$1" Revision)
  for host in "${@:2}"; do
    [[ ${FACT["$host Revision"]:-0} -le $revision ]] || found+=("$host")
  done
  echo "${found[*]}"
}

# voters_in MEMBERS counts the voting members in the output of members_of.
voters_in() { tr ' ' '\n' <<< "$1" | grep -c ',false$' || true; }

# machine_of MEMBER HOST... prints the host that has the name or the peer URL of an entry of members_of.
machine_of() {
  local host name url
  IFS=, read -r _ name url _ <<< "$1"
  for host in "${@:2}"; do
    if [[ ${FACT["$host peer-url"]:-} == "$url" || -n $name && ${FACT["$host name"]:-${host#*@}} == "$name" ]]; then
      echo "$host"
      return
    fi
  done
}

# compare_data HOST... hashes the keys of serving members at one revision. It sets AGREEING to the largest group with
# one hash, and DIFFERING to the others. Hashes of different compactions cannot be compared, which sets UNCOMPARABLE.
compare_data() {
  local host revision attempt hashes common
  for attempt in 1 2 3; do
    # The median is the revision of a sound member, as long as those are a majority.
    revision=$(for host in "$@"; do status_of "$host" Revision; done | sort -n | sed -n "$((($# + 2) / 2))p")
    hashes=""
    for host in "$@"; do
      serves "$host" || fail "etcd on $host has stopped serving requests"
      hashes+="$host $(hash_at "$host" "$revision" || echo "unreadable-on-$host")"$'\n'
    done
    echo "Hashes at revision $revision:"$'\n'"$hashes"
    common=$(printf %s "$hashes" | cut -d' ' -f2- | sort | uniq -c | sort -rn | sed -E 's/^ *[0-9]+ //; q')
    AGREEING=$(sed -n "s/ $common\$//p" <<< "$hashes" | xargs)
    DIFFERING=$(except "$AGREEING" "$@")
    UNCOMPARABLE=$(awk 'NF == 3 { print $3 }' <<< "$hashes" | sort -u | sed 1d)
    # A compaction can come between two requests.
    [[ -n $DIFFERING && $attempt -lt 3 ]] || break
    sleep 1
  done
}

# need_same_data HOST...
need_same_data() {
  compare_data "$@"
  [[ -z $UNCOMPARABLE ]] || fail "the members' hashes start at different compactions. Write any key, and try again"
  [[ -z $DIFFERING ]] || fail "the data on $DIFFERING differs from that on $AGREEING. See: $SELF plan repair-corruption"
}
