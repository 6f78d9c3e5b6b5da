# stops at: all
# The running API server still has the key, but the next one does not.
cat > /etc/kubernetes/pki/encryption.yaml <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc:
      keys:
      - name: key1
        secret: $(head -c 32 /dev/urandom | base64)
  - identity: {}
END
sed -i 's#- --etcd-servers#- --encryption-provider-config=/etc/kubernetes/pki/encryption.yaml\n    &#' /etc/kubernetes/manifests/kube-apiserver.yaml
lab until --timeout 2m api
sleep 12
kubectl get secrets --all-namespaces -o json | kubectl replace -f -
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
etcdctl compaction $(etcdctl get / -w json | jq .header.revision) --physical --command-timeout=10m
etcdctl defrag --command-timeout=10m
sed -i "s#secret: .*#secret: $(head -c 32 /dev/urandom | base64)#" /etc/kubernetes/pki/encryption.yaml
