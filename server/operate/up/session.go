// Package up runs a simulated cluster in real time and connects real clients to it, for `quorumlab up`.
//
// It only moves bytes between loopback sockets and the simulation's inputs and events (see lab/etcd/tunnel), so
// a session is an ordinary recording.
//
//	etcdctl, kube-apiserver ──TCP──> up ──feed inputs──> lab/etcd/tunnel ──simulated TCP──> member
//	                        <──────────── answer events <──
//
// The page follows the session's recording as in live teaching, and posts the user's inputs back. Once the recording is
// full, or if the session began with a snapshot, the page draws the events of recent*.go instead of simulating.
//
// The simulation runs in a Node.js child process if that works, and otherwise in wazero. A tick and its inputs are one
// round trip to the child. This package hashes the events itself, so nothing else depends on the engine.
package up

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

const (
	tick = recording.TickMicros * time.Microsecond
	// maxLead is how early a tick may start when an input is waiting. More would expire leases early under load.
	// clockLead in lab/network/grpcwire allows for it.
	maxLead = 50 * time.Millisecond
	// maxLag is the backlog beyond which lost time is dropped, as after a laptop has slept.
	maxLag    = time.Second
	bootTicks = 12_000
	// After idleAfter without an input, ticks run up to idleDelay late and several in a row, because waking up takes
	// more CPU time than an idle tick. An input ends the wait.
	idleAfter = time.Second
	idleDelay = 4 * tick
	// maxFeedBytes keeps a feed, in base64, below the lab's limit for one input.
	maxFeedBytes = 128 << 10
	// maxPendingBytes is how much the clients may send ahead of the simulation before their sockets are left unread.
	maxPendingBytes = 8 << 20
	// maxConnects is how many connections one tick takes. Without a limit, clients that reconnect after each timeout make
	// every tick slower than the last.
	maxConnects = 16
	// lossWarning is how much time the simulation may lose before the user is told.
	lossWarning = 5 * time.Second
)

// Options configure a session.
type Options struct {
	World recording.World
	Seed  uint64
	// Exercise is a programming exercise to grade, or nil.
	Exercise *engine.Exercise
	// Restore is the snapshot to serve, or nil. It excludes an exercise.
	Restore *Restore
	// BasePort is reserved by the caller. Member N listens on BasePort+N.
	BasePort int
	// OnShell gets the events of the first terminal, on the session's goroutine.
	OnShell func(*event.Event)
	// Warn reports one of [Warnings], which does not end the session.
	Warn func(kind, text string)
}

// Session is a running cluster. Its methods are safe for concurrent use.
type Session struct {
	options     Options
	run         *engine.Run
	ports       *ports
	log         *recorder
	endpoints   []string
	credentials map[string]string
	ready       bool
	attempt     *attempt      // nil without an exercise
	rejected    string        // the first error event before the cluster was ready
	lag         time.Duration // how late the current tick is
	lastInput   time.Time
	faulted     bool // the cluster has had a fault
	reached     bool // a client has got bytes, or lost a connection, since then

	lastFrame atomic.Int64 // when a page last heard from the session, in Unix milliseconds

	mu           sync.Mutex
	drained      sync.Cond // pending was emptied, or the session has ended
	pending      []*input
	feeding      map[uint64]*input // the pending feed of each connection, which later bytes join
	pendingBytes int
	connects     int // among the pending inputs
	ended        bool
	wake         chan struct{}
}

// input is one of the tunnel's inputs, or else any input as raw JSON.
type input struct {
	Body []byte `json:"body,omitempty"`
	Held bool   `json:"held,omitempty"`
	Host string `json:"host,omitempty"`
	ID   uint64 `json:"id,omitempty"`
	Lag  int64  `json:"lag,omitempty"`
	Port int    `json:"port,omitempty"`
	Type string `json:"type"`

	raw json.RawMessage
}

