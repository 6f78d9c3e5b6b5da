# stops at: runs
# Labels a regular Pod to resemble a mirror Pod.
kubectl run {{pod}}-node01 --image {{image}} --labels kubernetes.io/config.mirror=x
