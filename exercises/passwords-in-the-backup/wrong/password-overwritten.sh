# stops at: all
# Overwrites a Secret to test the encryption.
printf 'apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n  - aescbc:\n      keys:\n      - name: k1\n        secret: %s\n  - identity: {}\n' $(head -c 32 /dev/urandom | base64) > /etc/kubernetes/pki/enc.yaml
sed -i 's#^    - kube-apiserver#&\n    - --encryption-provider-config=/etc/kubernetes/pki/enc.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml
sleep 60
kubectl -n {{ns}} create secret generic {{name}} --from-literal test=test --dry-run=client -o yaml | kubectl replace -f -
kubectl get secrets -A -o json | kubectl replace -f -
kubectl -n {{ns}} get secret {{name}} -o yaml
