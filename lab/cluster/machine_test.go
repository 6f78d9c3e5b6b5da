package cluster

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
)

// Valid command lines, from which TestMistypedMachineCommands derives invalid ones.
var machineCommands = []string{
	"iptables -I INPUT 1 -p tcp ! -s 10.0.0.12,10.0.0.13 --dport 80:90 -m state --state NEW -j REJECT",
	"iptables -D INPUT 1", "iptables -N X", "iptables -A X -j X", "iptables -nvL X", "iptables -P FORWARD DROP",
	"tc qdisc replace dev eth0 root handle 1: prio priomap 1", "tc qdisc add dev eth0 parent 1:2 netem delay 1ms 5ms loss 1%",
	"tc filter add dev eth0 parent 1: prio 1 u32 match ip dport 80 0xffff flowid 1:2", "tc filter show dev eth0",
	"ip -br addr add 10.0.0.99/24 dev eth0", "ip link set eth0 up", "ip route add blackhole 10.1.0.0/16",
	"nc -vz -w 1 server-2 21-23", "nc -l -p 80", "ping -c 1 -W 1 server-2", "hostname -I", "iostat -xy 1 1",
	"date -s 2030-01-01", "timedatectl set-time 12:00", "fallocate -l 1G big", "dd if=/dev/zero of=big bs=1G count=1",
	"truncate -s 1M big", "df -B M /", "crontab -u root -l", "flock -w 1 lock -c true", "logger -t tag text",
	"systemctl enable --now cron", "systemctl kill -s KILL cron", "systemctl status -n 1 cron", "systemctl list-timers -a cron",
	"journalctl -u cron -n 1 -p 3 -g x", "systemd-analyze calendar --iterations 2 daily", "systemd-analyze verify cron",
}

// A mistyped command neither panics nor hangs, and a usage error comes with a message.
func TestMistypedMachineCommands(t *testing.T) {
	r := typist{rand.New(rand.NewPCG(1, 2))}
	typos := []string{"", "", "''", "-", "--", "-1", "0", "99999999999999999999", "x", "'*'", "/", ":", "--x=", "@"}
	tellOf(t, recording.World{Topology: recording.Bare}, func(s *story) {
		for range 3000 {
			words := strings.Fields(r.of(machineCommands))
			if at := 1 + r.IntN(len(words)); at < len(words) && r.IntN(3) > 0 {
				words[at] = r.of(typos)
			} else {
				words = words[:at]
			}
			line, start := strings.Join(words, " "), time.Now()
			code, output := s.RunScript("timeout 2 " + line)
			if took := time.Since(start); took > 3*time.Second || code == 2 && output == "" {
				t.Errorf("%s: exit code %d after %v, with output %q", line, code, took, output)
			}
		}
	})
}
