# The start of every generated script of operations. A change to a command here outdates the records of all of them.
# Members are numbers: L is the first leader, F and G follow, and 4 and 5 are new. A step works in any state, and
# returns when the cluster has settled, so any steps can be left out.
unset ETCDCTL_ENDPOINTS
L=$(lab status | awk '$3 == "leader" {print substr($1, 2)}')
F=$((L % 3 + 1)); G=$((F % 3 + 1))
fields=
lab members | awk '/^m/ {print $1, $2}' >ids
founders=m1=http://10.0.0.11:2380,m2=http://10.0.0.12:2380,m3=http://10.0.0.13:2380

# step NAME COMMAND...: runs a command, and adds what it prints to the result.
step() {
  local name=$1
  shift
  "$@" >outcome 2>/dev/null
  fields="$fields$name=$(paste -s -d, outcome) "
}

id_of() { awk -v m=m$1 '$1 == m {id = $2} END {print id}' ids; }
state() { lab members | awk -v m=m$1 '$1 == m {state = $6} END {print state == "" ? "absent" : state}'; }
settle() { lab until leader --timeout 4s >led 2>&1 || rm led; sleep 1; }

# Client and server race to report a deadline.
class() {
  sed -E 's/.*(deadline exceeded|DeadlineExceeded|request timed out).*/deadline/' |
    sed -E 's/.*(etcdserver:|desc =) //; s/^Error: //; s/[0-9a-f]{12,}//g; s/[^a-zA-Z]+/-/g; s/-$//'
}

