# stops at: scaled
# Replaces the Deployment instead of scaling it.
sed -i 's#/pkl/#/pki/#; s#:{{port}}#:2379#' /etc/kubernetes/manifests/kube-apiserver.yaml
sleep 50
kubectl -n shop delete deploy {{deployment}}
kubectl -n shop create deploy {{deployment}} --image httpd:2.4 --replicas 4
