mkdir /etc/kubernetes/enc
cat > /etc/kubernetes/enc/enc.yaml <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources:
      - secrets
      - configmaps
    providers:
      - secretbox:
          keys:
            - name: key1
              secret: $(head -c 32 /dev/urandom | base64)
      - identity: {}
END
M=/etc/kubernetes/manifests/kube-apiserver.yaml
cp $M /root/new.yaml
sed -i 's#- --etcd-servers#- --encryption-provider-config=/etc/enc/enc.yaml\n    &#' /root/new.yaml
sed -i 's#^    volumeMounts:#&\n    - {name: enc, mountPath: /etc/enc, readOnly: true}#' /root/new.yaml
sed -i 's#^  volumes:#&\n  - {name: enc, hostPath: {path: /etc/kubernetes/enc, type: DirectoryOrCreate}}#' /root/new.yaml
cp /root/new.yaml $M
sleep 15
for ns in $(kubectl get namespaces -o name | cut -d/ -f2); do kubectl get secrets -n $ns -o yaml | kubectl replace -f -; done
