# stops at: scaled
# Restores the image but overrides its command: "the version that it ran before".
kubectl -n {{ns}} patch deploy {{app}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"httpd","image":"httpd:2.4","command":["sleep","36000"]}]}}}}'
kubectl -n {{ns}} scale deploy {{app}} --replicas={{replicas}}; sleep 20
