# ---- On a host: reading its state ----

# host_inspect UNIT prints lines of KEY VALUE, and changes nothing. A key that starts with next. is a setting of the
# member's next start, and one that starts with live. is a setting of its process.
host_inspect() {
  local pids unit manifest=""
  echo "hostname $HOSTNAME"
  echo "architecture $(uname -m)"
  echo "time $(date +%s)"
  echo "lock $(readlink /var/lib/etcd-recover/lock)"
  echo "last $(readlink /var/lib/etcd-recover/last)"
  echo "etcdutl $(etcdutl version 2> /dev/null | sed -n 's/^etcdutl version: //p')"
  if systemctl is-active --quiet kubelet; then echo "kubelet yes"; fi
  host_inspect_api_server

  pids=$(pgrep -x etcd || (($? == 1)))
  if [[ $pids == *$'\n'* ]]; then
    echo "problem several etcd processes run here"
  elif [[ -n $pids ]]; then
    host_inspect_process "$pids"
  fi

  unit=$(systemctl show "$1" -p LoadState,ActiveState,UnitFileState,NeedDaemonReload,MainPID,User,FragmentPath \
    -p ExecStart,Environment,EnvironmentFiles)
  for manifest in /etc/kubernetes/{manifests,stopped}/etcd.yaml ""; do
    [[ ! -e $manifest ]] || break
  done
  if [[ -n $manifest ]]; then
    if grep -qxE 'UnitFileState=enabled|ActiveState=activ(e|ating)' <<< "$unit"; then
      echo "problem it has both $manifest and the unit $1. Disable and stop the one that must not run"
    fi
    host_inspect_pod "$manifest"
  elif ! grep -qx LoadState=not-found <<< "$unit"; then
    host_inspect_unit "$1" "$unit" "$pids"
  fi
}