// Start boots a cluster as fast as it can and opens its ports. Time then stands still until [Session.Run].
func Start(ctx context.Context, lab *engine.Module, options Options) (*Session, error) {
	s := &Session{
		options: options, credentials: map[string]string{}, feeding: map[uint64]*input{}, wake: make(chan struct{}, 1),
	}
	s.drained.L, s.ports = &s.mu, newPorts(s)
	empty := recording.Recording{Format: recording.Format, Lab: lab.SHA256(), World: options.World, Seed: options.Seed}
	s.log = newRecorder(empty, options.Warn)
	if options.Exercise != nil {
		if err := s.load(options.Exercise); err != nil {
			return nil, err
		}
	}
	var err error
	if s.run, err = lab.Start(ctx, options.World, options.Seed, engine.Options{OnEvent: s.see}); err != nil {
		return nil, err
	}
	if err := s.boot(); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

func (s *Session) boot() error {
	if err := s.importSnapshot(); err != nil {
		return err
	}
	for !s.ready || s.rejected != "" {
		if s.rejected != "" {
			return errors.New(s.rejected)
		}
		if s.run.Ticks() == bootTicks {
			return fmt.Errorf("the cluster was not ready after %s of simulated time", bootTicks*tick)
		}
		if err := s.step(); err != nil {
			return err
		}
	}
	if err := s.restoreSnapshot(); err != nil {
		return err
	}
	s.faulted = false // a restore stops and starts the members
	s.enqueue(&input{Type: "expose", Port: s.options.BasePort, Held: s.options.Exercise == nil})
	if err := s.step(); err != nil {
		return err
	}
	scheme := "http"
	if s.options.World.Secure() {
		scheme = "https"
	}
	for n := range s.options.World.Size() {
		s.endpoints = append(s.endpoints, scheme+"://"+Address(s.options.BasePort+n+1))
	}
	return s.ports.sync()
}

// Endpoints returns the client URLs of the initial members.
func (s *Session) Endpoints() []string { return s.endpoints }

// Credentials returns the PEM files that a client needs for TLS, by name. It is empty without TLS.
func (s *Session) Credentials() map[string]string { return s.credentials }

// Recording returns the session so far, or as much of it as fits into a recording.
func (s *Session) Recording() Recorded { return s.log.snapshot() }

// Unnoticed reports whether there was a fault, but no client has heard from the cluster since the first one. It is
// valid after Run has returned.
func (s *Session) Unnoticed() bool { return s.faulted && !s.reached }

// Full is closed when the recording has reached a limit.
func (s *Session) Full() <-chan struct{} { return s.log.full }

// Run ticks in real time until ctx ends, and then returns nil. Any error has ended the simulation. An attempt at an
// exercise begins with its first input, so that the time to compile the client is not part of the recording.
func (s *Session) Run(ctx context.Context) error {
	if s.attempt != nil {
		select {
		case <-ctx.Done():
			return nil
		case <-s.wake:
		}
	}
	timer := time.NewTimer(0)
	defer timer.Stop()
	lastWarning, lost := "", time.Duration(0)
	for due := time.Now(); ; due = due.Add(tick) {
		if lag := time.Since(due); lag > maxLag {
			if lost += lag; lost > lossWarning && lost-lag <= lossWarning {
				s.options.Warn(WarnSlowClock, "the simulation cannot keep up, so its clock is slower than real time")
			}
			due = time.Now()
		}
		time.Sleep(time.Until(due) - maxLead)
		wait := time.Until(due)
		if wait > 0 && time.Since(s.lastInput) > idleAfter {
			wait += idleDelay
		}
		timer.Reset(wait)
		select {
		case <-ctx.Done():
			return nil
		case <-timer.C:
		case <-s.wake:
		}
		s.lag = max(time.Since(due), 0)
		if err := s.step(); err != nil {
			return err
		}
		if err := s.ports.sync(); err != nil && err.Error() != lastWarning {
			lastWarning = err.Error()
			s.options.Warn(WarnPortTaken, lastWarning+"; retrying")
		}
	}
}

// Close closes all ports and connections, and frees the simulation. Run must have returned.
func (s *Session) Close() {
	s.mu.Lock()
	s.ended = true
	s.drained.Broadcast()
	s.mu.Unlock()
	s.ports.close()
	_ = s.run.Close() // neither engine can fail
}

// Input queues an input for the next tick.
func (s *Session) Input(data json.RawMessage) { s.enqueue(&input{raw: data}) }

func (s *Session) enqueue(in *input) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.enqueueLocked(in)
}

