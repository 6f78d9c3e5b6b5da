# members=6 helpers=true
# Neither half of six members elects a leader. Writes that timed out without one are not applied later.
lab partition m1,m2,m3 m4,m5,m6
sleep 4
r e 1 put k new >a &
r e 4 put k new >b &
wait
n=$(etcdctl endpoint status | awk -F', ' '$9=="true"' | wc -l)
lab heal
lab until leader
sleep 4
echo "RESULT left=$(cat a) right=$(cat b) leaders=$n healed=$(val 1) put=$(r etcdctl put j 1)"
