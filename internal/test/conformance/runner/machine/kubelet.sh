#!/bin/bash
# Stands in for the kubelet. It runs etcd with the flags of its manifest, without a container, while that file is in place.
manifest=/etc/kubernetes/manifests/etcd.yaml
started="" pid="" next=0
while true; do
  wanted=""
  [[ ! -e $manifest ]] || wanted=$(< $manifest)
  if [[ -n $pid && $wanted != "$started" ]]; then
    kill "$pid"
    wait "$pid"
    pid="" next=0
  fi
  [[ -e /proc/${pid:-none} ]] || pid=""
  if [[ -z $pid && $wanted =~ image:\ [^\ ]*etcd:([0-9.]+) ]] && ((SECONDS >= next)); then
    mapfile -t flags < <(sed -n 's/^ *- --/--/p' <<< "$wanted")
    "/opt/etcd-v${BASH_REMATCH[1]}-linux-amd64/etcd" "${flags[@]}" &
    pid=$! started=$wanted next=$((SECONDS + 5))
  fi
  # The delay makes a script fail if it does not wait for a moved manifest to take effect.
  sleep 1
done