func (s *Session) enqueueLocked(in *input) {
	s.pending = append(s.pending, in)
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// connect queues a new connection. While it waits, further ones stay in the listener's backlog.
func (s *Session) connect(id uint64, member string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.connects >= maxConnects && !s.ended {
		s.drained.Wait()
	}
	s.connects++
	s.enqueueLocked(&input{Type: "connect", ID: id, Host: member})
}

// feed queues a client's bytes. All that arrive before one tick become one input, which keeps the recording short.
func (s *Session) feed(id uint64, data []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.pendingBytes > maxPendingBytes && !s.ended {
		s.drained.Wait()
	}
	s.pendingBytes += len(data)
	if in := s.feeding[id]; in != nil && len(in.Body)+len(data) <= maxFeedBytes {
		in.Body = append(in.Body, data...)
		return
	}
	s.feeding[id] = &input{Type: "feed", ID: id, Body: slices.Clone(data)}
	s.enqueueLocked(s.feeding[id])
}

// step delivers the pending inputs and runs one tick.
func (s *Session) step() error {
	s.mu.Lock()
	inputs := s.pending
	s.pending, s.pendingBytes, s.connects = nil, 0, 0
	clear(s.feeding)
	select {
	case <-s.wake:
	default:
	}
	s.drained.Broadcast()
	s.mu.Unlock()

	if len(inputs) > 0 {
		s.lastInput = time.Now()
	}
	batch := make([]json.RawMessage, 0, len(inputs))
	for _, in := range inputs {
		if in.Type == "feed" {
			in.Lag = s.lag.Milliseconds()
		}
		data := in.raw
		if data == nil {
			data, _ = json.Marshal(in) // its fields cannot fail
		}
		if len(data) > engine.MaxInputBytes/2 { // canonical JSON can be longer
			s.options.Warn(WarnIgnoredInput, fmt.Sprintf("an input of %d bytes is too large, and was ignored", len(data)))
			continue
		}
		s.log.input(data)
		batch = append(batch, data)
	}
	err := s.run.Step(batch)
	if err == nil || errors.As(err, new(*engine.Crash)) { // a replay must reach a crash
		s.log.ticked(s.run)
	}
	return err
}

// followed are the events that a session decodes.
var followed = engine.EventTypes(event.Answer, event.Port, event.Credential, event.Error, event.Download, event.Fault,
	event.Prompt, event.Read, event.Command, event.Output, event.Exit, event.Echo, event.Typing, event.Strict)

func (s *Session) see(line []byte) {
	s.log.see(line)
	s.attempt.see(line)
	s.options.Restore.see(line)
	if !engine.IsEvent(line, followed) {
		return
	}
	e, err := event.Decode(line)
	switch {
	case err != nil:
	case e.Type == event.Answer:
		if s.ports.answer(&e) {
			s.reached = s.faulted
		}
	case e.Type == event.Fault: // a script may use `lab clients` only to wait for a request
		s.faulted = s.faulted || e.Verb != "clients"
	case e.Type == event.Port:
		s.ports.set(e.Member, e.Port, e.OK)
	case e.Type == event.Credential:
		s.credentials[e.Path] = e.Text
	case e.Type == event.Download && e.First == 0 && !s.isWatched():
		s.options.Warn(WarnLostDownload, "no page is open to receive the file of `lab download`; a real etcdctl can also save a snapshot")
	case e.Type == event.Error && !s.ready:
		s.rejected = cmp.Or(s.rejected, e.Text)
	case e.Type == event.Error:
		s.options.Warn(WarnIgnoredInput, "the lab rejected an input: "+e.Text)
	case e.Session == terminalSession:
		s.ready = s.ready || e.Type == event.Prompt
		s.options.OnShell(&e)
	}
}
