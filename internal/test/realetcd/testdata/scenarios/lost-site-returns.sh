# members=5 helpers=true site=east=3 site=west=2
# m5 is restored alone while east has no power, and m4 is left running. East then returns three times. Without peer
# ports, it serves nothing. Without client ports, its quorum still commits writes through m4. With empty disks, it
# bootstraps an empty cluster.
sleep 1
lab site east off
e 5 snapshot save s.db >/dev/null 2>&1
lab kill m5
etcdutl snapshot restore s.db --name m5 --data-dir new.etcd --initial-cluster-token west \
  --initial-cluster m5=http://10.0.0.15:2380 --initial-advertise-peer-urls http://10.0.0.15:2380 >/dev/null 2>&1
lab start m5 --data-dir new.etcd
for m in m1 m2 m3; do lab firewall $m 2380 drop; done
lab site east on
sleep 4
peers=$(r e 1 get k --consistency=s --command-timeout=2s)
lab site east off
for m in m1 m2 m3; do lab firewall $m 2380 accept; lab firewall $m 2379 drop; done
lab site east on
sleep 12
survivor=$(r e 4 put k stray)
lab kill m4
lab site east off
lab wipe m1 m2 m3
for m in m1 m2 m3; do lab firewall $m 2379 accept; done
lab site east on
sleep 8
echo "RESULT peers=$peers survivor=$survivor wiped-keys=$(e 1 get k | wc -l) wiped-put=$(r e 1 put k stray) west=$(val 5)"
