package console

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/mattn/go-isatty"
)

// ShowPercent shows the progress of a task that takes a while, if standard error is a terminal. erase removes the line.
func ShowPercent(task string) (progress func(done, total int64), erase func()) {
	if !isatty.IsTerminal(os.Stderr.Fd()) {
		return nil, func() {}
	}
	return percentLine(os.Stderr, task, time.Now().Add(300*time.Millisecond))
}

func percentLine(terminal io.Writer, task string, from time.Time) (progress func(done, total int64), erase func()) {
	line, shown := "", int64(-1)
	progress = func(done, total int64) {
		if percent := 100 * done / max(total, 1); percent > shown && time.Now().After(from) {
			line, shown = fmt.Sprintf("%s: %d%%", task, percent), percent
			fmt.Fprint(terminal, "\r"+line)
		}
	}
	return progress, func() {
		if line != "" {
			fmt.Fprintf(terminal, "\r%s\r", strings.Repeat(" ", len(line)+len("^C")))
		}
	}
}

// ShowSeconds counts the seconds of an activity on a terminal until stop is called, which erases the line.
func ShowSeconds(terminal io.Writer, activity string, after time.Duration) (stop func()) {
	start, done, ended := time.Now(), make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		for line, wait := "", after; ; wait = time.Second {
			select {
			case <-done:
				if line != "" {
					fmt.Fprintf(terminal, "\r%s\r", strings.Repeat(" ", len(line)))
				}
				return
			case <-time.After(wait):
				line = fmt.Sprintf("%s: %.0f s", activity, time.Since(start).Seconds())
				fmt.Fprint(terminal, "\r"+line)
			}
		}
	}()
	return func() {
		close(done)
		<-ended
	}
}
