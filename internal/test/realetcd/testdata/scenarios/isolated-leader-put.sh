# members=3 helpers=true
# A write to a leader that has just been isolated times out at the server, and the next leader's log replaces it.
t=$(term $L)
lab partition m$L
a=$(r e $L put k new --command-timeout=20s)
b=$(leads $L)
lab heal
sleep 5
echo "RESULT put=$a leads=$b healed=$(val $L) terms=$(($(term $L)-t))"
