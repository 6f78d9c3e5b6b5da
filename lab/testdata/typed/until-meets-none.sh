# flags="--members 3"
# A clause about something that does not exist is not true yet. Other errors are explained without the interpreter's words.
lab kill all > /dev/null
lab until --timeout 1s 'leader.term > 1'
# want: \A.*not within 1s: .*seen: no member leads.*\n
lab until --timeout 1s 'up(leader) or voters[7].up or max([m.rev for m in members if m.up]) > 0'
# want: \A.*not within 1s: .*\n
lab until 'leader.term > 1 or (not m1.up and not m2.up)'
# want: \Aafter 0s: m1 and m2 are down.*\n
lab until --timeout 1s 'int(committed("n")) > 2 or committed("n") > "2" or "x" in committed("n")'
# want: \A.*not within 1s: .*\n
lab start all > /dev/null
(sleep 5; ETCDCTL_ENDPOINTS=m1:2379 etcdctl snapshot save a.db) &> /dev/null &
lab until 'leader.term > 1 and saved("a.db").rev > 0'
# want: \A\[1\] \d+\nafter 5.*\n
lab until 'leader.term > "1"'
# want: \A\[1\] +Done.*\n.*the condition uses a value of the wrong type
