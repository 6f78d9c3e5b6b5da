# ---- The command line ----

PROCEDURES="recover-without-quorum restore fence-site retire-site replace-member repair-corruption defragment back-up
  rotate-certificates upgrade-etcd"

command_help() {
  local procedure
  say "etcd-recover.sh $VERSION repairs and maintains etcd ${TESTED_VERSIONS/ / and }, under systemd or as static Pods.

Usage: $SELF [--settings FILE] COMMAND

  status              Show the members, and name the procedure that fits. Changes nothing.
  plan PROCEDURE      Run every check, and print the steps, the downtime and the data that is lost. Changes nothing.
  run PROCEDURE       Plan, ask once, and run the steps. After a stop or an interruption, continue that run.
  rollback [RUN]      Undo the unfinished run, or else the last one.
  abandon             Forget the unfinished run, and leave the members as they are.
  version             Print the version.

  --yes               Do not ask.

Procedures:"
  for procedure in $PROCEDURES; do
    say "  $procedure ${USAGE["$procedure"]}"
  done
  say "
  --gone HOST,...     Members that are destroyed or were removed.
  --exclude HOST,...  Members whose data must not be used.
  --discard           Replace a member although it has writes that the cluster lacks.
  --no-checksum       The file is a copy of member/snap/db.

Settings, in etcd-recover.conf in this directory or next to the script. Only HOSTS is required:

  HOSTS=\"etcd-1 etcd-2 etcd-3\"   The machine of every member. SSH must work without a prompt, as root or with sudo.
  API_SERVERS=\"cp-1 cp-2\"        The kubeadm control plane nodes that run no member, or none.
  ETCDCTL_CACERT=FILE            With ETCDCTL_CERT and ETCDCTL_KEY. The default is kubeadm's healthcheck-client.
  POWER='COMMAND \"\$1\" \"\$2\"'      For fencing. \$1 is a host, and \$2 is on, off or status.
  UNIT=etcd                      The systemd unit.
  WAIT=120                       Seconds to wait for a member. Raise it for a database of several gigabytes.
  BUMP=1000000000                How far a restore raises the revision. It must exceed the number of lost writes.
  BACKUP_DIR=/opt/backup         Where back-up writes, here and on the store.
  ACCEPT=\"SETTING...\"            Settings of etcd that this script does not know, and that cannot matter.

Exit status: 0 for success or a healthy cluster, 1 for a stop or a cluster that needs attention, 2 for a wrong
command line, and 3 for a rollback that could not restore everything."
}

parse_command_line() {
  local words=() name value
  while (($# > 0)); do
    case $1 in
      --yes | -y) YES=yes ;;
      --help | -h) COMMAND=help ;;
      --version) COMMAND=version ;;
      --no-checksum | --discard) OPTION["${1#--}"]=true ;;
      --settings | --gone | --exclude | --settings=* | --gone=* | --exclude=*)
        name=${1%%=*}
        value=${1#*=}
        if [[ $1 != *=* ]]; then
          shift
          value=${1:-}
        fi
        [[ -n $value && $value != -* ]] || misuse "$name needs a value"
        if [[ $name == --settings ]]; then
          SETTINGS_FILE=$value
          SELF+=" --settings $value"
        else
          value="${OPTION["${name#--}"]:-} ${value//,/ }"
          check_hosts "$name" "$value"
          OPTION["${name#--}"]=$(xargs <<< "$value")
        fi
        ;;
      -*) misuse "there is no option $1" ;;
      *) words+=("$1") ;;
    esac
    shift
  done
  [[ -z $COMMAND ]] || return 0
  COMMAND=${words[0]:-}
  ARGUMENTS=("${words[@]:1}")
  case $COMMAND in
    plan | run)
      PROCEDURE=${words[1]:-}
      ARGUMENTS=("${words[@]:2}")
      [[ -n $PROCEDURE && -n ${STEPS["$PROCEDURE"]:-} ]] ||
        misuse "${PROCEDURE:+there is no procedure $PROCEDURE. }Name one of these: $(xargs <<< "$PROCEDURES")"
      ;;
    rollback) ((${#ARGUMENTS[@]} <= 1)) || misuse "rollback takes at most the name of one run" ;;
    help) ;;
    status | abandon | version) ((${#ARGUMENTS[@]} == 0)) || misuse "$COMMAND takes no arguments" ;;
    "") misuse "name a command. If you are unsure, start with: $SELF status" ;;
    *) misuse "there is no command $COMMAND${STEPS["$COMMAND"]:+. Try: $SELF plan $COMMAND}" ;;
  esac
  for name in discard exclude gone no-checksum; do
    [[ -n ${OPTION["$name"]:-} ]] || continue
    [[ -n $PROCEDURE && ${USAGE["$PROCEDURE"]} == *"--$name"* ]] || misuse "${PROCEDURE:-$COMMAND} has no option --$name"
  done
  if [[ -n $PROCEDURE && ${USAGE["$PROCEDURE"]} == *HOST...* ]]; then
    check_hosts "$PROCEDURE" "${ARGUMENTS[*]}"
    read -ra ARGUMENTS <<< "$(tr , ' ' <<< "${ARGUMENTS[*]}")"
  fi
}

# check_arguments is only for a new run. Continuing one needs no more than the procedure's name.
check_arguments() {
  local usage=${USAGE["$PROCEDURE"]} count=${#ARGUMENTS[@]}
  case ${usage%% *} in
    "[HOST...]") return ;;
    HOST...) ((count == 0)) || return 0 ;;
    "" | "["*) ((count > 0)) || return 0 ;;
    *) ((count != 1)) || return 0 ;;
  esac
  misuse "expected: $SELF $COMMAND $PROCEDURE $usage"
}

typed_arguments() {
  local name text=$PROCEDURE argument
  for argument in "${ARGUMENTS[@]}"; do
    text+=" $(printf %q "$argument")"
  done
  for name in exclude gone; do
    [[ -z ${OPTION["$name"]:-} ]] || text+=" --$name ${OPTION["$name"]// /,}"
  done
  echo "$text${OPTION["no-checksum"]:+ --no-checksum}${OPTION["discard"]:+ --discard}"
}

finish() {
  local status=$? job
  set +e
  trap - EXIT INT TERM
  for job in $JOBS; do
    kill "$job" 2> /dev/null
  done
  ((status == 0)) || report_stop "$status"
  rm -rf "$SCRATCH"
  exit "$status"
}

main() {
  # 3 and 4 are the terminal, and 5 is the keyboard, which ssh must not read.
  exec 3>&1 4>&2 5<&0 < /dev/null > /dev/null
  parse_command_line "$@"
  case $COMMAND in
    help) command_help && return ;;
    version) say "$VERSION" && return ;;
  esac
  read_settings
  for tool in etcdctl flock; do
    command -v "$tool" > /dev/null || fail "this machine needs $tool"
  done
  SCRATCH=$(mktemp -d "${TMPDIR:-/var/tmp}/etcd-recover.XXXXXX")
  LOG=$SCRATCH/log
  exec >> "$LOG" 2>&1
  trap finish EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  trap '' HUP PIPE # a run outlives its terminal
  if [[ $COMMAND == status ]]; then
    check_tools etcdctl
    stop_on_problems
  fi
  "command_$COMMAND"
}

main "$@"
