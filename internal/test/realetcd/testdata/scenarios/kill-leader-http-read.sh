# members=3 helpers=true
# Right after the leader is killed, a linearizable read without client retries fails with "leader changed".
lab kill m$L
a=$(curl -s -m 10 http://10.0.0.1$F:2379/v3/kv/range -d '{"key":"aw=="}' | jq -r '.message // "ok"')
echo "RESULT read=$a"
