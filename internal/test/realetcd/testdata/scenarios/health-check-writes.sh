# members=3 helpers=true
# endpoint health lists the alarms through the log.
index() { e $L endpoint status | awk -F', ' '{print $12}'; }
before=$(index)
for i in 1 2 3 4 5; do e $F endpoint health >/dev/null 2>&1; done
echo "RESULT entries=$(($(index) - before))"
