# members=3 helpers=true
# An open watch delays a graceful shutdown by the request timeout. Meanwhile the member refuses new clients, but leads.
e $L watch k >/dev/null 2>&1 &
sleep 1
(sleep 1; echo "direct=$(r e $L put j 1 --command-timeout=1s) forwarded=$(r e $F put j 2)" >during) &
began=$(ms)
lab stop m$L
echo "RESULT over-6s=$(($(ms) - began > 6000)) $(cat during)"
