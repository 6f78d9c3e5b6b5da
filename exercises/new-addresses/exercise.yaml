title: Recover a cluster whose addresses have changed
summary: Start a cluster again after all of its machines were given new IP addresses.
lesson: no-member-starts
section: update-the-peer-urls
minutes: 15
level: 4
cluster: {topology: bare}
start: |
  curl -fsSL https://github.com/etcd-io/etcd/releases/download/v3.6.6/etcd-v3.6.6-linux-amd64.tar.gz | tar xz -C /tmp
  for n in 1 2 3; do
    scp /tmp/etcd-v*/etcd* server-$n:/usr/local/bin/
    ssh server-$n 'mkdir -p /etc/etcd; cat > /etc/etcd/etcd.env' <<END
  ETCD_NAME=server-$n
  ETCD_DATA_DIR=/var/lib/etcd
  ETCD_LISTEN_CLIENT_URLS=http://10.0.0.1$n:2379,http://127.0.0.1:2379
  ETCD_ADVERTISE_CLIENT_URLS=http://10.0.0.1$n:2379
  ETCD_LISTEN_PEER_URLS=http://10.0.0.1$n:2380
  ETCD_INITIAL_ADVERTISE_PEER_URLS=http://10.0.0.1$n:2380
  ETCD_INITIAL_CLUSTER=server-1=http://10.0.0.11:2380,server-2=http://10.0.0.12:2380,server-3=http://10.0.0.13:2380
  ETCD_INITIAL_CLUSTER_STATE=new
  END
    ssh server-$n 'cat > /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl enable --now etcd' <<END
  [Service]
  EnvironmentFile=/etc/etcd/etcd.env
  ExecStart=/usr/local/bin/etcd
  Restart=on-failure
  RestartSec=5
  [Install]
  WantedBy=multi-user.target
  END
  done
  rm -r /tmp/etcd-v*
  for i in 1 2 3; do etcdctl put /orders/$i open; done
  etcdctl snapshot save /root/backup.db
  etcdctl put /orders/2 paid
  etcdctl put /orders/4 open
  sleep 0.5
fault: |
  for n in 1 2 3; do ssh server-$n "pkill -9 -x etcd; ip addr add 10.0.0.5$n/24 dev eth0"; done
  for n in 1 2 3; do
    ssh 10.0.0.5$n "sed -i s/10.0.0.1/10.0.0.5/ /etc/hosts; ip addr del 10.0.0.1$n/24 dev eth0; systemctl restart etcd"
  done
  sleep 0.5

steps:
  - id: recovered
    title: Get a leader that has every order
    until: leader and not missing("/orders/")
    points: 2
    hints:
      - "`journalctl -u etcd` shows why etcd exits. If it runs but has no leader, look at the addresses that it dials."
      - "The peer URLs are stored in the data, and changing them needs a quorum. `--initial-cluster` has no effect."
      - "`ip addr add 10.0.0.11/24 dev eth0` gives `server-1` its old address in addition to the new one."

  - id: moved
    title: Get three healthy voting members that advertise the new addresses
    until: >
      len(voters) == 3 and not learners and leader and all([m.healthy for m in voters]) and
      (all([m.hash == leader.hash for m in voters]) or unmet("the members have different data"))
    check: |
      urls() { etcdctl member list -w json | jq -r ".members[].$1[]" | sort | xargs; }
      expect "The peer URLs" "$(echo http://10.0.0.5{1,2,3}:2380)" "$(urls peerURLs)"
      expect "The client URLs" "$(echo http://10.0.0.5{1,2,3}:2379)" "$(urls clientURLs)"
      for n in 1 2 3; do
        for port in 2379 2380; do nc -z 10.0.0.5$n $port || fail "Nothing accepts connections at 10.0.0.5$n:$port"; done
      done
    points: 3
    hints:
      - "`etcdctl member update ID --peer-urls http://10.0.0.51:2380` changes a peer URL."
      - "A member publishes its client URLs when it starts. Edit `/etc/etcd/etcd.env`, and restart it."

  - id: finished
    title: Remove the old addresses, and leave `etcd.service` safe to restart
    lasting: [server-1/etcd, server-2/etcd, server-3/etcd]
    check: |
      for n in 1 2 3; do
        host=server-$n
        expect "The addresses of $host" 10.0.0.5$n "$(ssh $host ip addr show eth0 | awk '$1 == "inet" {print $2}' | cut -d/ -f1 | xargs)"
        expect "etcd.service on $host" active "$(ssh $host systemctl is-active etcd)"
      done
    hints:
      - "`ip addr del 10.0.0.11/24 dev eth0` removes an address. Also remove any setting that was meant for one start."

never:
  - when: any([machine(name).boots > 0 for name in ["server-1", "server-2", "server-3"]])
    say: A machine was rebooted, which the task does not allow. Start over.
    fatal: true

par: {commands: 16}

explain: >
  A member takes its listen addresses and client URLs from its configuration, but the peer URLs from its data. Changing
  those needs a quorum, so either bring the old addresses back briefly, or make a new cluster from one member's data.
  If you know of a move in advance, update and move one member at a time.
