# ---- On a host: changing it ----

# host_take_turn waits for a command that an interrupted run has left behind on this host.
host_take_turn() {
  mkdir -p /var/lib/etcd-recover
  exec 8>> /var/lib/etcd-recover/turn
  flock 8
}

# host_mark OLD-LOCK OLD-LAST NEW-LOCK NEW-LAST changes the markers of runs, unless another operator has done so first.
# They are links, which need no free block on the disk.
host_mark() {
  local lock last
  host_take_turn
  cd /var/lib/etcd-recover
  lock=$(readlink lock) || true
  last=$(readlink last) || true
  if [[ $lock/$last != "$1/$2" && $lock/$last != "$3/$4" ]]; then
    echo "another run has begun in the meantime: ${lock:-$last}" >&2
    return 1
  fi
  [[ -z $4 ]] || ln -sfn "$4" last
  if [[ -n $3 ]]; then ln -sfn "$3" lock; else rm -f lock; fi
}

# host_release MARKER [last] removes a run's lock, and can record that run as the latest one.
host_release() {
  host_take_turn
  cd /var/lib/etcd-recover
  [[ $# == 1 ]] || ln -sfn "$1" last
  [[ $(readlink lock) != "$1" ]] || rm lock
}

# host_move_manifests FROM TO POD... succeeds for a manifest that is already there.
host_move_manifests() {
  local pod
  cd /etc/kubernetes
  mkdir -p "$2"
  for pod in "${@:3}"; do
    [[ ! -e $1/$pod.yaml ]] || mv "$1/$pod.yaml" "$2/"
  done
}

# host_stop PLATFORM UNIT also disables the member, so that a reboot cannot start it halfway through a run.
host_stop() {
  if [[ $1 == pod ]]; then
    host_move_manifests manifests stopped etcd
  else
    systemctl disable --now "$2"
    host_clear_override "$2"
  fi
}

# host_start_pod SETTING=VALUE... keeps the settings, as kubeadm join does: taking them out would restart the Pod.
host_start_pod() {
  local manifest=/etc/kubernetes/stopped/etcd.yaml setting
  [[ -e $manifest ]] || return 0
  for setting in "$@"; do
    awk -v name="${setting%%=*}" -v setting="$setting" '
      $0 ~ "^ *- [\"\047]?--" name "=" { next }
      { print }
      /^ *- ["\047]?([^ ]*\/)?etcd["\047]?\r?$/ && !added++ { sub(/- .*/, ""); print $0 "- --" setting }
    ' "$manifest" > "$manifest.new"
    mv "$manifest.new" "$manifest"
  done
  host_move_manifests stopped manifests etcd
}

# host_start_unit UNIT EXEC-START CONFIG-FILE SETTING=VALUE... puts the settings into a drop-in, and edits none of the
# member's own files.
host_start_unit() {
  local directory=/etc/systemd/system/$1.service.d command=$2 variables="" setting name
  if (($# > 3)); then
    if [[ -n $3 ]]; then
      cp -p "$3" "$3.etcd-recover"
      command+=" --config-file=$3.etcd-recover"
    fi
    for setting in "${@:4}"; do
      name=${setting%%=*}
      if [[ -n $3 ]]; then
        sed -i "/^$name *:/d" "$3.etcd-recover"
        printf '\n%s: "%s"\n' "$name" "${setting#*=}" >> "$3.etcd-recover"
      else
        # The last of two flags counts, but etcd exits if a variable has the same setting.
        name=${name^^}
        variables+=" ETCD_${name//-/_}"
        command+=" --$setting"
      fi
    done
    umask 022
    mkdir -p "$directory"
    {
      printf '%s\n' "# etcd-recover.sh removes this file when the member has started." "[Service]"
      [[ -z $variables ]] || echo "UnsetEnvironment=${variables# }"
      printf '%s\n' "ExecStart=" "ExecStart=${command//%/%%}"
    } > "$directory/zz-etcd-recover.conf"
    systemctl daemon-reload
  fi
  systemctl reset-failed "$1" 2> /dev/null || true
  systemctl enable --now --no-block "$1"
}

host_clear_override() {
  local directory=/etc/systemd/system/$1.service.d
  [[ -e $directory/zz-etcd-recover.conf ]] || return 0
  sed -n 's/.* --config-file=\(.*\.etcd-recover\)$/\1/p' "$directory/zz-etcd-recover.conf" | xargs -r rm -f
  rm "$directory/zz-etcd-recover.conf"
  rmdir "$directory" 2> /dev/null || true
  systemctl daemon-reload
}

# host_reinstate PLATFORM UNIT ENABLED WANTED
host_reinstate() {
  if [[ -z $4 || -e /etc/systemd/system/$2.service.d/zz-etcd-recover.conf ]]; then host_stop "$1" "$2"; fi
  if [[ $1 == pod ]]; then
    [[ -z $4 ]] || host_move_manifests stopped manifests etcd
    return
  fi
  if [[ -n $3 ]]; then systemctl enable "$2"; else systemctl disable "$2"; fi
  systemctl reset-failed "$2" 2> /dev/null || true
  [[ -z $4 ]] || systemctl start --no-block "$2"
}

# The functions below take RUN DIRECTORY... from on_data. They only rename, next to each directory, so they need no
# free space and work inside a mount point. An empty DIRECTORY.old-RUN stands for a member that had no data.

host_set_aside() {
  local part
  for part in "${@:2}"; do
    [[ ! -e $part.old-$1 ]] || continue
    mkdir -p "$part"
    mv -T "$part" "$part.old-$1"
    sync -f "$part.old-$1"
  done
}

host_list_old() {
  local part
  for part in "${@:2}"; do
    [[ ! -e $part.old-$1 ]] || find "$part.old-$1" | sort
  done
}

host_put_back() {
  local part
  for part in "${@:2}"; do
    [[ -e $part.old-$1 ]] || continue
    [[ ! -e $part ]] || mv -T "$part" "$part.discarded-$1"
    mv -T "$part.old-$1" "$part"
    sync -f "$part"
    rmdir "$part" 2> /dev/null || true
  done
}
