package cluster

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/recording"
)

// runScriptIn boots a cluster and returns what a script prints there.
func runScriptIn(t *testing.T, config recording.World, script string) (output string) {
	synctest.Test(t, func(t *testing.T) {
		w, err := New(config, func([]byte) {})
		if err != nil {
			t.Fatal(err)
		}
		s := &story{World: w, t: t}
		defer s.Close()
		s.until("the cluster is ready", w.Ready)
		output = s.runLong(script)
	})
	return output
}

// runLong runs a script for up to 30 minutes of virtual time and returns what a terminal would show.
func (s *story) runLong(script string) string {
	var out lockedBuffer
	stdio := shell.Stdio{Out: &out, Err: &out, Notices: &out, Host: s.config.Shell}
	run := func() { s.shell.Run(s.t.Context(), script, stdio) }
	if !simtest.Await(s, 30*time.Minute, run) {
		s.t.Error("the script is still running after 30 minutes")
	}
	out.Lock()
	defer out.Unlock()
	return string(out.data)
}

// lockedBuffer collects the output of concurrent commands.
type lockedBuffer struct {
	sync.Mutex
	data []byte
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.Lock()
	defer b.Unlock()
	b.data = append(b.data, p...)
	return len(p), nil
}
