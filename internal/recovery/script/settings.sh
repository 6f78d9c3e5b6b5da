# ---- The settings file ----

SETTINGS_FILE="" HOSTS=() API_SERVERS=() API_SERVERS_STATED=""
UNIT=etcd WAIT=120 BUMP=1000000000 BACKUP_DIR=/opt/backup POWER="" ACCEPT=""

# read_settings parses the file instead of running it, so that a typo is an error, and not a command.
read_settings() {
  local line number=0 key value place
  if [[ -z $SETTINGS_FILE ]]; then
    SETTINGS_FILE=$(dirname "$0")/etcd-recover.conf
    [[ -e $SETTINGS_FILE && ! -e etcd-recover.conf ]] || SETTINGS_FILE=etcd-recover.conf
  fi
  [[ -f $SETTINGS_FILE && -r $SETTINGS_FILE ]] ||
    fail "cannot read $SETTINGS_FILE. If it is in another directory, add --settings FILE. Otherwise, create it with the" \
      "SSH name of every member's machine: echo 'HOSTS=\"etcd-1 etcd-2 etcd-3\"' > $SETTINGS_FILE"
  local assignment='^[[:space:]]*(export[[:space:]]+)?([A-Za-z_]+)[[:space:]]*=[[:space:]]*(.*)$'
  local quoted="^(\"([^\"]*)\"|'([^']*)'|\\(([^)]*)\\))[[:space:]]*(#.*)?\$" seen=""
  while IFS= read -r line || [[ -n $line ]]; do
    number=$((number + 1))
    place=$SETTINGS_FILE:$number
    line=${line#$'\xef\xbb\xbf'}
    line=${line%$'\r'}
    [[ ! $line =~ ^[[:space:]]*(#|$) ]] || continue
    [[ $line =~ $assignment ]] || fail "$place: expected NAME=VALUE, in a file that is saved as UTF-8"
    key=${BASH_REMATCH[2]^^}
    value=${BASH_REMATCH[3]}
    if [[ $value =~ $quoted ]]; then
      value=${BASH_REMATCH[2]}${BASH_REMATCH[3]}${BASH_REMATCH[4]}
    elif [[ $value == [\"\']* ]]; then
      fail "$place: put one pair of straight quotes around the whole value"
    else
      value=$(sed -E 's/(^|[[:space:]]+)(#.*)?$//' <<< "$value")
    fi
    ! among "$key" "$seen" || fail "$place: $key is set twice"
    seen+=" $key"
    apply_setting "$place" "$key" "$value"
  done < "$SETTINGS_FILE"
  ((${#HOSTS[@]} > 0)) || fail "$SETTINGS_FILE: HOSTS must list the machine of every member"
  choose_credentials
}

# apply_setting PLACE KEY VALUE
apply_setting() {
  local value=$3
  case $2 in
    HOSTS)
      check_hosts "$1: $2" "$value"
      read -ra HOSTS <<< "${value//,/ }"
      ;;
    API_SERVERS)
      API_SERVERS_STATED=$value
      [[ ${value,,} != none ]] || value=""
      check_hosts "$1: $2" "$value"
      read -ra API_SERVERS <<< "${value//,/ }"
      ;;
    ETCDCTL_CACERT | ETCDCTL_CERT | ETCDCTL_KEY)
      value=${value/#\~\//$HOME/}
      [[ -f $value && -r $value ]] || fail "$1: $2: cannot read the file '$value'"
      export "$2=$(realpath -s "$value")"
      ;;
    WAIT | BUMP)
      [[ $value =~ ^[1-9][0-9]{0,12}$ ]] || fail "$1: $2 must be a positive whole number without a unit, not '$value'"
      printf -v "$2" %s "$value"
      ;;
    BACKUP_DIR)
      [[ $value == /* && $value != *[[:space:]]* ]] || fail "$1: $2 must be an absolute path without spaces"
      BACKUP_DIR=${value%/}
      ;;
    UNIT)
      [[ $value =~ ^[A-Za-z0-9][A-Za-z0-9_.@-]*$ ]] || fail "$1: '$value' is not the name of a systemd unit"
      UNIT=${value%.service}
      ;;
    POWER) POWER=$value ;;
    ACCEPT) ACCEPT=${value//,/ } ;;
    *) fail "$1: there is no setting $2. '$SELF help' lists them" ;;
  esac
}

# check_hosts PLACE LIST. A name becomes an argument of ssh, a file name and a key of FACT.
check_hosts() {
  local host hosts seen=""
  read -ra hosts <<< "${2//,/ }"
  for host in "${hosts[@]}"; do
    [[ $host =~ ^[A-Za-z0-9][A-Za-z0-9_.@-]*$ && $host != run ]] ||
      fail "$1: '$host' is not a host name. Write HOST or USER@HOST, and put a port into your SSH configuration"
    ! among "$host" "$seen" || fail "$1: $host is listed twice"
    seen+=" $host"
  done
}

# choose_credentials defaults to kubeadm's files, and drops the variables that would change etcdctl's output.
choose_credentials() {
  local pki=/etc/kubernetes/pki/etcd
  if [[ -z ${ETCDCTL_CACERT:-} && -r $pki/ca.crt ]]; then export ETCDCTL_CACERT=$pki/ca.crt; fi
  if [[ -z ${ETCDCTL_CERT:-}${ETCDCTL_KEY:-} && -r $pki/healthcheck-client.key ]]; then
    export ETCDCTL_CERT=$pki/healthcheck-client.crt ETCDCTL_KEY=$pki/healthcheck-client.key
  fi
  [[ ${ETCDCTL_CERT:+set} == "${ETCDCTL_KEY:+set}" ]] || fail "$SETTINGS_FILE: set both ETCDCTL_CERT and ETCDCTL_KEY"
  if [[ -n ${ETCDCTL_USER:-} && $ETCDCTL_USER != *:* && -z ${ETCDCTL_PASSWORD:-} ]]; then
    fail "the variable ETCDCTL_USER is set without a password. Set ETCDCTL_PASSWORD too, or unset it"
  fi
  unset ETCDCTL_API ETCDCTL_ENDPOINTS ETCDCTL_WRITE_OUT ETCDCTL_COMMAND_TIMEOUT ETCDCTL_DIAL_TIMEOUT ETCDCTL_HEX
}
