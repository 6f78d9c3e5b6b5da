// Package crowd fills a real `quorumlab serve --data` with simulated people: it is under
// `make bench ONLY=class` and the tests that kill the server. Nothing of it is handed on.
package crowd

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"
)

// Server is a process that serves workshops, or another process of a [Fleet].
type Server struct {
	URL string // without a slash at its end

	process *exec.Cmd
	said    bytes.Buffer // to standard error
	logged  chan struct{}
	tls     *tls.Config // for clients; nil for plain HTTP

	mu         sync.Mutex
	judged     []string // submissions, in the order of their verdicts
	problems   []string
	metricsURL string
}

// Start starts a program of ours on a free port of this machine, and returns once it judges.
func Start(ctx context.Context, program, folder string) (*Server, error) {
	return startReady(ctx, program, "serve", "--addr", "127.0.0.1:0", "--data", folder)
}

// startReady starts a server or a grader, and waits until it has loaded the lab.
func startReady(ctx context.Context, program string, args ...string) (*Server, error) {
	s, ready, err := launch(ctx, program, args...)
	if err != nil {
		return nil, err
	}
	select {
	case <-ready:
		return s, nil
	case <-s.logged:
		return nil, s.exitError()
	}
}

func (s *Server) exitError() error {
	err := s.process.Wait()
	return fmt.Errorf("%s exited: %w\n%s", s.process.Args[:2], err, s.said.Bytes())
}

// launch starts a process. The channel is closed when its log says that it is ready.
func launch(ctx context.Context, program string, args ...string) (*Server, <-chan struct{}, error) {
	s := &Server{process: exec.CommandContext(ctx, program, args...), logged: make(chan struct{})}
	s.process.Env = append(os.Environ(), "QUORUMLAB_DATABASE=") // never the developer's own database
	s.process.Stderr = &s.said
	out, err := s.process.StdoutPipe()
	if err != nil {
		return nil, nil, err
	}
	if err := s.process.Start(); err != nil {
		return nil, nil, err
	}
	ready := make(chan struct{})
	go s.readLog(out, args[0] == "serve", sync.OnceFunc(func() { close(ready) }))
	return s, ready, nil
}

func (s *Server) readLog(out io.Reader, listens bool, ready func()) {
	defer close(s.logged)
	loaded := false
	for lines := bufio.NewScanner(out); lines.Scan(); {
		var line struct{ Level, Msg, URL, Addr, Submission, Error string }
		if json.Unmarshal(lines.Bytes(), &line) != nil {
			continue
		}
		s.mu.Lock()
		switch line.Msg {
		case "listening":
			s.URL = strings.TrimSuffix(line.URL, "/")
		case "metrics":
			s.metricsURL = "http://" + line.Addr + "/metrics"
		case "ready":
			loaded = true
		case "judged":
			s.judged = append(s.judged, line.Submission)
		}
		if problem := line.Msg + ": " + line.Error; line.Level != "INFO" && !slices.Contains(s.problems, problem) {
			s.problems = append(s.problems, problem)
		}
		s.mu.Unlock()
		if loaded && (!listens || s.URL != "") {
			ready()
		}
	}
}

// Problems returns the distinct warnings and errors that the process has logged.
func (s *Server) Problems() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.problems)
}

// Ready requests /readyz.
func (s *Server) Ready(ctx context.Context) error {
	_, err := new(Browser).ask(ctx, http.MethodGet, s.URL+"/readyz", "", nil)
	return err
}

// Metric returns the value of a Prometheus series of a fleet's process.
func (s *Server) Metric(ctx context.Context, series string) (value float64, err error) {
	s.mu.Lock()
	address := s.metricsURL
	s.mu.Unlock()
	page, err := new(Browser).ask(ctx, http.MethodGet, address, "", nil)
	if err != nil {
		return 0, err
	}
	_, rest, found := strings.Cut(string(page), "\n"+series+" ")
	if !found {
		return 0, fmt.Errorf("%s does not report %s", address, series)
	}
	_, err = fmt.Sscan(rest, &value)
	return value, err
}

// Judged are the submissions that the server has told a verdict of.
func (s *Server) Judged() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]string(nil), s.judged...)
}

// Kill ends the process as a power cut would.
func (s *Server) Kill() error {
	if err := s.process.Process.Kill(); err != nil {
		return err
	}
	<-s.logged
	_ = s.process.Wait() // it was killed
	return nil
}

// Stop asks the process to end, and waits.
func (s *Server) Stop() error {
	if err := s.process.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	<-s.logged
	if err := s.process.Wait(); err != nil {
		return fmt.Errorf("%w\n%s", err, s.said.Bytes())
	}
	return nil
}

// clockTick is the unit in which Linux tells what a process has computed, on every
// architecture that Go knows.
const clockTick = 10 * time.Millisecond

var errProc = errors.New("measuring resource usage requires Linux (/proc)")

// Computed is how long the process has had a core.
func (s *Server) Computed() (time.Duration, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", s.process.Process.Pid))
	if err != nil {
		return 0, errors.Join(errProc, err)
	}
	fields := strings.Fields(string(text[bytes.LastIndexByte(text, ')')+1:])) // the name may have anything in it
	user, err := strconv.Atoi(fields[11])
	system, wrong := strconv.Atoi(fields[12])
	return time.Duration(user+system) * clockTick, errors.Join(err, wrong)
}

// PeakMB is the most memory that the process has had at once.
func (s *Server) PeakMB() (int, error) {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", s.process.Process.Pid))
	if err != nil {
		return 0, errors.Join(errProc, err)
	}
	_, rest, _ := strings.Cut(string(text), "VmHWM:")
	var kB int
	_, err = fmt.Sscan(rest, &kB)
	return kB >> 10, err
}
