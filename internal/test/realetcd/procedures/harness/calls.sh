# Watches the programs that the script calls, so that its bytes need no change. Inside the script, STEP names the step.
# FAIL_AT and KILL_AT are STEP:CALL. With SPARE, the call works for the first host, so that the step fails halfway.

# t_call CALL HOST COMMAND...
t_call() {
  if [ -z "${STEP:-}" ]; then
    command "${@:3}"
    return
  fi
  [ -e $H/seen/$STEP ] || flock $H/turn bash -c "t_begin_step $STEP" < /dev/null >&3 2>&3 9>&-
  [ -e $H/undone ] || echo "$STEP:$1 $2" >> $H/calls # a second run can have another leader
  if [ "$STEP:$1" = "$FAIL_AT" ]; then
    [ -z "$SPARE" ] || ln -s "$2" $H/spared 2> /dev/null || true
    if [ "$(readlink $H/spared)" != "$2" ]; then
      echo "harness: made $1 fail on $2" >&2
      touch $H/broke
      return 1
    fi
  fi
  local status=0
  command "${@:3}" || status=$?
  if [ "$STEP:$1" = "$KILL_AT" ]; then
    touch $H/broke
    kill -9 $PROCESS_GROUP$$
  fi
  return $status
}
t_begin_step() {
  [ ! -e $H/seen/$1 ] || return 0
  case $1 in
    $SECOND_STEP) t_at second-step ;;
    $THIRD_STEP) t_at third-step ;;
  esac
  [ $1 != $FINAL_CHECK ] || t_at final-check
  t_at $1
  touch $H/seen/$1
}
# t_function COMMAND prints the host_ function that a remote command ends with.
t_function() {
  local last=${1##*$'\n'}
  echo "${last%% *}"
}
ssh() {
  if [ -z "${STEP:-}" ]; then command ssh "$@"; else t_call "$(t_function "${!#}")" "${@: -2:1}" ssh "$@"; fi
}
bash() {
  case ${3:-} in
    power) t_call "power-$5" "$4" bash "$@" ;;
    *) t_call "$(t_function "${2:-}")" "$HOSTNAME" bash "$@" ;;
  esac
}
etcdctl() {
  case $1 in
    member | endpoint | alarm | snapshot | downgrade) t_call "$1-$2" "${ETCDCTL_ENDPOINTS:-}" etcdctl "$@" ;;
    *) t_call "$1" "${ETCDCTL_ENDPOINTS:-}" etcdctl "$@" ;;
  esac
}
etcdutl() { t_call "etcdutl-${2:-}" here etcdutl "$@"; }
openssl() { t_call "openssl-$1" here openssl "$@"; }
