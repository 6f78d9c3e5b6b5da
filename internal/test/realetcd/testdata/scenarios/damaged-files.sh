# members=3 helpers=true
# What a member does with each kind of damage. It repairs only an incomplete last record of its WAL.
e 1 put filler 1; e 1 put last-key 1; sleep 1
lab kill all
mv m1.etcd intact
db=m1.etcd/member/snap/db wal=m1.etcd/member/wal/0000000000000000-0000000000000000.wal
known='crc mismatch|none as id|out of range|invalid database|unexpected fault|self identifies|m1 is started'
start() { lab start m1 "$@" 2>&1 | grep -oE "$known" | tr ' ' -; }
fresh() { lab kill m1 2>/dev/null; rm -rf m1.etcd; cp -r intact m1.etcd; }
# etcd preallocates the file, so its end is found by its last key.
tear() { truncate -s $(tr -c a-z- . < $wal | head -c 20000 | sed 's/last-key.*//' | wc -c) $wal; }
fresh; sed -i s/filler/killer/ $wal; changed=$(start --force-new-cluster)
fresh; : > $wal; empty=$(start)
fresh; truncate -s 8192 $db; short=$(start)
fresh; truncate -s 8192 $db; truncate -s 65536 $db; pages=$(start)
fresh; head -c 65536 /dev/zero > $db; zeros=$(start)
fresh; tear; torn=$(start); repaired=$(lab logs m1 -n 100 | grep -c 'repaired WAL')
lab start m2; sleep 4; value=$(e 1 get last-key --print-value-only)
fresh; tear; forced=$(start --force-new-cluster)
echo "RESULT changed=$changed empty=$empty forced=$forced short=$short pages=$pages zeros=$zeros torn=$torn repaired=$repaired value=$value"
