# ---- rotate-certificates ----

USAGE["rotate-certificates"]="DIRECTORY"
STEPS["rotate-certificates"]="save stage install verify-certificates"

plan_rotate_certificates() {
  local host
  plan_rolling /lessons/kubeadm-certificates/
  stop_on_problems
  export_certificates new "${MEMBERS[@]}"
  for host in "${MEMBERS[@]}"; do
    choose_new_certificates "$host" "$(realpath -m "$1")/${FACT["$host name"]}"
  done
  stop_on_problems
  # Old and new members meet during the run, so a new CA must be trusted everywhere before anything is issued by it.
  check_trust new new "${MEMBERS[@]}"
  stop_on_problems
  check_trust new installed "${MEMBERS[@]}"
  check_trust installed new "${MEMBERS[@]}"
  for host in "${MEMBERS[@]}"; do
    check_gateway "$host"
    check_replaceable "$host"
  done
  check_new_user
  remember run note "Only the advertised addresses are checked. Each server certificate also needs every other name" \
    "that your clients use."
  remember run result "Every member serves its new certificates."
  remember run afterward "Test your clients, and delete $1."
  remember run leftovers "*.old-* and *.new-* next to the certificates, which contain private keys"
}

# choose_new_certificates HOST DIRECTORY. A file replaces the member's file of that name, or else the one next to its
# certificates, such as a client's.
choose_new_certificates() {
  local file key path paths directory
  directory=$(dirname "${FACT["$1 path.cert-file"]:-${FACT["$1 path.peer-cert-file"]:-}}")
  [[ $directory == /* ]] || fail "$1 has no certificate"
  for file in "$2"/*; do
    paths=""
    for key in {,peer-}{,client-}{cert,key}-file {,peer-}trusted-ca-file; do
      path=${FACT["$1 path.$key"]:-}
      [[ ${path##*/} == "${file##*/}" ]] || continue
      among "$path" "$paths" || paths+=" $path"
      case $key in
        *key-file) need_pair "$2/$(basename "${FACT["$1 path.${key%key-file}cert-file"]}")" "$file" ;;
        *cert-file) need_pair "$file" "$2/$(basename "${FACT["$1 path.${key%cert-file}key-file"]}")" ;;
      esac
      [[ $key == *key-file ]] || cp "$file" "$SCRATCH/new/$1.$key"
    done
    path=${paths# }
    [[ $path != *" "* ]] || problem "$1 uses several files named ${file##*/}: $path"
    if [[ -z $path ]]; then
      path=$directory/${file##*/}
      if [[ $file == *.crt && -e ${file%.crt}.key ]]; then need_pair "$file" "${file%.crt}.key"; fi
    fi
    replace_file "$1" "${path%% *}" "$file"
    if [[ ${FACT["$1 hostname"]} == "$HOSTNAME" ]]; then # this script's own files change too
      [[ $path != "${ETCDCTL_CACERT:-}" ]] || cp "$file" "$SCRATCH/new/run.trusted-ca-file"
      [[ $path != "${ETCDCTL_CERT:-}" ]] || cp "$file" "$SCRATCH/new/run.cert-file"
      if among "$path" "${ETCDCTL_CERT:-} ${ETCDCTL_KEY:-}"; then
        need_pair "$2/${ETCDCTL_CERT##*/}" "$2/${ETCDCTL_KEY##*/}"
      fi
    fi
  done
  has "$1" files || problem "$2 must have the new files of $1, under the names that they have there"
}

# need_pair CERTIFICATE KEY
need_pair() {
  local key
  ! has "$1" paired || return 0
  FACT["$1 paired"]=yes
  if [[ ! -f $1 || ! -f $2 ]]; then
    problem "a certificate and its key are replaced together, so both $1 and $2 must exist"
  elif ! key=$(openssl pkey -in "$2" -pubout) || [[ $key != "$(openssl x509 -in "$1" -noout -pubkey)" ]]; then
    problem "$2 does not match its certificate"
  fi
}

# check_gateway HOST. etcd's JSON gateway is a client of its own member, and presents the server's certificate.
check_gateway() {
  local file=$SCRATCH/new/$1.client-cert-file
  [[ -e $file ]] || file=$SCRATCH/new/$1.cert-file
  [[ -e $file && -e $SCRATCH/new/$1.trusted-ca-file && ${FACT["$1 next.enable-grpc-gateway"]:-} != false ]] || return 0
  check_certificate "$1" "the JSON gateway of $1 needs a server certificate that also has the usage clientAuth" \
    "$file" "$SCRATCH/new/$1.trusted-ca-file" sslclient
}

# check_new_user keeps the run from replacing its own certificate with one that etcd's authentication refuses.
check_new_user() {
  local new=$SCRATCH/new/run.cert-file user
  [[ -e $new && -z ${ETCDCTL_USER:-} ]] && ! cmp -s "$new" "$ETCDCTL_CERT" || return 0
  [[ $(ctl "${FACT["run source"]}" auth status) == *"Status: true"* ]] || return 0
  user=$(common_name "$new")
  among root "$(ctl "${FACT["run source"]}" user get "$user" | sed -n 's/^Roles: //p')" ||
    problem "the new ${ETCDCTL_CERT##*/} is for '$user', who is no etcd user with the root role"
}

ABOUT["verify-certificates"]="Check the cluster, and that both ports of every member present the new certificates."
step_verify_certificates() {
  local host pair url file wanted served client=()
  [[ -z ${ETCDCTL_CERT:-} ]] || client=(-cert "$ETCDCTL_CERT" -key "$ETCDCTL_KEY")
  verify_cluster
  for host in "${MEMBERS[@]}"; do
    need_new_files "$host"
    for pair in client-url:cert-file peer-url:peer-cert-file; do
      url=${FACT["$host ${pair%:*}"]}
      file=${FACT["$host path.${pair#*:}"]:-}
      [[ $url == https:* && -n $file ]] || continue
      wanted=$(on "$host" host_read "$file" | openssl x509 -noout -fingerprint)
      served=$(openssl s_client -connect "${url#*://}" "${client[@]}") || true
      [[ $(openssl x509 -noout -fingerprint <<< "$served") == "$wanted" ]] || fail "$url presents another certificate"
    done
  done
}

undo_rotate_certificates() {
  begin_undo_rolling
  roll old
  finish_undo_rolling
}
