# members=5 helpers=true
# A process outlives its Raft streams by up to a second, so the next member to stop never picks it as a successor.
began=$(ms)
lab stop m$F
echo "follower-over-400ms=$(($(ms) - began > 400))" >first
lab start m$F
sleep 2
began=$(ms)
lab stop $(lab status | awk '$3 == "follower" {print $1}') m$L
echo "RESULT $(cat first) all-over-6s=$(($(ms) - began > 6000))"
