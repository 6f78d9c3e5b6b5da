package cluster

import (
	"strings"
	"testing"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

func TestImportNeverMeetsAnExercise(t *testing.T) {
	piece, exercise := recording.SnapshotInputs([]byte("file"))[0].Data, []byte(`{"type":"exercise"}`)
	for name, inputs := range map[string][2][]byte{
		"import first": {piece, exercise}, "exercise first": {exercise, piece}, "two files": {piece, piece},
	} {
		w := &World{files: newHome(t), Extra: map[string]func([]byte) error{"exercise": func([]byte) error { return nil }}}
		if _, err := w.parseInput(inputs[0]); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if _, err := w.parseInput(inputs[1]); err == nil {
			t.Errorf("%s: the second input was accepted", name)
		}
	}
}

func newHome(t *testing.T) *files.FS {
	f := files.New(time.Now)
	if err := f.MkdirAll(home, 0o700); err != nil {
		t.Fatal(err)
	}
	return f
}

func TestDownloadFindsASnapshotOnAnotherMachine(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.Kubeadm}, func(s *story) {
		const pki = "/etc/kubernetes/pki/etcd/"
		s.runLong("etcdctl --cacert " + pki + "ca.crt --cert " + pki + "server.crt --key " + pki + "server.key " +
			"snapshot save /tmp/b.db; scp /tmp/b.db node01:/opt/b.db; rm /tmp/b.db")
		if output := s.runLong("lab download /etc/hosts"); !strings.Contains(output, "invalid database") || s.seen(event.Download) {
			t.Errorf("a text file: %s", output)
		}
		if output := s.runLong("lab download /opt/b.db"); output != "" || !s.seen(event.Download) {
			t.Errorf("no download: %s", output)
		}
	})
}
