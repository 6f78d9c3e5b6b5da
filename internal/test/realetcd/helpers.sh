# Typed before a script whose first line has helpers=true. Members are numbers: L leads, and F and G follow.

# e MEMBER ARGUMENT...: etcdctl at one member.
e() { local n=$1; shift; ETCDCTL_ENDPOINTS=http://10.0.0.1$n:2379 etcdctl "$@"; }

# r COMMAND...: prints ok, or the class of the error. Client and server race to report the client's deadline, so their
# messages differ only for a --command-timeout of 10s or more, which outlasts the server's own.
r() {
  local out timeout='deadline exceeded|DeadlineExceeded'
  case "$*" in *--command-timeout=[1-9][0-9]s*) ;; *) timeout="$timeout|request timed out" ;; esac
  if out=$("$@" 2>&1); then echo ok; return; fi
  printf 'Error: exit\n%s\n' "$out" | grep '^Error' | tail -n 1 |
    sed -E "s/.*($timeout).*/deadline/; s/.*(etcdserver:|desc =) //; s/^Error: //; s/[^a-zA-Z0-9]+/-/g"
}

# What one member says: its own value of k, its ID, whether it leads, and its term.
val() { e $1 get k --consistency=s --print-value-only 2>/dev/null || echo none; }
mid() { e $1 endpoint status 2>/dev/null | awk -F', ' '{print $2}'; }
leads() { e $1 endpoint status 2>/dev/null | awk -F', ' '{print $9}'; }
term() { e $1 endpoint status 2>/dev/null | awk -F', ' '{print $11}'; }

ms() { echo $(($(date +%s%N) / 1000000)); }

start_learner() {
  local cluster=$(e $L member add m4 --learner --peer-urls=http://10.0.0.14:2380 | grep CLUSTER= | cut -d'"' -f2)
  lab start m4 --initial-cluster=$cluster --initial-cluster-state=existing
}

etcdctl put k old >/dev/null
L=$(lab status | awk '$3 == "leader" {print substr($1, 2)}')
F=$((L % 3 + 1)); G=$((F % 3 + 1))
