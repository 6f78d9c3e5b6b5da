F=/etc/kubernetes/pki/encryption.yaml
cp $F /root/new.yaml
{ sed '/identity/d' /root/new.yaml; sed -n '/- aescbc/,$p' /root/encryption.yaml.old; } > $F
cat $F
mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
sleep 10
mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/
lab until --timeout 2m api
sleep 15
kubectl get secrets -A -o yaml | kubectl apply -f -
kubectl get secrets -A -o yaml | kubectl replace -f -
cp /root/new.yaml $F
crictl stop $(crictl ps -q --name kube-apiserver)
sleep 20
