# members=3 helpers=true
# Restores with default flags are healthy, share their IDs and list one member each, whatever --initial-cluster says.
# One of them becomes a cluster of three again once its peer URL is corrected.
distinct() { etcdctl endpoint status -w json | jq -r ".[].Status.header.$1" | sort -u | wc -l; }
e $L snapshot save s.db
lab kill all; lab wipe all
for i in 1 2 3; do etcdutl snapshot restore s.db --data-dir m$i.etcd; done
lab start all
until etcdctl endpoint health; do sleep 1; done
echo "RESULT clusters=$(distinct cluster_id) ids=$(distinct member_id) id=$(mid 2) peers=$(e 2 member list | cut -d, -f4 | xargs)"
echo "RESULT discovered=$(e 1 endpoint status --cluster | wc -l)"
e 1 put k kept; e 2 put k discarded
lab kill m2 m3; lab wipe m2 m3
e 1 member update $(mid 1) --peer-urls http://10.0.0.11:2380
for i in 2 3; do
  until e 1 member add m$i --learner --peer-urls http://10.0.0.1$i:2380 > added; do sleep 1; done
  lab start m$i --initial-cluster=$(grep CLUSTER= added | cut -d'"' -f2) --initial-cluster-state=existing
  until e 1 member promote $(e 1 member list | grep 10.0.0.1$i:2380 | cut -d, -f1); do sleep 1; done
done
until etcdctl endpoint health; do sleep 1; done
echo "RESULT leaders=$(leads 1),$(leads 2),$(leads 3) values=$(val 1),$(val 2),$(val 3)"
