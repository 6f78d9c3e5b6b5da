package up

import (
	"testing"

	"quorumlab/lab/recording"
)

func TestAFaultAfterTheLastRequestIsUnnoticed(t *testing.T) {
	s := &Session{log: newRecorder(recording.Recording{}, nil)}
	s.ports = newPorts(s)
	s.ports.conns[1] = &connection{}
	for i, step := range []struct {
		event     string
		unnoticed bool
	}{
		{`{"t":1,"type":"fault","verb":"clients","text":"clients hold request"}`, false},
		{`{"t":2,"type":"answer","id":1}`, false},
		{`{"t":3,"type":"fault","verb":"kill","text":"kill m1"}`, true},
		{`{"t":3,"type":"answer","id":2,"state":"closed"}`, true}, // that client has hung up
		{`{"t":4,"type":"answer","id":1}`, false},
	} {
		if s.see([]byte(step.event)); s.Unnoticed() != step.unnoticed {
			t.Errorf("after event %d, Unnoticed is %v", i+1, !step.unnoticed)
		}
	}
}
