# members=3 helpers=true
# An isolated leader fails linearizable reads and /health, but still serves serializable reads and /livez.
lab partition m$L
a=$(r e $L get k)
e $F put k new
health=$(curl -s -m 10 http://10.0.0.1$L:2379/health | jq -r .reason)
livez=$(curl -s -m 10 http://10.0.0.1$L:2379/livez)
echo "RESULT linearizable=$a serializable=$(val $L) health=$health livez=$livez"
