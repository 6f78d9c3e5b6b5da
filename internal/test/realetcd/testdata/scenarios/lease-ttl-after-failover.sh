# members=3 helpers=true
# A new leader gives a lease its full time again.
id=$(e $L lease grant 20 | cut -d' ' -f2)
sleep 5
lab kill m$L
lab until leader
n=$(e $F lease timetolive $id -w json | jq .ttl)
echo "RESULT renewed=$((n>=18))"
