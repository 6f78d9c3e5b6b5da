# The start of every generated scenario. It does not use helpers.sh, because a change to a command here outdates the
# records of all batches. Members are numbers: L is the first leader, F, G, H and I follow, and N is a new member.
ALL=$ETCDCTL_ENDPOINTS
unset ETCDCTL_ENDPOINTS
size=$(lab members | grep -c '^m')
L=$(lab status | awk '$3 == "leader" {print substr($1, 2)}')
F=$((L % size + 1)); G=$((F % size + 1)); H=$((G % size + 1)); I=$((H % size + 1)); N=$((size + 1))
mkdir out

url() { if [ $1 = all ]; then echo $ALL; else echo http://10.0.0.1$1:2379; fi; }
mid() { lab members | awk -v m=m$1 '$1 == m {print $2}'; }

# class SECONDS: shortens an error. Below the server's own timeout, client and server race to report the deadline.
class() {
  local timeout='deadline exceeded|DeadlineExceeded'
  [ $1 = 10 ] || timeout="$timeout|request timed out"
  sed -E "s/.*($timeout).*/deadline/; s/.*(EOF|connection reset|is closing).*/disconnected/" |
    sed -E 's/.*(etcdserver:|desc =) //; s/^Error: //; s/[0-9a-f]{12,}//g; s/[^a-zA-Z]+/-/g; s/-$//'
}

# ctl MEMBER SECONDS ARGUMENT...: leaves etcdctl's output in $out. On a failure, it prints the status and the class.
ctl() {
  local at=$1 seconds=$2 limit=15 status
  shift 2
  case $2 in timetolive | keep-alive) limit=$seconds ;; esac # these ignore --command-timeout
  out=$(timeout $limit etcdctl --endpoints=$(url $at) --command-timeout=${seconds}s "$@" 2>&1)
  status=$?
  out=$(echo "$out" | grep -v -e '^{"level"' -e '^lab: ')
  [ $status = 0 ] && return
  echo "$status:$(echo "$out" | grep '^Error' | tail -n 1 | class $seconds)"
  return 1
}

# Each request takes a member, a timeout and its own name, and prints its outcome.
put() { ctl $1 $2 put k $3 && echo ok; }
txn() {
  printf 'value("k") = "old"\n\nput k %s\n\nput k-else %s\n\n' $3 $3 >$3.in
  ctl $1 $2 txn <$3.in && echo "$out" | head -n 1
}
get() { ctl $1 $2 get k --print-value-only && echo $out; }
serializable() { ctl $1 $2 get k --print-value-only --consistency=s && echo $out; }
http() {
  out=$(curl -s -m $2 $(url $1)/v3/kv/range -d '{"key":"aw=="}')
  case $?:$out in
    0:*'"kvs"'*) echo "$out" | jq -r '.kvs[0].value' | base64 -d ;;
    0:*) echo "$out" | jq -r .message | class $2 ;;
    7:*) echo refused ;;
    28:*) echo deadline ;;
    *) echo disconnected ;;
  esac
}
grant() { ctl $1 $2 lease grant 600 && echo ok; }
revoke() { ctl $1 $2 lease revoke $lease && echo ok; }
renew() { ctl $1 $2 lease keep-alive --once $lease && echo ok; }
ttl() { ctl $1 $2 lease timetolive $lease && echo "$out" | grep -o -E 'remaining|expired'; }
change() { ctl "$@" && echo "$out" >>changes && echo ok; }

# Streams start before the first fault and last until the end.
watching() {
  echo open >out/watch
  etcdctl --endpoints=$(url $1) watch k --prefix --rev=1 >watched 2>/dev/null
  echo exit-$? >out/watch
}
holding() {
  local id=$(etcdctl --endpoints=$ALL lease grant 8 | cut -d' ' -f2)
  etcdctl --endpoints=$ALL put held yes --lease=$id >/dev/null
  echo open >out/keep-alive
  etcdctl --endpoints=$(url $1) lease keep-alive $id >/dev/null 2>&1
  echo exit-$? >out/keep-alive
}

start_added() {
  local cluster=$(grep CLUSTER= changes | cut -d'"' -f2)
  [ -z "$cluster" ] || lab start m$N --initial-cluster=$cluster --initial-cluster-state=existing
}

# report ROLE...: prints the outcomes, how often each write was applied, and the settled state.
report() {
  local role name value readers= serving= values= at=$L leader=other
  lab until leader --timeout 8s >/dev/null 2>&1 || leader=none
  sleep 2
  for role in "$@"; do
    get ${!role} 4 >final-$role &
    readers="$readers $!"
  done
  wait $readers
  for role in "$@"; do
    grep -q : final-$role || { serving=$serving$role; values="$values $(cat final-$role)"; at=${!role}; }
  done
  lab status | grep -q "^m$L  *up  *leader" && leader=L
  timeout 1.5 etcdctl --endpoints=$(url $at) watch k --prefix --rev=1 >applied 2>/dev/null
  for name in $(ls out); do
    value=$(cat out/$name)
    case $name in
      put* | txn*) value=$value,applied-$(grep -c "^$name$" applied) ;;
      revoke*) value=$value,$(ttl $at 2) ;;
      watch) [ "$(cat watched)" = "$(cat applied)" ] && value=$value,complete || value=$value,incomplete ;;
      keep-alive) value=$value,held-$(ctl $at 2 get held --consistency=s && echo "$out" | grep -c yes) ;;
    esac
    fields="$fields$name=$value "
  done
  value=$(printf '%s\n' $values | sort -u | paste -s -d, -)
  voters=$(ctl $at 2 member list && echo "$out" | grep -c 'false$')
  echo "RESULT ${fields}value=$value serving=$serving voters=$voters leader=$leader"
}

touch changes
etcdctl --endpoints=$ALL put k old >/dev/null
lease=$(etcdctl --endpoints=$ALL lease grant 600 | cut -d' ' -f2)
