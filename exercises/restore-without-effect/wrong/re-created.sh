# stops at: data
kubectl -n billing create configmap rates --from-literal=vat=19
kubectl -n billing create secret generic bank --from-literal=token=unknown
