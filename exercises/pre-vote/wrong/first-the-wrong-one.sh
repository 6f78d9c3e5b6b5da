# stops at: alone
# Isolating the leader first changes the term.
lab partition leader
lab wait 4s
lab heal
lab wait 4s
lab partition $(lab status | awk '$3 == "follower" {print $1}' | head -n 1)
lab wait 12s
lab heal
lab wait 4s
