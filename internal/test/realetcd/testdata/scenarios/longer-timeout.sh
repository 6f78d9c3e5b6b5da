# members=3 helpers=true
# A follower with a longer election timeout ignores the other one's pre-vote, so a stalled leader survives. Its least
# lease TTL is one and a half of its timeouts, in the response that it sends.
lab stop m$F; lab start m$F --heartbeat-interval=150 --election-timeout=4500
until etcdctl endpoint health; do sleep 1; done
before=$(term $F)
lab disk m$L slow 3s
(sleep 1; lab disk all ok) &
echo "RESULT put=$(r e $F put k new) elections=$(($(term $F) - before)) ttl=$(e $F lease grant 1 | grep -o '[0-9]*s)' | tr -d 's)')"
