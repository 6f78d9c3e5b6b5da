# stops at: runs
# Changes only the mirror Pod, so the static Pod lacks "the image `{{image}}`".
kubectl run {{pod}} --image=nginx:1.27 --dry-run=client -o yaml > p.yaml
ssh node01 mkdir -p {{folder}}; scp p.yaml node01:{{folder}}/p.yaml; sleep 60
kubectl set image pod/{{pod}}-node01 {{pod}}={{image}}; sleep 20; kubectl get pods
