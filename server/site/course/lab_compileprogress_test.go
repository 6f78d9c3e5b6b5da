package course

import (
	"strings"
	"testing"
	"time"
)

type writes chan string

func (w writes) Write(b []byte) (int, error) {
	w <- string(b)
	return len(b), nil
}

func TestCompilingIsShownAndErased(t *testing.T) {
	out := make(writes, 100)
	if showCompiling(out, time.Hour)(); len(out) > 0 {
		t.Errorf("a lab from the cache printed %q", <-out)
	}
	stop := showCompiling(out, 0)
	line := <-out
	if !strings.Contains(line, "\rCompiling the lab") {
		t.Errorf("the first output is %q", line)
	}
	stop()
	for len(out) > 1 {
		line = <-out
	}
	if got, want := <-out, "\r"+strings.Repeat(" ", len(line)-1)+"\r"; got != want {
		t.Errorf("the last output is %q, want %q", got, want)
	}
}
