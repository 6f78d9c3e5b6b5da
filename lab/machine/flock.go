package machine

import (
	"math"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/machine/shell"
)

// lockPoll is how often flock retries.
const lockPoll = 100 * time.Millisecond

// flock is flock [-n | -w SECONDS] [-E CODE] FILE COMMAND..., or the same with only a descriptor, which
// holds the lock until it is closed.
func (m *Machine) flock(p *shell.Process) int {
	args, patience, conflict := p.Args[1:], math.Inf(1), 1
	unlock := false
	for ; len(args) > 1 && strings.HasPrefix(args[0], "-"); args = args[1:] {
		var err error
		switch args[0] {
		case "-n", "-xn", "-nx", "--nonblock":
			patience = 0
		case "-w", "--wait", "--timeout":
			args = args[1:]
			patience, err = strconv.ParseFloat(args[0], 64)
		case "-E":
			args = args[1:]
			conflict, err = strconv.Atoi(args[0])
		case "-u", "--unlock":
			unlock = true
		case "-x", "-e", "--exclusive":
		default:
			p.Fail("the lab does not simulate %s", args[0])
		}
		if err != nil {
			return p.Misuse("invalid number: %s", args[0])
		}
	}
	if len(args) == 0 {
		return p.Misuse("not enough arguments")
	}
	if len(args) == 1 {
		return m.lockDescriptor(p, args[0], unlock, patience, conflict)
	}
	file, command := p.FS.Global(p.Path(args[0])), args[1:]
	if !m.lock(p, file, patience) {
		return conflict
	}
	defer m.locks.Delete(file)
	if command[0] == "-c" {
		command = append([]string{"sh"}, command...)
	}
	return runChild(p, command...)
}

// lock waits for at most patience seconds, and reports whether it has taken the lock.
func (m *Machine) lock(p *shell.Process, file string, patience float64) bool {
	for start := time.Now(); ; {
		if _, held := m.locks.LoadOrStore(file, true); !held {
			return true
		}
		if time.Since(start).Seconds() >= patience || p.Sleep(lockPoll) != nil {
			return false
		}
	}
}

func (m *Machine) lockDescriptor(p *shell.Process, word string, unlock bool, patience float64, conflict int) int {
	const exitDataError = 65 // EX_DATAERR
	number, err := strconv.Atoi(word)
	opened := p.Descriptor(number)
	if err != nil || opened == nil {
		p.Fail("%s: Bad file descriptor", word)
		return exitDataError
	}
	file := p.FS.Global(opened.Path)
	switch {
	case unlock:
		opened.Unlock()
	case opened.IsLocked():
	case m.lock(p, file, patience):
		opened.HoldLock(func() { m.locks.Delete(file) })
	default:
		return conflict
	}
	return 0
}
