#!/bin/bash
# etcd-recover.sh diagnoses, repairs and maintains an etcd cluster that runs under systemd or as static Pods.
# It is part of Quorum Lab, where you can rehearse it. Start with: bash etcd-recover.sh help

[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@"
shopt -s inherit_errexit 2> /dev/null || { echo "Error: this script needs Bash 4.4 or later" >&2; exit 1; }
shopt -s nullglob
set -euo pipefail
umask 077 # snapshots contain every Secret
export LC_ALL=C HOME=${HOME:-/root}

# The first number is the format of a run's directory. The rest identifies this file.
VERSION=1.source
# The minor versions of etcd on which the procedures are tested.
TESTED_VERSIONS="3.6 3.7"

# A procedure has its arguments in USAGE, its steps in STEPS, and the functions plan_NAME and undo_NAME.
# A step has a sentence in ABOUT, and the function step_NAME. It must be safe to repeat after it has stopped anywhere.
declare -A USAGE STEPS ABOUT
# FACT has what the plan found, under "HOST KEY" and "run KEY". A resumed run and a rollback read it from the run's
# directory, because the cluster no longer shows how it was.
declare -A FACT=()

COMMAND="" PROCEDURE="" STEP="" RUN="" WORK="" LOG=/dev/null SCRATCH="" PROBLEMS=0 JOBS=""
SELF="bash $0"

# Commands write only to the log. These two also reach the terminal, and carry on if it is gone.
say() {
  printf '%s\n' "$*" >&3 || true
  printf '%s\n' "$*" || true
}
complain() {
  printf '%s\n' "$*" >&4 || true
  printf '%s\n' "$*" || true
}

fail() {
  complain "Error: $*"
  [[ -z $SCRATCH ]] || : > "$SCRATCH/explained"
  exit 1
}

misuse() {
  complain "Error: $*"
  complain "For the commands and their arguments, run: $SELF help"
  trap - EXIT
  [[ -z $SCRATCH ]] || rm -rf "$SCRATCH"
  exit 2
}

# A plan reports every problem that it can find, so that they can be fixed together.
problem() {
  complain "Problem: $*"
  PROBLEMS=$((PROBLEMS + 1))
}
stop_on_problems() {
  if ((PROBLEMS > 0)); then
    : > "$SCRATCH/explained"
    exit 1
  fi
}

# retry WHAT COMMAND... waits for a command to succeed. Bash ignores set -e there, so the command must chain its parts.
retry() {
  local deadline=$((SECONDS + WAIT))
  until "${@:2}"; do
    if ((SECONDS >= deadline)); then
      complain "Error: waited $WAIT seconds for $1. If it needs longer, raise WAIT in $SETTINGS_FILE."
      exit 1
    fi
    sleep 1
  done
}

# together FUNCTION HOST... calls a function for all hosts concurrently, and fails after all have ended if any failed.
together() {
  local host job status=0
  for host in "${@:2}"; do
    "$1" "$host" &
    JOBS+=" $!"
  done
  for job in $JOBS; do
    wait "$job" || status=1
  done
  JOBS=""
  return "$status"
}

# among WORD LIST... takes each list as one or more words.
among() { [[ " ${*:2} " == *" $1 "* ]]; }

# remember OWNER KEY VALUE...
remember() {
  FACT["$1 $2"]=${*:3}
  if [[ -n $WORK ]]; then echo "$*" >> "$WORK/facts"; else echo "$*" >> "$SCRATCH/remembered"; fi
}

read_facts() {
  local owner key value
  while read -r owner key value; do
    FACT["$owner $key"]=$value
  done < "$1"
}

has() { [[ -n ${FACT["$1 $2"]:-} ]]; }

minor() { echo "${1%.*}"; }
is_older() { [[ $1 != "$2" && $(printf '%s\n' "$1" "$2" | sort -V | sed -n 1p) == "$1" ]]; }
mebibytes() { echo "$((($1 + 1048575) / 1048576)) MiB"; }
# field NAME reads one value from the output of `-w fields`.
field() { tr -d '"' | sed -n "s/^$1 : //p"; }
# last_error FILE omits the JSON that etcd's tools log before their error, and the stack of a crash.
last_error() {
  if grep -qE '^goroutine |\.go:[0-9]+ \+0x' "$1"; then
    echo "the file is truncated, or is not a database"
  else
    sed '/^{/d; /^ *$/d; s/^Error: //' "$1" | tail -n 1 | cut -c1-200
  fi
}
