# flags="--members 3" want: "created":true
# Without the header, a watch on a member that is cut off stays silent, and a serializable read succeeds.
ask() { path=$1 body=$2; shift 2; curl -sN -m 20 "$@" 10.0.0.11:2379/v3/$path -d $body; echo; }
(sleep 1; lab partition m1) > /dev/null &
ask watch '{"create_request":{"key":"YQ=="}}' -H 'Grpc-Metadata-Hasleader: true'
# want: ^\{"error":\{"code":14,"message":"etcdserver: no leader"\}\}
ask kv/range '{"key":"YQ==","serializable":true}'
# want: ^\{"header":
ask kv/range '{"key":"YQ==","serializable":true}' -H 'Grpc-Metadata-Hasleader: true'
# want: ^\{"code":14,"message":"etcdserver: no leader"\}
