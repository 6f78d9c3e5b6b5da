# stops at: rebooted
# Forgets to ssh, and reboots controlplane.
kubectl drain {{node}} --ignore-daemonsets --force --delete-emptydir-data
sleep 10
reboot
sleep 70
kubectl uncordon {{node}}
sleep 5; kubectl get nodes
