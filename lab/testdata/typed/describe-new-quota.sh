# flags="--topology kubeadm"
# kubectl takes longer to start than the controller takes to count. It shows no row of a quota that is not counted yet.
sleep 5
kubectl create quota q -n shop --hard=pods=9; kubectl describe quota q -n shop
# want: ^pods +5 +9$
mv /etc/kubernetes/manifests/kube-controller-manager.yaml /tmp; sleep 30
kubectl create quota late -n shop --hard=pods=9; kubectl describe quota late -n shop; echo end
# want: ^Name: +late\n.*\nResource +Used +Hard\n[- ]+\nend$
