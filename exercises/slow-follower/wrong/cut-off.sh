# stops at: slow
# It is the network that keeps it behind.
lab disk follower slow 400ms
lab partition $(lab status | awk '/^disk of/ {print $3}' | tr -d :)
lab load --clients 16 --writes 200
lab disk all ok
lab heal
lab wait 5s
