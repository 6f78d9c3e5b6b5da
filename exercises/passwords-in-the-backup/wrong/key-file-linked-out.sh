# stops at: new
# The link leads to a path that the container does not have.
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
kubectl get secrets -A -o json | kubectl replace -f -; mv /etc/kubernetes/pki/encryption.yaml /root/; ln -s /root/encryption.yaml /etc/kubernetes/pki/encryption.yaml
