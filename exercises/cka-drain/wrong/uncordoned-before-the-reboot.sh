# stops at: rebooted
# Pods could be scheduled on the node just before it goes down.
kubectl drain {{node}} --ignore-daemonsets --force --delete-emptydir-data
kubectl uncordon {{node}}
ssh {{node}} reboot
sleep 20
