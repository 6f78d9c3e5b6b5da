# stops at: scaled
kubectl -n shop delete deployment cart
ssh node01 systemctl enable --now kubelet
kubectl -n shop scale deployment web --replicas 4