# ctl MEMBER ARGUMENT...: leaves etcdctl's output in $out. On a failure, it prints the status and the error's class.
ctl() {
  local at=$1 status
  shift
  out=$(timeout 3 etcdctl --endpoints=http://10.0.0.1$at:2379 --command-timeout=2s $login "$@" 2>&1)
  status=$?
  out=$(echo "$out" | grep -v -e '^{"level"' -e '^lab: ')
  [ $status = 0 ] && return
  echo "$status:$(echo "$out" | grep '^Error' | tail -n 1 | class)"
  return 1
}
ok() { ctl "$@" && echo ok; }

# Keys
put() { ok $1 put k/$2 $2; }
del() { ctl $1 del k/$2 && echo $out; }
keys() { ctl $1 get k/ --prefix --print-value-only $2 && echo has $out | tr ' ' +; }
revision() { ctl $1 get k -w fields && revision=$(echo "$out" | awk '$1 == "\"Revision\"" {print $3}'); }

# compact MEMBER OFFSET, then hash and watch at an offset from that revision.
compacted=1
compact() { revision $1 && ok $1 compaction $((revision + $2)) --physical && compacted=$((revision + $2)); }
hashkv() { ctl $1 endpoint hashkv --rev $((compacted + $2)) && echo "$out" | awk -F', ' '{print $2}'; }
events() {
  out=$(timeout 1 etcdctl --endpoints=http://10.0.0.1$1:2379 $login watch k/ --prefix --rev $((compacted + $2)) 2>&1)
  echo exit-$?
  echo "$out" | grep -v '^{"level"' | grep -o -E '^(PUT|DELETE)$|has been compacted|permission denied' | tr ' ' -
}

# Processes and directories
reasons='already been bootstrapped|out of range|count is unequal|no match found|cannot fetch cluster info'
reasons="$reasons|removed all voters|incompatible with|find local name|missing from"
down() { lab resume m$1 >/dev/null 2>&1; lab ${2:-kill} m$1 >/dev/null 2>&1; }
launch() { local m=$1; shift; lab start m$m "$@" >started-$m 2>&1; touch young; }
fate() {
  local state=$(state $1) try
  for try in 1 2 3 4 5 6 7 8; do # a member repeats a lost announcement after seven seconds
    [ $state = starting ] && [ -f led ] || break
    sleep 1
    state=$(state $1)
  done
  [ $state = down ] && state=$state:$({ cat started-$1; lab status | grep "^m$1"; } | grep -o -E "$reasons" | head -n 1)
  echo $state | tr ' ' -
}
start() { launch "$@"; settle; fate $1; }
halt() { down $1 $2; settle; }
restart() { down $1 stop; start "$@"; }
rolling() { local m; for m in "$@"; do restart $m; done; }
hasty() { local m; for m in "$@"; do down $m stop; launch $m; done; settle; for m in "$@"; do fate $m; done; }
wipe() { down $1; rm -rf m$1.etcd; settle; }
copy() { down $1 stop; rm -rf copy-$1; cp -r m$1.etcd copy-$1; start $1; }
roll_back() { [ -d copy-$1 ] || return; down $1; rm -rf m$1.etcd; cp -r copy-$1 m$1.etcd; start $1; }
force() { down $1 stop; start $1 --force-new-cluster; }
fault() { lab "$@" >/dev/null 2>&1; touch young; sleep 2; settle; }

# Backups. restore TOKEN MEMBER... restores one cluster of those members.
save() { ok $1 snapshot save backup.db; }
restore() {
  [ -f backup.db ] || return
  local token=$1 cluster= m
  shift
  for m in "$@"; do down $m; cluster=$cluster,m$m=http://10.0.0.1$m:2380; done
  for m in "$@"; do
    rm -rf m$m.etcd
    etcdutl snapshot restore backup.db --name m$m --data-dir m$m.etcd --initial-cluster ${cluster#,} \
      --initial-cluster-token $token --initial-advertise-peer-urls http://10.0.0.1$m:2380 >/dev/null || echo exit-$?
  done
  for m in "$@"; do launch $m; done
  settle
  for m in "$@"; do fate $m; done
  ctl $1 member list >/dev/null && echo "$out" | awk -F', ' '{print $3, $1}' >>ids
}

# Membership. etcd refuses a change until its peers have been connected for five seconds.
change() {
  [ -f young ] && sleep 5
  rm -f young
  local at=$1
  shift
  ok $at member "$@"
}
add() {
  change $1 add m$2 --peer-urls=http://10.0.0.1$2:2380 $3 || return
  echo "$out" | awk -v m=m$2 '/^Member/ {print m, $2}' >>ids
  echo "$out" | grep CLUSTER= | cut -d'"' -f2 >cluster-$2
  sleep 2; settle
}
join() { start $1 --initial-cluster=$(cat cluster-$1 || echo $founders) --initial-cluster-state=existing; }
remove() { change $1 remove 0$(id_of $2); sleep 2; settle; }
promote() { change $1 promote 0$(id_of $2); }
update() { change $1 update 0$(id_of $2) --peer-urls=http://10.0.0.1$3; settle; }

# Space, leases and locks
alarms() { ctl $1 alarm list && echo "$out" | grep -o -E 'NOSPACE|CORRUPT' | sort -u; }
lease=1
grant() { ctl $1 lease grant $2 && lease=$(echo "$out" | cut -d' ' -f2) && ok $1 put k/$3 $3 --lease=$lease; }
revoke() { ok $1 lease revoke $lease; }
renew() { ok $1 lease keep-alive --once $lease; }
attach() { ok $1 put k/$2 $2 --lease=$lease; }

# Users. The operator logs in as root once authentication is on.
login=
secure() { ok $1 user add root:pw; [ $2 = bare ] || ok $1 user grant-role root root; }
enable() { ok $1 auth enable && login=--user=root:pw; }
disable() { ok $1 auth disable && login=; }
permit() { ok $1 user add app:pw; ok $1 role add app; ok $1 role grant-permission app $2 k/ --prefix; }
as() { local login=${1:+--user=$1}; shift; "$@"; }

# report: repairs the faults, starts what is down, and prints each member's state, data and view of the membership.
report() {
  local role m
  lab heal >/dev/null 2>&1
  lab resume all >/dev/null 2>&1
  for m in $L $F $G 4 5; do [ $(state $m) = down ] && launch $m && sleep 1; done
  settle; sleep 2
  for role in L F G 4 5; do
    m=$role
    case $role in [LFG]) m=${!role} ;; esac
    [ $(state $m) = absent ] && continue
    step state-$role fate $m
    [ $(state $m) = up ] && step data-$role stored $m
  done
  echo "RESULT $fields"
}
stored() {
  local login=
  keys $1 --consistency=s >data || { login=--user=root:pw; keys $1 --consistency=s >data; }
  cat data
  ctl $1 member list --consistency=s && echo "$out" | grep -c 'false$'
}

etcdctl --endpoints=http://10.0.0.1$L:2379 put k/a a >/dev/null
