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

func TestADownloadIsLostWithoutAPage(t *testing.T) {
	s, _ := idlePage()
	var warned []string
	s.options.Warn = func(kind, _ string) { warned = append(warned, kind) }
	download := []byte(`{"t":1,"type":"download","path":"a.db"}`)
	s.see(download)
	(&page{session: s}).next(cursor{}, true)
	if s.see(download); len(warned) != 1 || warned[0] != WarnLostDownload {
		t.Errorf("the warnings are %q", warned)
	}
}
