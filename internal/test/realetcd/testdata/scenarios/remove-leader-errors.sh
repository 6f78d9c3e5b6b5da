# members=3 helpers=true
# Writes that went to a removed leader time out. Only its successor blames the change of leader.
e $F member remove $(mid $L) >/dev/null
sleep 0.15
r e $F --command-timeout=10s put k x >f &
r e $G --command-timeout=10s put k x >g &
wait
[ $(leads $F) = true ] && echo "RESULT winner=$(cat f) other=$(cat g)" || echo "RESULT winner=$(cat g) other=$(cat f)"
