# stops at: refused
# Always presents a certificate: "without a client certificate".
for c in client-expired client; do etcdctl --cacert certs/ca.crt --cert certs/$c.crt --key certs/$c.key put /secure 1; done
