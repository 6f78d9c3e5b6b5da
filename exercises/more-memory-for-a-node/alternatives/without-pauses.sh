# Powers the node off and on without waiting for the replacement Pods.
kubectl drain {{node}} --ignore-daemonsets --force --delete-emptydir-data
ssh {{node}} poweroff
lab power {{node}} on
sleep 20
kubectl uncordon {{node}}
kubectl -n shop rollout restart deployment {{app}}
