# ---- Checks of certificates ----

# A set of certificates is a directory with one file for each HOST.SETTING. The host `run` is this script as a client.

check_installed_certificates() {
  local host key public
  export_certificates installed "$@"
  for host in "$@"; do
    for key in "" peer- client- peer-client-; do
      if has "$host" "public.${key}key-file" && has "$host" "pem.${key}cert-file"; then
        public=$(openssl x509 -in "$SCRATCH/installed/$host.${key}cert-file" -noout -pubkey | base64 -w 0) || true
        [[ $public == "${FACT["$host public.${key}key-file"]}" ]] ||
          problem "${FACT["$host path.${key}key-file"]} on $host does not match its certificate"
      fi
    done
  done
  check_trust installed installed "$@"
}

# export_certificates SET HOST...
export_certificates() {
  local host key
  mkdir -p "$SCRATCH/$1"
  for host in "${@:2}"; do
    for key in {,peer-}{cert-file,client-cert-file,trusted-ca-file}; do
      has "$host" "pem.$key" || continue
      command -v openssl > /dev/null || fail "this machine needs openssl, to check the certificates"
      base64 -d <<< "${FACT["$host pem.$key"]}" > "$SCRATCH/$1/$host.$key"
    done
  done
  [[ -z ${ETCDCTL_CERT:-} ]] || cp "$ETCDCTL_CERT" "$SCRATCH/$1/run.cert-file"
  [[ -z ${ETCDCTL_CACERT:-} ]] || cp "$ETCDCTL_CACERT" "$SCRATCH/$1/run.trusted-ca-file"
}

# check_trust SHOWN TRUSTING HOST... checks that the CAs of one set accept the certificates of another, or of the same.
check_trust() {
  local shown=$SCRATCH/$1 trusting=$SCRATCH/$2 host other dialing seen digest
  for host in "${@:3}"; do
    if [[ ${FACT["$host client-url"]} == https:* ]]; then
      check_certificate run "this machine's $2 CA would reject the $1 server certificate of $host" \
        "$shown/$host.cert-file" "$trusting/run.trusted-ca-file" sslserver "${FACT["$host client-url"]}"
      [[ ! -e $trusting/$host.trusted-ca-file ]] ||
        check_certificate "$host" "the $2 CA of $host would reject this machine's $1 ETCDCTL_CERT" \
          "$shown/run.cert-file" "$trusting/$host.trusted-ca-file" sslclient
    fi
    [[ ${FACT["$host peer-url"]} == https:* && -e $shown/$host.peer-cert-file ]] || continue
    dialing=$shown/$host.peer-client-cert-file
    [[ -e $dialing ]] || dialing=$shown/$host.peer-cert-file
    seen=""
    for other in "${@:3}"; do
      [[ $other != "$host" && -e $trusting/$other.peer-trusted-ca-file ]] || continue
      digest=$(sha256sum < "$trusting/$other.peer-trusted-ca-file")
      digest=${digest%% *}${FACT["$other clock-offset"]:-}
      ! among "$digest" "$seen" || continue
      seen+=" $digest"
      check_certificate "$other" "the $2 CA of $other would reject the $1 peer certificate of $host" \
        "$shown/$host.peer-cert-file" "$trusting/$other.peer-trusted-ca-file" sslserver "${FACT["$host peer-url"]}"
      check_certificate "$other" "the $2 CA of $other would reject connections with the $1 peer certificate of $host" \
        "$dialing" "$trusting/$other.peer-trusted-ca-file" sslclient
    done
  done
}

# check_certificate JUDGE PROBLEM CERTIFICATE CA PURPOSE [URL] uses the judge's clock. Without that CA file, the system's
# CAs count.
check_certificate() {
  local options=(-partial_chain -untrusted "$3" -purpose "$5") address output clock=""
  if [[ ! -s $3 ]]; then
    problem "$2: there is none"
    return
  fi
  [[ ! -e $4 ]] || options+=(-CAfile "$4")
  if has "$1" clock-offset; then
    options+=(-attime "${FACT["$1 time"]}")
    clock=". $(describe_clock "$1")"
  fi
  if (($# == 6)); then
    address=${6#*://}
    address=$(tr -d '[]' <<< "${address%:*}")
    if [[ $address =~ ^[0-9.]+$|: ]]; then options+=(-verify_ip "$address"); else options+=(-verify_hostname "$address"); fi
  fi
  output=$(openssl verify "${options[@]}" "$3" 2>&1) ||
    problem "$2: $(sed -n 's/.*depth lookup: *//p' <<< "$output" | sed -n 1p | grep . || echo 'it cannot be read')$clock"
}

describe_clock() { echo "The clocks of $1 and this machine differ by ${FACT["$1 clock-offset"]} seconds."; }

# common_name CERTIFICATE prints the name by which etcd's authentication knows a client.
common_name() { openssl x509 -in "$1" -noout -subject | sed -nE 's/.*CN ?= ?([^,/]*).*/\1/p'; }
