# flags="--topology kubeadm" want: ^namespace/after created$
# With --client-cert-auth, the certificate's common name is the etcd user, so the API server keeps working once that user has the root role. https://github.com/etcd-io/etcd/issues/9816 https://etcd.io/docs/v3.6/op-guide/authentication/rbac/
sleep 5; cd /etc/kubernetes/pki
e="etcdctl --cacert etcd/ca.crt --cert etcd/server.crt --key etcd/server.key"
for u in root kube-apiserver-etcd-client; do $e user add $u --no-password; $e user grant-role $u root; done
$e auth enable; sleep 5
kubectl create namespace after
$e member list | grep -c started
# want: ^1$
$e get x; $e user add etcd-guest --no-password
# want: ^Error: etcdserver: permission denied
curl -s --cacert etcd/ca.crt --cert etcd/server.crt --key etcd/server.key https://127.0.0.1:2379/v3/kv/range -d '{"key":"eA=="}'
# want: ^CommonName of client sending a request against gateway will be ignored
openssl req -newkey rsa:2048 -nodes -keyout /root/root.key -subj /CN=root 2> /dev/null |
  openssl x509 -req -CA etcd/ca.crt -CAkey etcd/ca.key -out /root/root.crt 2> /dev/null
root="etcdctl --cacert etcd/ca.crt --cert /root/root.crt --key /root/root.key"
$root user add guest:secret; $root --user guest:secret auth disable; $root auth disable
# want: ^User guest created\n(.*\n)*Error: etcdserver: permission denied\nAuthentication Disabled
