# yaml-language-server: $schema=../exercise.schema.json
kind: program
title: Watch through a leader change, a compaction and a partition
summary: Write a client that keeps a copy of a prefix up to date while the cluster fails around it.
lesson: failover-clients
section: watches-that-miss-nothing
minutes: 25
level: 3
cluster: {members: 3}
start: |
  etcdctl put /config/color blue
  etcdctl put /config/legacy on
  etcdctl put /config/size 1

# Each stage leaves a file for the steps: empty if the client has passed it, and otherwise with the feedback.
scenario_timeout: 2m
scenario: |
  names="banner color db-host db-port db-user legacy owner promo size"
  equal="$(for name in $names; do printf "committed('/config/$name') == committed('/mirror/$name') and "; done) True"
  change() { etcdctl "$@" > /dev/null; }
  # differs FILE [CAUSE] describes the first difference, if there is one, and then ends the scenario.
  differs() {
    lab until "$equal" --timeout 1ms &> /dev/null && return
    for name in $names; do
      want=$(etcdctl get /config/$name --print-value-only)
      have=$(etcdctl get /mirror/$name --print-value-only)
      [ "$want" = "$have" ] || break
    done
    [ -n "$want" ] && want="\"$want\"" || want=deleted
    [ -n "$have" ] && have="\"$have\"" || have=missing
    echo "after 10 seconds, /config/$name is $want, but /mirror/$name is $have$2" > $1
    exit
  }
  # settle FILE [CAUSE] waits until the copy is complete.
  settle() { lab until "$equal" --timeout 10s &> /dev/null; differs "$@"; touch $1; }
  # copying NAME holds the response to the write that copies a key. A deletion that comes first does not count.
  copying() {
    while timeout 10s lab clients hold response /mirror/$1 > /dev/null; do
      etcdctl get /mirror/$1 --prefix --keys-only | grep -q . && return
      lab clients resume
    done
    return 1
  }
  # watches MEMBER tests whether a member serves the client's latest watch. A client can have several, so one that has
  # delivered changes to /config/ comes first, and then any that is still open.
  watches() {
    open='[r.member for r in asked("Watch") if r.outcome == "pending"]'
    delivering="[w.member for w in watches_on('/config/') if w.member in $open]"
    all='[r.member for r in asked("Watch")]'
    lab until "($delivering or $open or $all or [None])[-1] == $1" --timeout 1ms &> /dev/null
  }

  until copying; do :; done
  echo "Fault 1: /config/color changes while your client makes its first copy."
  change put /config/color green
  lab clients resume
  settle copied

  echo "Fault 2: the leader crashes, and keys change before your client reconnects."
  lab clients pause
  lab clients disconnect
  lab kill leader
  lab until leader > /dev/null
  lab start all
  lab until 'all([m.healthy for m in members])' > /dev/null
  change put /config/banner sale
  change del /config/banner
  change put /config/size 2
  lab clients resume
  settle resumed
  lab until 'succeeded("put", "/mirror/banner") > 0' --timeout 10s &> /dev/null || exit

  echo "Fault 3: keys change while your client is disconnected, and the history is compacted."
  lab clients pause
  lab clients disconnect
  change del /config/legacy
  change put /config/owner billing
  change compaction $(etcdctl put /config/color red -w json | jq .header.revision)
  lab clients resume
  copying owner || differs relisted
  echo "Fault 4: /config/owner changes while your client repairs its copy."
  change put /config/owner payments
  lab clients resume
  settle relisted
  change put /config/size 3
  settle continued
  etcdctl get /config/ -w json | jq .header.revision > repaired

  echo "Fault 5: one transaction creates three keys. Your client is disconnected while it copies the second."
  cause=". One revision changed three keys, and each has its own event"
  lab clients pause
  printf '\nput /config/db-host db1\nput /config/db-port 5432\nput /config/db-user shop\n\n\n' | change txn
  lab clients resume
  copying db-port || differs grouped "$cause"
  lab clients disconnect
  lab clients resume
  settle grouped ". The client was disconnected before it had applied all three events of that revision"
  rm grouped
  echo "Fault 6: one request deletes the three keys."
  change del /config/db- --prefix
  settle grouped "$cause"

  # The member is killed as soon as the client has left it. Otherwise a client that takes the members in turn would keep
  # sending it writes, which could arrive late once the partition ends.
  lab until 'any([r.outcome == "pending" for r in asked("Watch")])' --timeout 2s &> /dev/null
  for member in m1 m2 m3; do watches $member && break; done
  other=m$((${member#m} % 3 + 1))
  export ETCDCTL_ENDPOINTS=$other:2379
  echo "Fault 7: $member, which serves your watch, is partitioned. It still responds, but misses the next changes."
  lab partition $member > /dev/null
  lab until "leader and leader != $member and $other.leader == leader" > /dev/null
  revision=$(etcdctl put /config/promo on -w json | jq .header.revision)
  change del /config/promo
  copied='succeeded("put", "/mirror/promo") > 0'
  if ! lab until "watched('') >= $revision or $copied" --timeout 30s &> /dev/null && watches $member; then
    echo "after 30 seconds, the client still watches through $member, which has no leader and receives no changes" > moved
    lab kill $member > /dev/null
    exit
  fi
  lab kill $member > /dev/null
  if ! lab until "$copied" --timeout 10s &> /dev/null; then
    echo "/config/promo was created and deleted while $member was partitioned, and was never copied" > moved
    exit
  fi
  settle moved

steps:
  - id: copied
    title: The first copy includes a change that is made meanwhile
    check: |
      etcdctl get /mirror/ --prefix --keys-only | grep -q . || fail "the client wrote nothing under /mirror/"
      [ -f copied ] || fail "the client did not complete its first copy"
      [ ! -s copied ] || fail "$(cat copied)"
    explain: A list returns its revision. A watch that starts at the next one leaves no gap.

  - id: resumed
    title: Every change during the leader change is applied
    check: |
      [ -f resumed ] || fail "the client exited during the leader change"
      [ ! -s resumed ] || fail "$(cat resumed)"
    until: >
      succeeded("put", "/mirror/banner") > 0 or
      unmet("/config/banner was created and deleted while the client was disconnected, and was never copied")
    explain: Revisions are the same on all members, so a watch can resume anywhere. A new list would skip short-lived keys.

  - id: relisted
    title: The copy is correct after the compaction, and follows later changes
    check: |
      [ -f relisted ] || fail "the client exited after the compaction"
      [ ! -s relisted ] || fail "$(cat relisted)"
      [ -f continued ] || fail "the client exited after it had repaired the copy"
      [ ! -s continued ] || fail "$(cat continued)"
      holds() { [ "$(echo $(etcdctl get $1 --prefix --rev $(cat repaired)))" = "$1color red $1owner payments $1size 3" ]; }
      holds /config/ || fail "the client has written under /config/"
      holds /mirror/ || fail "/mirror/ has keys that /config/ does not have"
    points: 3
    explain: A new list does not report deletions. The client finds them by comparing the list with its copy.

  - id: grouped
    title: Every event of a revision that changes several keys is applied
    check: |
      [ -f grouped ] || fail "the client exited before it had applied the changes to /config/db-*"
      [ ! -s grouped ] || fail "$(cat grouped)"
    explain: The events of a transaction share one revision. Resume after a revision only when all of them are applied.

  - id: moved
    title: The watch resumes on another member when its own is partitioned
    check: |
      [ -f moved ] || fail "the client exited during the partition"
      [ ! -s moved ] || fail "$(cat moved)"
      holds() { [ "$(echo $(etcdctl get $1 --prefix))" = "$1color red $1owner payments $1size 3" ]; }
      holds /config/ || fail "the client has written under /config/"
      holds /mirror/ || fail "/mirror/ has keys that /config/ does not have"
    explain: A watch on a partitioned member stays open and silent, unless it requires a leader.

explain: >
  List, and watch from the next revision. After a disconnection, resume after the last revision that you applied
  completely. After a compaction, list again and remove whatever is no longer listed. Require a leader, so that you notice
  a partitioned member. Kubernetes follows the same rules.
