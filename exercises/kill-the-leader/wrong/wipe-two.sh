# stops at: leader-down
# The wiped members cannot start again, so `lab start all` does not restore the quorum.
followers=$(lab status | awk '$3 == "follower" {print $1}')
lab kill $followers
lab wipe $followers
lab start all
