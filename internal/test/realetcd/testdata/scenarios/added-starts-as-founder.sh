# members=3 helpers=true
# Without --initial-cluster-state=existing, a member that was added again takes its founding ID, and does not join.
old=$(mid $F)
lab kill m$F; lab wipe m$F; sleep 6
e $L member remove $old
new=$(e $L member add m$F --peer-urls=http://10.0.0.1$F:2380 | awk '/^Member/ {print $2}')
lab start m$F; sleep 5
id=$(lab logs m$F -n 500 | grep -o 'local-member-id":"[0-9a-f]*' | tail -n 1 | cut -d'"' -f3)
founder=$([ "$id" = "$old" ] && echo yes || echo no)
state=$(lab status | awk -v m=m$F '$1 == m {print $2; exit}')
waiting=$(e $L member list | grep -c unstarted)
lab wipe m$F
e $L member remove $new
e $L member add m$F --peer-urls=http://10.0.0.1$F:2380
lab start m$F --initial-cluster-state=existing; sleep 5
echo "RESULT founder=$founder state=$state waiting=$waiting repaired=$(r e $F put k new)"
