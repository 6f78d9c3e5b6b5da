ssh node01 systemctl enable --now kubelet
kubectl -n shop scale deployment web --replicas 4
