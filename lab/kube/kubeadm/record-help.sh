#!/bin/sh
# Usage: record-help.sh KUBEADM > help.txt
# Records the help of every command of a real kubeadm, which it runs only with --help. Use the version in
# packages.Kubernetes. The text is from the Kubernetes project (Apache-2.0).
set -eu
kubeadm=$1

record() {
  help=$("$kubeadm" "$@" --help)
  echo "==>" kubeadm "$@"
  "$kubeadm" "$@" --help # again, because $(...) drops empty lines at the end
  for name in $(printf '%s\n' "$help" | sed -n '/^Available Commands:/,/^$/s/^  \([a-z.-]*\) .*/\1/p
    /^Additional help topics:/,/^$/s/^  kubeadm \([a-z-]*\) .*/\1/p'); do
    [ "$name" = help ] || (record "$@" "$name")
  done
}

record
