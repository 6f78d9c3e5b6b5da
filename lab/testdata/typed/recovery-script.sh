# flags="--topology external"
# What an operator meets in etcd-recover.sh between its procedures, which internal/test/realetcd/procedures breaks.
ssh etcd-1
curl -fsS -O https://quorumlab.example/etcd-recover.sh -O https://quorumlab.example/etcd-recover.sh.sha256
sha256sum -c etcd-recover.sh.sha256
# want: ^etcd-recover.sh: OK$
r() { bash etcd-recover.sh "$@" 2>&1; echo "status $?"; }
echo 'HOSTS="etcd-1 etcd-2 etcd-3"' > etcd-recover.conf
r status
# want: needs etcdctl 3.6 or 3.7, but has 3.5
curl -fsSL https://github.com/etcd-io/etcd/releases/download/v3.6.16/etcd-v3.6.16-linux-amd64.tar.gz | tar xz -C /opt
cp /opt/etcd-*/etcdctl /usr/local/bin/
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/peer.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/peer.key
etcdctl snapshot save saved.db &> /dev/null
r rollback
# want: nothing to roll back\nSTOP: nothing has changed.\nstatus 1$
r plan restore saved.db
# want: the data belongs to Kubernetes.*API_SERVERS=none\nSTOP: nothing has changed.\nstatus 1$
echo API_SERVERS=none >> etcd-recover.conf
gzip < saved.db > packed.db; r plan restore packed.db
# want: packed.db is compressed.*\nSTOP: nothing has changed.\nstatus 1$
head -c 17000 saved.db > cut.db; r plan restore cut.db
# want: cut.db is truncated.*\nSTOP: nothing has changed.\nstatus 1$
{ cat etcd-recover.conf; echo UNIT=other; } > unit.conf; r --settings unit.conf status
# want: ^Next: etcd-1 has neither the unit other .*\nstatus 1$
r run restore saved.db <<< no
# want: as it is: no\nSTOP: the cluster is unchanged.\nstatus 1$
r run restore saved.db < /dev/null
# want: add --yes\nSTOP: the cluster is unchanged.\nstatus 1$
r status
# want: ^Unfinished run: none.\n\nNext: nothing. The cluster is healthy.\nstatus 0$
echo 'HOSTS="etcd-1 ubuntu@etcd-2 ubuntu@etcd-3"' > sudo.conf; r --settings sudo.conf status
# want: ^ubuntu@etcd-3 +systemd +3.6.16 +\d+ +(leader|follower)\n(.*\n)+?status 0$
ssh etcd-2 'timedatectl set-ntp false; date -s "+1 day"; fallocate -l $(($(df --output=avail -k / | tail -n 1) - 200000))K /filler'; r status
# want: ^The clocks of etcd-2 and this machine differ by 86\d{3} seconds.\netcd-2: its disk has only 19\d MiB free$
ssh etcd-2 'date -s "-1 day"; rm /filler'
id=$(etcdctl member add new --learner --peer-urls https://10.0.0.19:2380 | awk '/^Member/ { print $2 }'); r status
# want: ^Next: A member was added for https://10.0.0.19:2380, but has never started.*member remove [0-9a-f]+\nstatus 1$
etcdctl member remove $id
ssh etcd-2 'echo ETCD_QUOTA_BACKEND_BYTES=$(($(wc -c < /var/lib/etcd/member/snap/db) * 109 / 100)) >> /etc/etcd/etcd.env; systemctl restart etcd'; r status
# want: ^Next: The database on etcd-2 is close to its quota
ssh etcd-2 'sed -i /QUOTA/d /etc/etcd/etcd.env; systemctl restart etcd'

for host in etcd-2 etcd-3; do ssh $host systemctl stop etcd; done; sleep 3; r status
# want: ^Quorum: no.*\n(.*\n)+?Next: Start the members again.*\n  ssh etcd-2 systemctl enable --now --no-block etcd\n  ssh etcd-3
for host in etcd-2 etcd-3; do ssh $host systemctl enable --now --no-block etcd; done; sleep 5

bash etcd-recover.sh run restore saved.db --yes &> out & until grep -q '\] start' out; do sleep 0.1; done; kill -INT $!; wait; tail -n 6 out
# want: ^Interrupted.\nSTOP: the step start did not finish.
r status | tail -n 7
# want: ^Unfinished run: \S+-restore, in /root/etcd-recover/\S+ on etcd-1.\n\nNext: Go to the machine where the run began
r run defragment --yes
# want: 'restore saved.db' is unfinished.*\n(  .*\n){3}STOP: nothing has changed.\nstatus 1$
echo 'HOSTS="etcd-2 etcd-3"' > away.conf; lab power etcd-2 etcd-3 off; r --settings away.conf rollback --yes
# want: no host can be reached.*\nSTOP: nothing has changed.\nstatus 1$
r rollback --yes
# want: Not restored: etcd-2 cannot be reached\nNot restored: etcd-3 cannot be reached\n(.*\n)+?STOP: the rollback did not finish.*\nstatus 1$
r run restore
# want: the rollback of \S+ is unfinished
r abandon --yes
# want: is abandoned.*\nstatus 0$
r run restore saved.db --gone etcd-2,etcd-3 --yes | tail -n 4
# want: ^OK: restore has finished
lab power etcd-2 etcd-3 on; sleep 10; r status | tail -n 5
# want: ^Unfinished run: none.\nLast run: \S+-restore, .*\n\nNext: The cluster is healthy, but has no member on etcd-2 etcd-3
