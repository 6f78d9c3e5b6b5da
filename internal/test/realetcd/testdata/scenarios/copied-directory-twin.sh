# members=3 helpers=true
# A member moves to a new machine with a copy of its data directory. If the original returns with its older log, it takes
# over the leader's stream, and most of its starts end in a panic.
id=$(mid $F)
lab stop m$F; cp -r m$F.etcd m4.etcd
e $L member update $id --peer-urls=http://10.0.0.14:2380; lab start m4; sleep 3
put=$(r e 4 put k new)
panics=0
for try in 1 2 3 4 5 6 7 8 9 10 11 12; do
  lab start m$F >/dev/null 2>&1; sleep 1.5
  lab members | grep -q "^m$F .* down" && panics=$((panics + 1))
  lab kill m$F >/dev/null 2>&1; sleep 1
done
echo "RESULT put=$put value=$(val 4) mostly-panics=$((panics > 5))"
