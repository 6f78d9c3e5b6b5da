package console

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestStatusNeverOverwritesOutput(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var screen strings.Builder
		s := &Status{terminal: &screen}
		out, count := s.Above(&screen), s.Count("%d of %d", 9)
		count()
		count() // too soon
		fmt.Fprint(out, "half")
		time.Sleep(time.Second)
		count() // in the middle of a line
		fmt.Fprintln(out, " a line")
		count() // just after output
		time.Sleep(time.Second)
		count()
		s.Erase()
		const erased = "\r        \r"
		if want := "\r1 of 9" + erased + "half a line\n\r5 of 9" + erased; screen.String() != want {
			t.Errorf("got %q, want %q", screen.String(), want)
		}
	})
}
