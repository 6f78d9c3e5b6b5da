# flags="--topology bare"
# ss lists established connections, and filters them as iproute2 does.
nc -lk 80 > /dev/null &
ssh server-2 'sleep 3 | nc -w 3 server-1 80' &
sleep 1; ss -tn
# want: ^ESTAB +0 +0 +10.0.0.11:80 +10.0.0.12:\d+$
ss -Htn state established '( sport = :80 )'
# want: ^0 +0 +10.0.0.11:80 +10.0.0.12:\d+$
echo other=$(ss -Htn dport = :80 | wc -l) listening=$(ss -Htln | grep -c ESTAB)
# want: ^other=0 listening=0$
sleep 5; echo closed=$(ss -Htn | wc -l)
# want: ^closed=0$
ss -tn dst 10.0.0.12
# want: the lab simulates only the filters
