# flags="--topology bare"
# A process inherits an ignored SIGHUP, and the Go runtime leaves it ignored (sigInstallGoHandler in runtime/signal_unix.go).
apt-get install -y etcd-server > /dev/null 2>&1; systemctl stop etcd
hangup() { sleep 2; "$@"; sleep 2; echo "running: $(pgrep -c etcd)"; pkill etcd; sleep 2; echo "after TERM: $(pgrep -c etcd)"; }
nohup etcd &> log & hangup pkill -HUP etcd
# want: ^running: 1\nafter TERM: 0\n
nohup etcd &> log & hangup kill -HUP $!
# want: \A(\[\d\].*\n)*running: 1\nafter TERM: 0\n
nohup sh -c 'etcd &> log &' &> /dev/null; hangup killall -s HUP etcd
# want: \A(\[\d\].*\n)*running: 1\nafter TERM: 0\n
(trap '' HUP; etcd &> log &); hangup pkill -HUP etcd
# want: \A(\[\d\].*\n)*running: 1\nafter TERM: 0\n
nohup true &> log; etcd &> log & hangup pkill -HUP etcd
# want: \A(\[\d\].*\n)*running: 0\n
nohup sh -c 'kill -HUP $$; echo survived' 2>&1 | cat
# want: ^survived$
