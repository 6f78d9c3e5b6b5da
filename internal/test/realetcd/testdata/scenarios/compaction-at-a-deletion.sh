# members=3 helpers=true
# A compaction retains the deletions of its own revision for watches. Its hash covers the history that it discards,
# and a member reports that hash until it restarts.
hashkv() { e $L endpoint hashkv $1 | awk -F', ' '{print $2}'; }
deletions() { timeout 1 etcdctl watch k --rev $1 2>/dev/null | grep -c DELETE; }
e $L put k 3; e $L compaction 3 --physical; first=$(hashkv --rev=3)
e $L del k; e $L compaction 4 --physical; second=$(hashkv --rev=4); latest=$(hashkv)
before=$(deletions 4)
lab stop m$L; lab start m$L; lab until leader; sleep 2
after=$(deletions 4); restarted=$(hashkv --rev=4); older=$(r e $L endpoint hashkv --rev=3)
e $L put k 5; e $L compaction 5 --physical
echo "RESULT first=$first second=$second latest=$latest before=$before after=$after restarted=$restarted" \
  "older=$older third=$(hashkv --rev=5)"
