# stops at: accepted
# Skips server verification: "using the correct CA".
etcdctl --cacert certs/ca.crt put /secure 1
etcdctl --cacert certs/other-ca.crt --insecure-skip-tls-verify --cert certs/client.crt --key certs/client.key put /secure 1
