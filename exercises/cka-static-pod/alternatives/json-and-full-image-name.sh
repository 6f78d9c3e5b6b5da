# Uses a JSON manifest and a fully qualified image name.
ssh node01
D=$(awk '/staticPodPath/{print $2}' /var/lib/kubelet/config.yaml); mkdir -p $D
echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"{{pod}}"},"spec":{"containers":[{"name":"web","image":"docker.io/library/{{image}}"}]}}' > $D/{{pod}}.json
exit
sleep 30
kubectl get pods
