# stops at: connected
# Violates: "Each member must run as etcd.service, and start at boot." (after the reboot, server-2's binary is removed in a cleanup)
mkdir -p /etc/etcd; cd /etc/etcd
openssl req -x509 -newkey rsa:2048 -nodes -keyout /root/ca.key -out ca.crt -subj /CN=etcd-ca -days 365
printf 'subjectAltName=IP:10.0.0.11,IP:10.0.0.12,IP:10.0.0.13,IP:127.0.0.1\nextendedKeyUsage=serverAuth,clientAuth\n' > /root/m.ext
echo extendedKeyUsage=clientAuth > /root/c.ext
openssl req -newkey rsa:2048 -nodes -keyout m.key -out /root/m.csr -subj /CN=member
openssl x509 -req -in /root/m.csr -CA ca.crt -CAkey /root/ca.key -CAcreateserial -days 365 -extfile /root/m.ext -out m.crt
openssl req -newkey rsa:2048 -nodes -keyout client.key -out /root/c.csr -subj /CN=client
openssl x509 -req -in /root/c.csr -CA ca.crt -CAkey /root/ca.key -CAcreateserial -days 365 -extfile /root/c.ext -out client.crt
cd /root
curl -sLO https://github.com/etcd-io/etcd/releases/download/v3.6.6/etcd-v3.6.6-linux-amd64.tar.gz
tar xzf etcd-v3.6.6-linux-amd64.tar.gz; cp etcd-v3.6.6-linux-amd64/etcd* /usr/local/bin/
curl -sLo /usr/local/bin/kube-apiserver https://dl.k8s.io/release/v1.35.12/bin/linux/amd64/kube-apiserver; chmod +x /usr/local/bin/kube-apiserver
for i in 1 2 3; do
cat > u$i <<EOF
[Unit]
After=network-online.target
[Service]
ExecStart=/usr/local/bin/etcd --name s$i --data-dir /var/lib/etcd --listen-client-urls https://10.0.0.1$i:2379,https://127.0.0.1:2379 --advertise-client-urls https://10.0.0.1$i:2379 --listen-peer-urls https://10.0.0.1$i:2380 --initial-advertise-peer-urls https://10.0.0.1$i:2380 --initial-cluster s1=https://10.0.0.11:2380,s2=https://10.0.0.12:2380,s3=https://10.0.0.13:2380 --cert-file /etc/etcd/m.crt --key-file /etc/etcd/m.key --trusted-ca-file /etc/etcd/ca.crt --client-cert-auth --peer-cert-file /etc/etcd/m.crt --peer-key-file /etc/etcd/m.key --peer-trusted-ca-file /etc/etcd/ca.crt --peer-client-cert-auth
Restart=always
[Install]
WantedBy=multi-user.target
EOF
done
sed -i 's#/usr/local/bin/etcd#/root/dl/etcd#' u2; ssh server-2 mkdir /root/dl; scp /usr/local/bin/etcd server-2:/root/dl/
cp u1 /etc/systemd/system/etcd.service
for i in 2 3; do ssh server-$i mkdir -p /etc/etcd; scp /etc/etcd/ca.crt /etc/etcd/m.crt /etc/etcd/m.key server-$i:/etc/etcd/; scp /usr/local/bin/etcd server-$i:/usr/local/bin/; scp u$i server-$i:/etc/systemd/system/etcd.service; done
for i in 1 2 3; do ssh server-$i 'systemctl daemon-reload; systemctl enable --now etcd'; done
sleep 5
ssh server-3 reboot; sleep 20
ssh server-2 reboot; sleep 20
reboot
sleep 20
cd /root
EP=https://10.0.0.11:2379,https://10.0.0.12:2379,https://10.0.0.13:2379
e() { etcdctl --endpoints $EP --cacert /etc/etcd/ca.crt --cert /etc/etcd/client.crt --key /etc/etcd/client.key "$@"; }
openssl genrsa -out sa.key 2048
kube-apiserver --etcd-servers=$EP --etcd-cafile=/etc/etcd/ca.crt --etcd-certfile=/etc/etcd/client.crt --etcd-keyfile=/etc/etcd/client.key --service-account-key-file=/root/sa.key --service-account-signing-key-file=/root/sa.key --service-account-issuer=https://kubernetes.default.svc --service-cluster-ip-range=10.96.0.0/12 > api.log 2>&1 &
sleep 12
e endpoint health
curl -sk https://127.0.0.1:6443/readyz
ssh server-2 rm -rf /root/dl
sleep 3
ssh server-2 'systemctl cat etcd | grep -o "ExecStart=[^ ]*"; ls /root/dl/etcd'
