# members=3 helpers=true
# A follower that hears its leader does not answer a vote request. It logs "ignored MsgPreVote ... lease is not
# expired", and the candidate counts no rejection.
# https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/
lab cut m$L m$F
sleep 10
ignored=$(lab logs m$G -n 12 | grep -c 'ignored MsgPreVote from .*lease is not expired')
rejected=$(lab logs m$F -n 12 | grep -c 'MsgPreVoteResp rejection')
echo "RESULT ignored=$((ignored > 0)) rejected=$((rejected > 0))"
