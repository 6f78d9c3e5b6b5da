# flags="--topology kubeadm"
# A kubelet reads only what its Pods use, and modifies only its own objects. https://kubernetes.io/docs/reference/access-authn-authz/node/
scp node01:/etc/kubernetes/kubelet.conf .
as_node() { kubectl --kubeconfig kubelet.conf "$@"; }
as_node get secrets -A
# want: Forbidden.*can only read namespaced object of this type
as_node get secrets -n shop
# want: Forbidden.*No Object name found
kubectl create secret generic mine --from-literal a=b
as_node get secret mine
# want: Forbidden.*no relationship found between node 'node01' and this object
kubectl run user --image nginx --overrides '{"spec":{"nodeName":"node01","volumes":[{"name":"v","secret":{"secretName":"mine"}}]}}'
sleep 1; as_node get secret mine -o name
# want: ^secret/mine$
as_node delete secret mine
# want: Forbidden.*can only read resources of this type
as_node get configmaps -n shop
# want: Forbidden
as_node get pods -A
# want: Forbidden.*spec.nodeName field selector
as_node get pods --field-selector spec.nodeName=node01 -o name
# want: ^pod/user$
as_node get nodes
# want: Forbidden.*cannot read all nodes
as_node label node node01 rack=1
# want: ^node/node01 labeled$
as_node label node node01 node-role.kubernetes.io/control-plane=
# want: Forbidden.*is not allowed to modify labels
as_node delete pod -n kube-system etcd-controlplane
# want: Forbidden.*can only delete pods with spec.nodeName set to itself
