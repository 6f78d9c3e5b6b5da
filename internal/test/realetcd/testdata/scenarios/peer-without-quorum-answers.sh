# members=3 helpers=true
# A member without a quorum still tells a wiped one that it has been bootstrapped. If the wiped member were admitted,
# these two would elect a leader that lacks an acknowledged write.
lab kill m$F
e $L put k new
lab kill m$L m$G; lab wipe m$G
lab start m$F
refused=$(lab start m$G 2>&1 | grep -c 'already been bootstrapped')
sleep 4
lab start m$L; lab until leader; sleep 2
echo "RESULT refused=$refused value=$(val $L)"
