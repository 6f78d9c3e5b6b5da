package runner

import (
	"bufio"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

const (
	patience    = time.Minute // for a process to start or stop
	maxLogLines = 10_000
)

// member is a host that runs etcd.
type member struct {
	*host
	disk     disk
	defaults map[string]string // etcd's flags
	system   *system           // only on the machine of a topology
	// interrupted means that it was running when its site lost power.
	interrupted atomic.Bool

	mu    sync.Mutex
	state memberState
}

// memberState follows the log. Asking the member would disturb it, and fail when it is paused or its disk hangs.
type memberState struct {
	process                 *os.Process // nil when down
	serving, joined, paused bool
	id, role                string
	term                    int
	failure                 string            // why the process exited by itself
	flags                   map[string]string // of the last successful start
	log                     []string
}

func (s memberState) up() bool { return s.process != nil && s.joined && !s.paused }

func (s memberState) String() string {
	switch {
	case s.process == nil:
		return "down"
	case s.paused:
		return "paused"
	case s.joined:
		return "up"
	}
	return "starting"
}

func (m *member) now() memberState {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.state
}

func (m *member) update(change func(*memberState)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change(&m.state)
}

// await waits until the process has exited or done is true. It returns false if the time ran out.
func (m *member) await(limit time.Duration, done func(memberState) bool) bool {
	for deadline := time.Now().Add(limit); time.Now().Before(deadline); time.Sleep(5 * time.Millisecond) {
		if s := m.now(); s.process == nil || done(s) {
			return true
		}
	}
	return false
}

// onceFlags apply to one start. As in the lab, a member keeps all others.
var onceFlags = []string{
	"force-new-cluster", "initial-cluster", "initial-cluster-state", "initial-cluster-token", "initial-advertise-peer-urls",
}

// start returns when etcd listens, which may be before it has joined its cluster.
func (m *member) start(given map[string]string) error {
	if m.now().process != nil {
		return fmt.Errorf("%s is already running", m.name)
	}
	flags := maps.Clone(m.defaults)
	for name, value := range m.now().flags {
		if !slices.Contains(onceFlags, name) {
			flags[name] = value
		}
	}
	maps.Copy(flags, given)
	exitOn(m.launch("etcd", flags), 1)
	m.await(patience, func(s memberState) bool { return s.serving })
	if s := m.now(); s.process == nil || !s.serving {
		return fmt.Errorf("%s: %s", m.name, cmp.Or(s.failure, "etcd did not start; see `lab logs`"))
	}
	m.update(func(s *memberState) { s.flags = flags })
	return nil
}

// launch returns as soon as the process exists.
func (m *member) launch(program string, flags map[string]string) error {
	cmd := exec.Command(program, arguments(flags)...)
	log, err := cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := m.do(func() error { return cmp.Or(m.disk.attach(), cmd.Start()) }); err != nil {
		return err
	}
	m.update(func(s *memberState) { *s = memberState{process: cmd.Process, id: s.id, flags: s.flags, log: s.log} })
	go m.follow(cmd, log)
	return nil
}

func arguments(flags map[string]string) (args []string) {
	for _, name := range slices.Sorted(maps.Keys(flags)) {
		args = append(args, "--"+name+"="+flags[name])
	}
	return args
}

func (m *member) follow(cmd *exec.Cmd, log io.Reader) {
	for lines := bufio.NewReader(log); ; {
		line, err := lines.ReadString('\n')
		if err != nil {
			break
		}
		m.update(func(s *memberState) { s.read(line) })
	}
	_ = cmd.Wait() // the log has the reason
	m.update(func(s *memberState) { s.process, s.role, s.term = nil, "", 0 })
}

var roleChange = regexp.MustCompile(`^([0-9a-f]+) became (\S+) at term (\d+)$`)

func (s *memberState) read(line string) {
	s.log = append(s.log[max(0, len(s.log)-maxLogLines):], line)
	var entry struct{ Level, Msg, Error string }
	err := json.Unmarshal([]byte(line), &entry)
	change := roleChange.FindStringSubmatch(entry.Msg)
	switch {
	case err != nil: // a panic, or a wrong flag
		s.failure = cmp.Or(s.failure, strings.TrimSpace(line))
	case entry.Level == "fatal" || entry.Level == "panic" || entry.Msg == "failed to verify flags":
		s.failure = cmp.Or(entry.Error, entry.Msg)
	case entry.Msg == "now serving peer/client/metrics":
		s.serving = true
	case entry.Msg == "ready to serve client requests":
		s.joined = true
	case change != nil:
		s.id, s.role = change[1], change[2]
		s.term, _ = strconv.Atoi(change[3])
	}
}

func (m *member) kill() error { return m.end(syscall.SIGKILL) }

func (m *member) stop() error {
	if s := m.now(); s.process != nil && s.paused {
		return fmt.Errorf("%s is paused and cannot handle SIGTERM; resume or kill it", m.name)
	}
	return m.end(syscall.SIGTERM)
}

func (m *member) end(signal os.Signal) error {
	process := m.now().process
	if process == nil || process.Signal(signal) != nil {
		return fmt.Errorf("%s is already down", m.name)
	}
	if !m.await(patience, func(memberState) bool { return false }) {
		return fmt.Errorf("%s did not exit within %v", m.name, patience)
	}
	return nil
}

func (m *member) pause() error  { return m.setPaused(true, syscall.SIGSTOP, "already paused") }
func (m *member) resume() error { return m.setPaused(false, syscall.SIGCONT, "not paused") }

func (m *member) setPaused(paused bool, signal os.Signal, unchanged string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	switch {
	case m.state.process == nil:
		return fmt.Errorf("%s is down", m.name)
	case m.state.paused == paused:
		return fmt.Errorf("%s is %s", m.name, unchanged)
	}
	m.state.paused = paused
	return m.state.process.Signal(signal)
}

func (m *member) flag(name string) string { return cmp.Or(m.now().flags[name], m.defaults[name]) }

func (m *member) wipe() error {
	if m.now().process != nil {
		return fmt.Errorf("%s is running: stop or kill it before you wipe its disk", m.name)
	}
	return os.RemoveAll(m.flag("data-dir"))
}
