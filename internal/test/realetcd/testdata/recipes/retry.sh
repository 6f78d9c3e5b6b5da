# The first attempt is held up by a frozen leader or a partition. It counts once, despite retries before and after that.
# want healthy, large, isolated: first=failed visits=1
# copy failover-clients: add() { … }
etcdctl put /visits 0
fill
if [ $condition = isolated ]; then fault="partition m$F"; else fault="pause m$L"; strain; fi
timeout() { lab $fault >/dev/null </dev/null; command timeout "$@"; }
echo "RESULT first=$(ETCDCTL_ENDPOINTS=m$F:2379 status add request-1)"
unset -f timeout
until ETCDCTL_ENDPOINTS=m$G:2379 add request-1; do sleep 1; done
lab resume all; repair
add request-1
echo "RESULT visits=$(etcdctl get /visits --print-value-only)"
