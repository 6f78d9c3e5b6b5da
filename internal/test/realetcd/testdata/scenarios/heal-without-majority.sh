# members=5
# After the repair, the old leader's heartbeats arrive before the pre-votes that were sent later. One election suffices.
term() { etcdctl endpoint status -w json | jq '[.[].Status.raftTerm] | max'; }
before=$(term)
lab partition m1,m2 m3,m4 m5
lab wait 5s
lab heal
lab wait 6s
echo "RESULT terms=$(($(term) - before))"
