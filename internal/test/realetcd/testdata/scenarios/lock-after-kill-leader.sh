# members=3 helpers=true
# A lock that is requested right after the leader is killed is granted only after the first attempt has timed out.
lab kill m$L
t=$(ms)
a=$(r e $F lock l true)
echo "RESULT lock=$a over-5s=$(($(ms) - t > 5000))"
