# stops at: drained
kubectl drain {{node}} --ignore-daemonsets --force
sleep 20
kubectl uncordon {{node}}
kubectl -n shop rollout restart deployment {{app}}
