package cluster

import (
	"strings"
	"testing"
	"testing/synctest"

	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
)

func TestRestartBeforeThePromptUsesConfiguredInitialCluster(t *testing.T) {
	const script = `ssh etcd-3 'systemctl stop etcd; rm -r /var/lib/etcd/member
		sed -i "s/,etcd-2=[^,]*//" /etc/etcd/etcd.env; systemctl start etcd; journalctl -u etcd -n 5'`
	synctest.Test(t, func(t *testing.T) {
		w, err := New(recording.World{Topology: recording.External}, func([]byte) {})
		if err != nil {
			t.Fatal(err)
		}
		s := &story{World: w, t: t}
		defer s.Close()
		var out lockedBuffer
		w.BeforeReady = func() { w.shell.Run(t.Context(), script, shell.Stdio{Out: &out, Err: &out, Host: w.config.Shell}) }
		s.until("the cluster is ready", w.Ready)
		if want := "member count is unequal"; !strings.Contains(string(out.data), want) {
			t.Errorf("the log does not contain %q:\n%s", want, out.data)
		}
	})
}
