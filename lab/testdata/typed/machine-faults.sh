# flags="--topology external"
# What the faults of one machine do to its etcd member.
P=/etc/kubernetes/pki
export ETCDCTL_CACERT=$P/etcd/ca.crt ETCDCTL_CERT=$P/apiserver-etcd-client.crt ETCDCTL_KEY=$P/apiserver-etcd-client.key
write() { sleep 6; echo "$1: $(etcdctl --endpoints https://10.0.0.13:2379 put k v 2>&1 | tail -n 1)"; }
etcdctl --endpoints https://10.0.0.11:2379,https://10.0.0.12:2379,https://10.0.0.13:2379 move-leader \
  $(etcdctl --endpoints https://10.0.0.11:2379 member list | awk -F', ' '$3 == "etcd-1" {print $1}')

# Once its streams have timed out, a member continues over connections that it dials: https://github.com/etcd-io/etcd/issues/17737
ssh etcd-3 iptables -A INPUT -p tcp --dport 2380 -j DROP; write stalled; sleep 90; write inbound; ssh etcd-1 nc -vz -w 1 etcd-3 2380
# want: ^stalled: Error
# want: ^inbound: OK\n.*timed out
ssh etcd-3 iptables -A OUTPUT -p tcp --dport 2380 -j DROP; write both
# want: ^both: Error
ssh etcd-3 iptables -F INPUT; sleep 90; write outbound
# want: ^outbound: OK
ssh etcd-3 'iptables -F; iptables -A INPUT -s 10.0.0.11,10.0.0.12 -j DROP'; write 'by address'; ssh etcd-3 iptables -F
# want: ^by address: Error

ssh etcd-3 'date -s "+2 years"'; write future; ssh etcd-3 journalctl -u etcd -g expired -n 1
# want: ^future: Error
# want: certificate has expired
ssh etcd-3 timedatectl set-ntp true; write synchronized
# want: ^synchronized: OK

ssh etcd-3 'fallocate -l 15G /var/log/old; dd if=/dev/zero of=/var/tmp/fill bs=1M; echo text > /root/note'; write full
# want: dd: error writing '/var/tmp/fill': No space left on device
# want: write error: No space left on device
# want: ^full: Error
ssh etcd-2 df -h /; ssh etcd-3 'du -sh /var/log/old; truncate -s 0 /var/log/old; df -h /'; sleep 6; write cleaned
# want: 1% /$
# want: ^15G
# want: 26% /$
# want: ^cleaned: OK
