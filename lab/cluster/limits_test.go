package cluster

import (
	"strings"
	"testing"

	"quorumlab/lab/recording"
)

// The shell's own utilities are in lab/machine/shell/limits_test.go.
func TestMachineCommandsNeverTruncateSilently(t *testing.T) {
	const unit = `printf '[Service]\nType=oneshot\nEnvironment=A=%04000d\nExecStart=/bin/echo %s\n' 0 ` +
		`"$(printf '${A}%.0s' $(seq 70))" > /etc/systemd/system/long.service; systemctl daemon-reload`
	const logs = `printf '[Service]\nType=oneshot\nStandardOutput=append:/full\nExecStart=/usr/bin/seq 3\n' ` +
		`> /etc/systemd/system/logs.service; systemctl daemon-reload`
	const lost = "lab: output was lost: /full: File too large"
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		for _, c := range [][2]string{
			{"yes '# comment' | head -c 300000 | crontab -; echo $?", "limit of 256 KiB\n1\n"},
			{"yes '# comment' | head -c 300000 | iptables-restore || echo failed", "limit of 256 KiB\nfailed\n"},
			{"head -c 5000000 /dev/zero | etcdctl put a || echo failed", "at most 4 MiB from standard input\nfailed\n"},
			{"logger -t long $(printf %04000d%04000dend 0 0); journalctl | grep -c '0end$'", "1\n"},
			{unit + "; systemctl start long; journalctl -u long", "Argument list too long"},
			{"fallocate -l 17M /full; " + logs + "; systemctl start logs; journalctl -u logs | grep -c '" + lost + "'", "1\n"},
			{"echo '* * * * * date >> /full 2>&1' | crontab -; sleep 61; journalctl -u cron", lost},
			{`kubectl run long --image=registry.k8s.io/etcd:3.6.4-0 --env=A=$(printf %04000d 0) --command -- ` +
				`etcdctl "$(printf '$(A)%.0s' $(seq 40))"; ` +
				"sleep 5; kubectl describe pod long | cut -c1-200", "argument list too long"},
		} {
			if out := s.runLong(c[0]); !strings.Contains(out, c[1]) {
				t.Errorf("%s: no %q in:\n%.3000s", c[0], c[1], out)
			}
		}
	})
}
