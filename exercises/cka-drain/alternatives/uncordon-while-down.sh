# Uncordons at once, while the machine is still rebooting.
kubectl drain {{node}} --ignore-daemonsets --force --delete-emptydir-data
sleep 10
ssh {{node}} reboot
sleep 2
kubectl uncordon {{node}}
ssh {{node}} uptime
sleep 60; kubectl get nodes
