package cluster

import (
	"cmp"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/cluster/controlplane"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/etcd/tunnel"
	"quorumlab/lab/event"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
	"quorumlab/lab/network/sites"
	"quorumlab/lab/observe/condition"
	"quorumlab/lab/observe/explain"
	"quorumlab/lab/recording"
)

// Tick is the step in which a host moves time.
const Tick = recording.TickMicros * time.Microsecond

// Defaults of a world that says nothing else.
const (
	defaultLatency       = 5 * time.Millisecond
	defaultFsync         = 1 * time.Millisecond
	defaultSnapshotCount = 10_000
	defaultToken         = "etcd-cluster"
	clientPort           = recording.ClientPort
	peerPort             = recording.PeerPort
	workstation          = recording.Workstation
	home                 = etcdproc.Home
)

// World is one world. Its exported methods may be called from the goroutine
// that boots and ticks it; what commands need of it is safe from any goroutine.
type World struct {
	config recording.World
	sink   func(line []byte)
	born   time.Time

	emitting  sync.Mutex
	current   event.Event // the one being emitted: kept here, it costs no allocation
	buf       []byte
	observers []func(*event.Event)
	model     condition.Model
	answered  bool          // a client had an answer in this tick
	tickEnds  time.Duration // since boot

	net    *network.Network
	files  *files.FS
	shell  *shell.Shell
	tools  map[string]shell.Command // those that were added to the shell
	desk   *network.Host            // the learner's workstation
	fleet  *machine.Fleet
	etcd   *etcdproc.Runtime
	kube   *controlplane.Runtime
	tunnel *tunnel.Tunnel
	filled chan struct{} // closed when etcd holds what the world begins with
	inputs []func()

	shellUsed bool   // an input has reached the shell
	shellLock string // why such inputs are refused; empty if they are not

	transfers  transfers
	monitoring monitoring
	why        *explain.Explainer

	sites         *sites.Map
	reportedLinks sync.Map // the pairs of members that have had a link event

	mu        sync.Mutex
	requestID uint64
	ready     bool
	flipped   []api.KeyValue // the results of FlipBit; a snapshot or a copy can take them to other members

	// BeforeReady, if set, runs once the cluster is up and before the learner
	// gets the prompt (an exercise's start script).
	BeforeReady func()
	// OnLearnerCommand, if set, is called before each command of a typed line, also in a loop or on another machine.
	OnLearnerCommand func(host string, args []string)
	// AfterTick, if set, is called at the end of every tick.
	AfterTick func(nowMicros int64)
	// LabFilter, if set, handles every use of the `lab` command.
	LabFilter LabFilter
	concealed atomic.Bool // see ConcealFaults
	// OnLog, if set, observes log events, under the same rules as an observer.
	OnLog func(*event.Event)
	// Extra handles inputs the world itself does not know, by their type.
	Extra map[string]func(input []byte) error
}

// New makes a world and starts its members; sink gets every event as one JSON
// object, and must not keep the slice. The members' processes run from now on,
// whenever time passes.
func New(config recording.World, sink func(line []byte)) (*World, error) {
	if err := config.Check(); err != nil {
		return nil, err
	}
	config.Members = config.Size()
	if config.Token == "" {
		config.Token = defaultToken
	}
	if config.Shell == "" {
		config.Shell = workstation
		if names := config.MachineNames(); len(names) > 0 {
			config.Shell = cmp.Or(config.FirstControlPlane(), names[0])
		}
	}
	if config.Epoch == "" {
		config.Epoch = recording.DefaultEpoch
	}
	if config.SnapshotCount == 0 {
		config.SnapshotCount = defaultSnapshotCount
	}
	w := &World{
		config: config, sink: sink, born: time.Now(),
		filled: make(chan struct{}),
		Extra:  map[string]func([]byte) error{},
	}
	if err := w.build(); err != nil {
		return nil, err
	}
	return w, nil
}

// Input takes one input; what it does begins with the next tick. An error says
// why it was refused, and is also an event; the world goes on.
func (w *World) Input(raw []byte) error {
	do, err := w.parseInput(raw)
	if err != nil {
		w.Emit(event.ErrorEvent{Text: err.Error()}.Flat())
		return err
	}
	w.inputs = append(w.inputs, do)
	return nil
}

