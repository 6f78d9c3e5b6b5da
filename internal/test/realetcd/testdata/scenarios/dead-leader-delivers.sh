# members=3 helpers=true
# The kernel keeps resending what a killed leader wrote to its streams, so an isolated follower can still get it.
lab partition m$F
e $L put k new
sleep 2
lab kill m$L m$G
lab heal
sleep 8
echo "RESULT value=$(val $F)"
