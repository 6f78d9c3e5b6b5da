show() { openssl x509 -in "$1" -noout -subject -ext subjectAltName,basicConstraints,keyUsage,extendedKeyUsage,nsCertType,nsComment; }
sign() { openssl x509 -req -in m.csr -CA ca.crt -CAkey ca.key -out m.crt "$@" 2> /dev/null; }
cat > m.cnf <<'END'
domain = example.org
[ req ]
prompt = no # a comment
distinguished_name = dn
req_extensions = member
[dn]
0.organizationName = etcd
CN = m1
[member]
basicConstraints = CA:FALSE
keyUsage = critical, digitalSignature, keyEncipherment
extendedKeyUsage = clientAuth, serverAuth
nsCertType = client
nsComment = "A member"
subjectAltName = @names
[names]
IP.1 = ${ENV::ADDRESS}
DNS.1 = m1.$domain
[authority]
basicConstraints = critical, CA:TRUE, pathlen:0
END
export ADDRESS=10.0.0.11
openssl ecparam -genkey -name prime256v1 -out ca.key
openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out m.key 2> /dev/null
openssl req -x509 -new -key ca.key -subj /CN=ca -config m.cnf -extensions authority -out ca.crt; show ca.crt
openssl req -x509 -key ca.key -subj /CN=ca -addext keyUsage=keyCertSign -addext 'subjectAltName = DNS:ca' -out ca.crt; show ca.crt
openssl req -new -key m.key -config m.cnf -out m.csr
openssl req -in m.csr -noout -text | grep -A1 X509v3
echo '# Extensions of the request are dropped unless they are copied.'
sign; openssl x509 -in m.crt -noout -text | grep -E 'Version|X509v3'
sign -copy_extensions copyall; show m.crt
sign -extfile m.cnf -extensions member -sha512 -set_serial 10; show m.crt
openssl x509 -in m.crt -noout -serial -text | grep -E 'serial|Signature Algorithm|Identifier'
sign -extfile <(printf 'subjectAltName=IP:10.0.0.12,DNS:m2\nextendedKeyUsage=serverAuth'); show m.crt
for check in '-verify_ip 10.0.0.12' '-verify_ip 10.0.0.11' '-verify_hostname m3' '-purpose sslclient'; do
  openssl verify -CAfile ca.crt $check m.crt 2>&1 | grep -E 'OK|at 0 depth'
done
echo '# Errors'
for line in subjectAltName=IP:m1 subjectAltName=@none subjectAltName=m1 keyUsage=all extendedKeyUsage=peer nosuch=1 text 'a=$b'; do
  echo "$line" > bad.cnf; sign -extfile bad.cnf; echo "$line: $?"
done
sign -extfile m.cnf -extensions none; echo $?
sign -extfile none.cnf; echo $?
echo '# A CA without extensions, and its serial file'
openssl req -new -key ca.key -subj /CN=old | openssl x509 -req -signkey ca.key -out ca.crt 2> /dev/null
sign -CAcreateserial; ls ca.srl; openssl verify -CAfile ca.crt m.crt
echo 0F > ca.srl; sign -CAcreateserial; cat ca.srl
openssl x509 -pubkey -in m.crt | openssl rsa -pubin -outform der 2> /dev/null | wc -c
echo etcd | openssl dgst -sha256 -hex