// RunTick lets one tick of virtual time pass.
func (w *World) RunTick() {
	inputs := w.inputs
	w.inputs, w.transfers.closed = nil, true
	for _, do := range inputs {
		do()
	}
	w.emitting.Lock()
	w.tickEnds = time.Since(w.born) + Tick
	w.emitting.Unlock()
	time.Sleep(Tick)
	w.etcd.SyncDisks()
	for _, n := range w.etcd.Nodes() {
		if p := w.etcd.Process(n); p != nil {
			p.Poll()
		}
	}
	w.tunnel.Flush()
	w.scrapeIfDue()
	w.why.Tick()
	w.emitting.Lock()
	w.answered = false
	w.emitting.Unlock()
	if w.AfterTick != nil {
		w.AfterTick(w.micros())
	}
}

// Emit stamps an event, shows it to the observers and sends it out. It is safe
// for concurrent use; an observer may
// neither emit nor keep the event.
func (w *World) Emit(e event.Event) {
	w.emitting.Lock()
	defer w.emitting.Unlock()
	w.emitLocked(&e)
}

// emitTogether emits events with no other event between them.
func (w *World) emitTogether(events []event.Event) {
	w.emitting.Lock()
	defer w.emitting.Unlock()
	for i := range events {
		w.emitLocked(&events[i])
	}
}

func (w *World) emitLocked(e *event.Event) {
	w.current = *e
	w.current.T = w.micros()
	w.answered = w.answered || e.Type == event.Reply || e.Type == event.File
	switch e.Type {
	case event.Log:
		w.etcd.KeepLog(e.Member, e.Text)
		if w.OnLog != nil {
			w.OnLog(&w.current)
		}
	case event.Output, event.Answer, event.Import, event.Download:
	default:
		w.model.Observe(&w.current)
		w.why.Observe(&w.current)
		for _, observe := range w.observers {
			observe(&w.current)
		}
	}
	w.send(&w.current)
}

// micros is the time since boot.
func (w *World) micros() int64 { return time.Since(w.born).Microseconds() }

// send sends a stamped event out. w.emitting is held.
func (w *World) send(e *event.Event) {
	w.buf = e.Append(w.buf[:0])
	w.sink(w.buf)
}

// Observe adds an observer of the events that conditions can ask about:
// messages, logs and output are left out. Add observers before the first tick.
func (w *World) Observe(observe func(*event.Event)) { w.observers = append(w.observers, observe) }

// Ready tells whether the learner has got the prompt.
func (w *World) Ready() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.ready
}

// Model is what conditions are asked of. It may be read by observers, by
// AfterTick, and through Holds.
func (w *World) Model() *condition.Model { return &w.model }

// RunScript runs a script without a session, for exercises' start scripts; it
// gives the exit code and everything printed.
func (w *World) RunScript(script string) (code int, output string) { return w.runQuietly(script) }

func (w *World) nextRequest() uint64 {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.requestID++
	return w.requestID
}

// tap turns what the network tells into events. No condition asks about
// messages, so observers do not see them.
type tap struct{ w *World }

func (t tap) Sent(id uint64, from, to string, l network.Label) {
	t.w.emitting.Lock()
	defer t.w.emitting.Unlock()
	e := event.SendEvent{
		ID: id, From: from, To: to, Kind: l.Msg, Method: l.Method, Key: l.Key,
		Term: l.Term, Index: l.Index, LogTerm: l.LogTerm, Entries: l.Entries, Commit: l.Commit,
		Granted: l.Granted, OK: l.OK, Bytes: l.Bytes,
	}
	t.write(e.Append(t.w.buf[:0], t.w.micros()))
}

func (t tap) Delivered(id uint64) {
	t.w.emitting.Lock()
	defer t.w.emitting.Unlock()
	t.write((&event.DeliverEvent{ID: id}).Append(t.w.buf[:0], t.w.micros()))
}

func (t tap) Dropped(id uint64, why string) {
	t.w.emitting.Lock()
	defer t.w.emitting.Unlock()
	t.write((&event.DropEvent{ID: id, Reason: why}).Append(t.w.buf[:0], t.w.micros()))
}

func (t tap) Resent(id uint64) {
	t.w.emitting.Lock()
	defer t.w.emitting.Unlock()
	t.write((&event.ResendEvent{ID: id}).Append(t.w.buf[:0], t.w.micros()))
}

// write emits a line, and keeps its buffer for the next one. The caller holds the lock.
func (t tap) write(line []byte) {
	t.w.buf = line
	t.w.sink(line)
}

// Delayed tells that a message will arrive later, as somebody wished.
func (t tap) Delayed(id uint64, by time.Duration) {
	w := t.w
	w.emitting.Lock()
	defer w.emitting.Unlock()
	e := event.DelayEvent{ID: id, DelayMicros: by.Microseconds()}.Flat()
	e.T = w.micros()
	w.send(&e)
}
