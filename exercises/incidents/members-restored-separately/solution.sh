# Every member is healthy, but each is the leader of its own cluster.
etcdctl endpoint status -w table
etcdctl member list
# The API servers disagree. Keep the node whose copy of the orders has changed last.
for n in 1 2 3; do echo $(kubectl -s https://10.0.0.1$n:6443 -n shop get configmap orders -o jsonpath='{.data.orders}' | grep -o '[0-9]*$') $n; done | sort -n | tee orders
keep=$(tail -n 1 orders | cut -d' ' -f2); others=$(seq 3 | grep -v $keep)
# Stop the other two nodes, and save their data.
for n in $others; do ssh controlplane-$n 'mkdir /root/stopped; mv /etc/kubernetes/manifests/*.yaml /root/stopped/'; done
for n in $others; do ssh controlplane-$n 'while pgrep -x etcd > /dev/null; do sleep 1; done; mv /var/lib/etcd /var/lib/etcd.separate'; done
# New members cannot reach the default peer URL, http://localhost:2380.
export ETCDCTL_ENDPOINTS=https://10.0.0.1$keep:2379
etcdctl member update $(etcdctl member list | cut -d, -f1) --peer-urls https://10.0.0.1$keep:2380
# Add each as a learner, which does not count toward the quorum until it has caught up.
for n in $others; do
  until etcdctl member add controlplane-$n --learner --peer-urls https://10.0.0.1$n:2380 > added; do sleep 2; done
  eval "$(grep ^ETCD_INITIAL_CLUSTER= added)"
  ssh controlplane-$n "sed -i -e /--initial-cluster/d -e '/- etcd$/a\    - --initial-cluster-state=existing' \
    -e '/- etcd$/a\    - --initial-cluster=$ETCD_INITIAL_CLUSTER' /root/stopped/etcd.yaml; mv /root/stopped/etcd.yaml {{config}}"
  until etcdctl member promote $(etcdctl member list | grep 10.0.0.1$n:2380 | cut -d, -f1); do sleep 2; done
  ssh controlplane-$n 'mv /root/stopped/*.yaml /etc/kubernetes/manifests/'
done
# The kubelets may have cached objects from the discarded clusters.
for node in {{control_planes}} node01 node02; do ssh $node systemctl restart kubelet; done
