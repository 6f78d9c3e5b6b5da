# Exports the Deployment, corrects the image and applies it.
kubectl -n {{ns}} get deploy {{app}} -o yaml > d.yaml
sed -i 's/busybox:1.37/httpd:2.4/' d.yaml
kubectl apply -f d.yaml
kubectl -n {{ns}} rollout status deploy {{app}}
kubectl -n {{ns}} scale deploy {{app}} --replicas {{replicas}}
sleep 20
kubectl -n {{ns}} get deploy {{app}} -o wide
