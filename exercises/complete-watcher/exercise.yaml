# yaml-language-server: $schema=../exercise.schema.json
version: 2
kind: program
title: Watch through a leader change and a compaction
lesson: failover-clients
section: watches-that-miss-nothing
minutes: 25
level: 3
cluster: {members: 3}
start: |
  etcdctl put /config/color blue
  etcdctl put /config/legacy on
  etcdctl put /config/size 1

scenario: |
  change() { etcdctl "$@" > /dev/null; }
  # settle FILE waits until the copy is complete. Otherwise it writes a difference to FILE and ends the scenario.
  settle() {
    names="banner color legacy owner size"
    equal=$(for name in $names; do printf "committed('/config/$name') == committed('/mirror/$name') and "; done)
    if lab until "$equal True" --timeout 10s &> /dev/null; then
      touch $1
      return
    fi
    for name in $names; do
      want=$(etcdctl get /config/$name --print-value-only)
      have=$(etcdctl get /mirror/$name --print-value-only)
      [ "$want" = "$have" ] || break
    done
    [ -n "$want" ] && want="\"$want\"" || want=deleted
    [ -n "$have" ] && have="\"$have\"" || have=missing
    echo "after 10 seconds, /config/$name is $want, but /mirror/$name is $have" > $1
    exit
  }

  lab clients hold response /mirror/ > /dev/null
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

  echo "Fault 3: keys change while your client is disconnected, and the history is compacted."
  lab clients pause
  lab clients disconnect
  change del /config/legacy
  change put /config/owner payments
  change compaction $(etcdctl put /config/color red -w json | jq .header.revision)
  lab clients resume
  settle relisted
  change put /config/size 3
  settle continued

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
      holds() { [ "$(echo $(etcdctl get $1 --prefix))" = "$1color red $1owner payments $1size 3" ]; }
      holds /config/ || fail "the client has written under /config/"
      holds /mirror/ || fail "/mirror/ has keys that /config/ does not have"
    points: 3
    explain: A new list does not report deletions. The client finds them by comparing the list with its copy.

explain: >
  List, and watch from the next revision. After a disconnection, resume from the last revision that you applied. After a
  compaction, list again and remove whatever is no longer listed. Kubernetes informers do the same.
