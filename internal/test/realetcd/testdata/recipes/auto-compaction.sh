# Every member discards its history, an isolated one after it returns. The retention is shortened.
# want healthy, large, isolated: m1=failed m3=failed value=new
cat > advice <<'END'
# copy space: --auto-compaction-mode
END
fill
lab kill all; lab start all $(grep -o -- '--auto[a-z0-9=-]*' advice | sed s/1h/3s/); settle
strain
rev=$(($(e 1 put k new -w json | jq .header.revision) - 1))
sleep 9
echo "RESULT m1=$(status e 1 get k --rev=$rev)"
repair
echo "RESULT m3=$(status e 3 get k --rev=$rev) value=$(val 3)"
