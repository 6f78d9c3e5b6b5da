package console

import (
	"strings"
	"testing"
	"time"
)

func TestPercentLine(t *testing.T) {
	var terminal strings.Builder
	progress, erase := percentLine(&terminal, "Task", time.Time{})
	progress(500, 1000)
	progress(501, 1000)
	erase()
	if want := "\rTask: 50%\r           \r"; terminal.String() != want {
		t.Errorf("%q", terminal.String())
	}
}
