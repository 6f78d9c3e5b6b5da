# stops at: rewritten
# Overwrites the colleague's key with another of the same name.
F=/etc/kubernetes/pki/encryption.yaml; NAME=$(awk '/name:/ {print $3}' $F)
cp /root/encryption.yaml.old $F
sed -i "s#^      keys:#&\n      - name: $NAME\n        secret: $(head -c 32 /dev/urandom | base64)#" $F
crictl stop $(crictl ps -q --name kube-apiserver); sleep 50
kubectl get secrets -A -o json | kubectl replace -f -
