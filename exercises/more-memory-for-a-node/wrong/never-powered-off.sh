# stops at: off
kubectl drain {{node}} --ignore-daemonsets --force
sleep 20