host_inspect_process() {
  local environment arguments
  # A member that keeps crashing can exit at any moment.
  environment=$(tr '\0' '\n' < "/proc/$1/environ") || return 0
  mapfile -t arguments < <(tr '\0' '\n' < "/proc/$1/cmdline")
  ((${#arguments[@]} > 0)) || return 0
  echo "running yes"
  host_settings "$environment" "${arguments[@]:1}" | sed 's/^/live./'
}

# host_settings ENVIRONMENT ARGUMENT... follows etcdmain's config.parse: a config file replaces variables and flags.
host_settings() {
  local line key value
  local -A settings=()
  while IFS= read -r line; do
    [[ $line == ETCD_*=?* ]] || continue
    key=${line%%=*}
    key=${key#ETCD_}
    key=${key,,}
    settings["${key//_/-}"]=${line#*=}
  done <<< "$1"
  shift
  while (($# > 0)); do
    key=${1#-}
    key=${key#-}
    value=true
    if [[ $1 != -* ]]; then
      key=unexpected-argument
      value=$1
    elif [[ $1 == *=* ]]; then
      key=${key%%=*}
      value=${1#*=}
    elif [[ $# -gt 1 && $2 != -* ]]; then
      shift
      value=$1
    fi
    settings["$key"]=$value
    shift
  done
  if [[ -n ${settings["config-file"]:-} ]]; then
    echo "config-file ${settings["config-file"]}"
    [[ ! -r ${settings["config-file"]} ]] || host_read_config_file "${settings["config-file"]}"
    return
  fi
  for key in "${!settings[@]}"; do
    echo "$key ${settings["$key"]}"
  done
}

host_read_config_file() {
  awk '
    { sub(/\r$/, ""); sub(/(^|[ \t])#.*/, ""); gsub(/["\047]/, "") }
    !/:/ { next }
    { key = $1; sub(/:.*/, "", key); value = $0; sub(/^[^:]*:[ \t]*/, "", value); sub(/[ \t]+$/, "", value) }
    /^[^ \t-]/ { section = key; if (value != "") print key, value; next }
    value != "" && section == "client-transport-security" { print key, value }
    value != "" && section == "peer-transport-security" { print "peer-" key, value }
  ' "$1"
}

# host_inspect_unit UNIT PROPERTIES PID
host_inspect_unit() {
  local key value environment="" command="" user=root word name words arguments=() settings
  echo "platform systemd"
  while IFS='=' read -r key value; do
    case $key:$value in
      LoadState:loaded | MainPID:"${3:-0}") ;;
      LoadState:*) echo "problem the unit $1 is $value" ;;
      MainPID:*) [[ ! -e /proc/${3:-none}/cmdline ]] || echo "problem etcd is not the main process of the unit $1" ;;
      NeedDaemonReload:yes) echo "problem the unit $1 has changed on disk. Check it, and run systemctl daemon-reload" ;;
      FragmentPath:*) [[ ! -L $value ]] || echo "problem $value is a link, which systemctl disable would delete" ;;
      ActiveState:active | ActiveState:activating) echo "wanted yes" ;;
      UnitFileState:enabled) echo "enabled yes" ;;
      User:?*) user=$value ;;
      Environment:?*) environment=$(xargs -n 1 <<< "$value")$'\n'$environment ;;
      EnvironmentFiles:?*) environment+=$(host_read_environment_file "${value% (*}")$'\n' ;;
      ExecStart:?*)
        command=${value#*argv\[\]=}
        command=${command%% ; *}
        ;;
    esac
    if [[ $key:$value == EnvironmentFiles:*=no\) && ! -r ${value% (*} ]]; then echo "problem ${value% (*} is missing"; fi
  done <<< "$2"
  if [[ -e /etc/systemd/system/$1.service.d/zz-etcd-recover.conf ]]; then
    echo "problem an earlier run left /etc/systemd/system/$1.service.d/zz-etcd-recover.conf. Delete it, and run" \
      "systemctl daemon-reload"
  fi
  echo "user $user"
  echo "exec-start $command"
  read -ra words <<< "$command"
  if [[ /${words[0]:-} != */etcd ]]; then
    echo "problem the unit $1 runs '${words[0]:-}', and not etcd itself, so the settings of its next start are unknown"
    return
  fi
  # systemd replaces ${NAME} inside a word, and splits the value of a word $NAME.
  for word in "${words[@]:1}"; do
    if [[ $word =~ ^\$([A-Za-z0-9_]+)$ ]]; then
      read -ra words <<< "$(sed -n "s/^${BASH_REMATCH[1]}=//p" <<< "$environment" | tail -n 1)"
      arguments+=("${words[@]}")
      continue
    fi
    while [[ $word =~ \$\{([A-Za-z0-9_]+)\} ]]; do
      name=${BASH_REMATCH[1]}
      value=$(sed -n "s/^$name=//p" <<< "$environment" | tail -n 1)
      word=${word//"\${$name}"/"${value//\$/}"}
    done
    arguments+=("$word")
  done
  word=$(command -v "${command%% *}") || word=${command%% *}
  echo "program $word"
  echo "version $("$word" --version 2> /dev/null | sed -n 's/^etcd Version: //p')"
  # etcd parses all its flags before it prints its version. Last, --version could become the value of another flag.
  value=$("$word" --version "${arguments[@]}" 2>&1) || echo "refusal ${value%%$'\n'*}"
  settings=$(host_settings "$environment" "${arguments[@]}")
  host_inspect_files "$settings" "/ /"
}

host_read_environment_file() {
  [[ ! -r $1 ]] || sed -E "s/\r\$//; s/^[[:space:]]+//; s/[[:space:]]+\$//; s/ *= */=/; s/=[\"'](.*)[\"']\$/=\1/" "$1"
}

# host_inspect_pod MANIFEST
host_inspect_pod() {
  local parts arguments environment mounts settings
  parts=$(host_read_manifest "$1")
  echo "platform pod"
  echo "user root"
  [[ $1 != */manifests/* ]] || echo "wanted yes"
  echo "version $(sed -nE 's/^image .*:v?([0-9]+\.[0-9]+\.[0-9]+).*/\1/p' <<< "$parts")"
  mapfile -t arguments < <(sed -n 's/^argument //p' <<< "$parts")
  if [[ /${arguments[0]:-} != */etcd ]] || grep -qE 'subPath|valueFrom|envFrom|runAsUser|config-file' "$1"; then
    echo "problem $1 is not in kubeadm's form: etcd as root, one flag per line, and plain hostPath volumes"
    return
  fi
  environment=$(sed -nE 's/^env ([^ ]+) /\1=/p' <<< "$parts")
  mounts=$(awk '
    $1 == "volumeMounts" { inside[$2] = $3 }
    $1 == "volumes" && $2 in inside { print inside[$2], $3 }
  ' <<< "$(sort <<< "$parts")")
  settings=$(host_settings "$environment" "${arguments[@]:1}")
  host_inspect_files "$settings" "$mounts"
}

# host_read_manifest FILE reads a Pod with one container, in YAML's block style.
host_read_manifest() {
  awk '
    { sub(/\r$/, ""); sub(/(^|[ \t])#.*/, ""); sub(/[ \t]+$/, ""); gsub(/["\047]/, "") }
    NF == 0 { next }
    {
      text = $0; sub(/^ *(- +)?/, "", text); column = length($0) - length(text)
      key = text; sub(/:.*/, "", key); value = text; sub(/^[^:]*: */, "", value)
    }
    column <= start { section = "" }
    section == "command" || section == "args" { print "argument", text; next }
    section == "" && key ~ /^(command|args|env|volumeMounts|volumes)$/ { section = key; start = column; next }
    key == "image" { print "image", value }
    $1 == "-" { name = ""; target = "" }
    key == "name" { name = value }
    key ~ /^(value|mountPath|path)$/ { target = value }
    section != "" && name != "" && target != "" { print section, name, target; name = "" }
  ' "$1"
}

# host_inspect_files SETTINGS MOUNTS. Each line of MOUNTS has a path that etcd sees, and that path on the host.
host_inspect_files() {
  local key value path data="" wal="" file
  while read -r key value; do
    [[ -n $key ]] || continue
    echo "next.$key $value"
    [[ $key =~ ^(data-dir|wal-dir|.*-file)$ && -n $value ]] || continue
    path=$(host_locate "$value" "$2")
    if [[ -z $path || $path == *[[:space:]]* ]]; then
      echo "problem its $key, '$value', must be an absolute path on this host, without spaces"
      continue
    fi
    echo "path.$key $path"
    case $key in
      data-dir) data=$path ;;
      wal-dir) wal=$path ;;
      *) [[ -r $path ]] || echo "problem its $key, $path, is missing" ;;
    esac
    if [[ $key =~ (cert|ca)-file$ && -r $path ]]; then
      echo "pem.$key $(sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$path" | base64 -w 0)"
    elif [[ $key == *key-file && -r $path ]] && command -v openssl > /dev/null; then
      echo "public.$key $(openssl pkey -in "$path" -pubout 2> /dev/null | base64 -w 0)"
    fi
  done <<< "$1"
  [[ -n $data ]] || return 0
  echo "data $data"
  if [[ -d $data ]]; then
    echo "data-owner $(stat -L -c %U "$data") $(stat -L -c %u "$data")"
    echo "free $(host_free "$data")"
  fi
  if [[ -n $wal && $wal != "$data/member/wal" ]]; then
    echo "separate-wal $wal"
    path=$(dirname "$wal")
    if [[ -d $path ]]; then
      echo "wal-owner $(stat -L -c %U "$path") $(stat -L -c %u "$path")"
      echo "wal-free $(host_free "$path")"
    fi
    if [[ -L $wal ]] || mountpoint -q "$wal" || grep -q " $wal/\?\$" <<< "$2"; then echo "wal-is-fixed yes"; fi
  elif [[ -L $data/member/wal ]] || mountpoint -q "$data/member/wal"; then
    echo "problem $data/member/wal is a link or a mount point. Use the setting wal-dir instead"
  fi
  if [[ -L $data/member ]] || mountpoint -q "$data/member"; then
    echo "problem $data/member is a link or a mount point, so it cannot be set aside"
  fi
  [[ -s $data/member/snap/db ]] || return 0
  echo "database $(stat -c %s "$data/member/snap/db")"
  for file in "${wal:-$data/member/wal}"/*.wal; do
    echo "log $file"
  done
}

# host_locate PATH MOUNTS prints nothing for a path that is relative, or only in a container.
host_locate() {
  local inside outside longest="" path=""
  [[ $1 == /* ]] || return 0
  while read -r inside outside; do
    inside=${inside%/}/
    if [[ -n $outside && $1/ == "$inside"* && ${#inside} -gt ${#longest} ]]; then
      longest=$inside
      path=$1/
      path=$outside/${path#"$inside"}
    fi
  done <<< "$2"
  sed -E 's|/+|/|g; s|/$||' <<< "$path"
}

host_inspect_api_server() {
  local manifest flags
  for manifest in /etc/kubernetes/{manifests,stopped}/kube-apiserver.yaml; do
    [[ -e $manifest ]] || continue
    flags=$(host_read_manifest "$manifest")
    echo "api-server $(basename "$(dirname "$manifest")")"
    echo "api-address $(sed -n 's/^argument --advertise-address=//p' <<< "$flags")"
    echo "api-port $(sed -n 's/^argument --secure-port=//p' <<< "$flags")"
    if command -v kubectl > /dev/null && [[ -r /etc/kubernetes/admin.conf ]]; then
      echo "kubectl yes"
      echo "pem.admin $(sed -n 's/^ *client-certificate-data: //p' /etc/kubernetes/admin.conf | sed -n 1p)"
    fi
    return
  done
}

# host_free DIRECTORY prints bytes.
host_free() { echo $(($(df --output=avail -k "$1" | tail -n 1) * 1024)); }

host_has_exited() {
  local status=0
  pgrep -x "$1" > /dev/null || status=$?
  ((status == 1))
}

# host_probe URL... prints each URL with open, refused or dropped.
host_probe() {
  local url address error
  for url in "$@"; do
    address=${url#*://}
    address=$(tr -d '[]' <<< "${address%:*}")/${url##*:}
    # shellcheck disable=SC2016 # the inner shell expands it
    if error=$(timeout 3 bash -c ': < "/dev/tcp/$1"' probe "$address" 2>&1); then
      echo "$url open"
    elif [[ $error == *refused* ]]; then
      echo "$url refused"
    else
      echo "$url dropped"
    fi
  done
}

# host_revision DATABASE prints nothing for a damaged file. A member that is starting holds a lock on it, which takes a copy.
host_revision() {
  local file=$1
  if ! host_has_exited etcd; then
    file=$(mktemp /var/tmp/etcd-recover.XXXXXX)
    cp "$1" "$file" || true
  fi
  timeout 120 etcdutl snapshot status "$file" -w fields | sed -n 's/^"Revision" : //p' || true
  [[ $file == "$1" ]] || rm -f "$file"
}

host_read() { cat "$1"; }
