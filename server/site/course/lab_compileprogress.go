package course

import (
	"io"
	"time"

	"quorumlab/internal/console"
)

// compileNoticeAfter is longer than loading a lab from the cache usually takes.
const compileNoticeAfter = 1500 * time.Millisecond

// showCompiling counts the seconds on a terminal until stop is called, which erases the line. The compiler does not
// report how much is left.
func showCompiling(terminal io.Writer, after time.Duration) (stop func()) {
	return console.ShowSeconds(terminal, "Compiling the lab, which is only needed once", after)
}
