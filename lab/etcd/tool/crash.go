package tool

import "strings"

// Crash is how etcd exits when it cannot read its data directory.
type Crash struct {
	Level, Caller string // of its last log entry. Without a level, there is only Message, from the Go runtime
	Message, Err  string
}

// Error leaves out the message of a fatal entry, which is "discovery failed" whatever went wrong.
func (c Crash) Error() string {
	switch c.Level {
	case "":
		line, _, _ := strings.Cut(c.Message, "\n")
		return line
	case "fatal":
		return c.Err
	}
	return c.Message + ": " + c.Err
}

// BusError is what a program prints when bbolt reads past the end of a truncated file.
const BusError = "unexpected fault address 0x7f409560f000\nfatal error: fault\n" +
	"[signal SIGBUS: bus error code=0x2 addr=0x7f409560f000 pc=0xa10f2a]"
