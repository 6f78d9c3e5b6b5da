# Steps that the first batch of operations lacks. They have their own file so that its records stay current.

# clone FROM TO: replaces a member's data directory with a copy of another member's. Both are left down.
clone() { down $1 stop; [ -d m$1.etcd ] || return; down $2; rm -rf m$2.etcd; cp -r m$1.etcd m$2.etcd; settle; }

# expire MEMBER KEY [RESTARTED]: lets a lease run out, sometimes across a restart, and prints the keys that remain.
expire() {
  grant $1 3 $2 || return
  [ -z "$3" ] || { down $3; launch $3; settle; }
  sleep 6
  ctl $1 lease timetolive $lease && echo "$out" | grep -o -E 'expired|granted'
  keys $1
}

# contend HOLDER WAITER: two clients want one lock. Prints the order in which their commands ran.
contend() {
  rm -f turns
  timeout 5 etcdctl --endpoints=http://10.0.0.1$1:2379 $login lock door -- sh -c 'sleep 2; echo holder >>turns' >/dev/null &
  sleep 1
  timeout 4 etcdctl --endpoints=http://10.0.0.1$2:2379 $login lock door -- sh -c 'echo waiter >>turns' >/dev/null
  wait $!
  cat turns
}
