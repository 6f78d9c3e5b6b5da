package transcript

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/scenario"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// simulation is an *engine.Run, or in tests a native simulation.
type simulation interface {
	Input(data json.RawMessage) error
	Advance(ticks int) error
	Ticks() int
	NowMicros() int64
	Close() error
}

// wasmWorld starts simulations.
type wasmWorld struct {
	lab   string // SHA-256 of lab.wasm
	start func(config recording.World, seed uint64, onEvent func(line []byte)) (simulation, error)
}

// world is a world that is looked at from outside.
type world struct {
	*replayDesk
	run        simulation
	rec        recording.Recording
	members    map[string]*member
	logs       []logLine
	bootLeader string
}

// given is a world that writes down what it is given.
type given struct {
	simulation
	rec *recording.Recording
}

// Input implements replayWorld.
func (g given) Input(text []byte) error {
	g.rec.Inputs = append(g.rec.Inputs, recording.Input{Tick: g.Ticks(), Data: text})
	return g.simulation.Input(text)
}

// member is what is known of one member.
type member struct {
	id     string
	state  string
	why    string
	leads  bool
	leader string // whom it takes for the leader
}

type logLine struct {
	at     int64
	member string
	text   string
}

// worldOf says what to boot for a scenario: its members at their addresses,
// and a machine for each member that is started later.
func worldOf(s *scenario.Scenario) (recording.World, error) {
	c := s.Header.Cluster
	w := recording.World{Members: max(c.Members, 1), Token: c.Token}
	if _, shown, found := strings.Cut(s.Header.TLSSetup, "server cert: "); found {
		w.TLS = &recording.TLS{}
		w.TLS.Server, _, _ = strings.Cut(shown, ";")
	}
	for _, name := range c.Names {
		w.Machines = append(w.Machines, recording.Machine{Name: name, Client: c.Addresses[name].Client, Peer: c.Addresses[name].Peer})
	}
	if c.Members == 0 {
		w.Machines = []recording.Machine{machineNamed("m1", false)}
	}
	for i := range s.Steps {
		name := s.Steps[i].Member
		if s.Steps[i].Fault != "start" || hasMachine(w, name) {
			continue
		}
		m := machineNamed(name, c.TLS)
		if m.Client == "" {
			return w, fmt.Errorf("line %d: a member that is not in the header must be named m<i>, not %q",
				s.Steps[i].Line, name)
		}
		w.Machines = append(w.Machines, m)
	}
	return w, w.Check()
}

func hasMachine(w recording.World, name string) bool {
	for _, m := range w.Machines {
		if m.Name == name {
			return true
		}
	}
	return false
}

// machineNamed is where the recorder's member m<i> lives: at 127.0.0.<i>.
func machineNamed(name string, tls bool) recording.Machine {
	digit, found := strings.CutPrefix(name, "m")
	if !found || len(digit) != 1 || digit[0] < '1' || digit[0] > '9' {
		return recording.Machine{Name: name}
	}
	scheme := "http"
	if tls {
		scheme = "https"
	}
	url := func(port int) string { return fmt.Sprintf("%s://127.0.0.%s:%d", scheme, digit, port) }
	return recording.Machine{Name: name, Client: url(recording.ClientPort), Peer: url(recording.PeerPort)}
}

// bootPatience is how long a world may take to be ready, of virtual time.
const bootPatience = time.Minute

func bootWorld(e wasmWorld, config recording.World, seed uint64) (*world, error) {
	w := &world{replayDesk: replayNewDesk(), members: map[string]*member{}}
	w.rec = recording.Recording{
		Format: recording.Format, Lab: e.lab, World: config, Seed: seed, Inputs: []recording.Input{},
	}
	run, err := e.start(config, seed, w.see)
	if err != nil {
		return nil, err
	}
	w.run, w.replayWorld = run, given{run, &w.rec}
	done := func() bool { return w.Ready && w.Terminals[replayForeground].Idle }
	if err := w.Wait(bootPatience, done); err != nil {
		run.Close()
		return nil, err
	}
	if !done() {
		run.Close()
		return nil, fmt.Errorf("the simulation was not ready after %s", bootPatience)
	}
	return w, nil
}

// kinds are the events that a replay has to see. The others are most of all.
var kinds = engine.EventTypes(event.Ready, event.Prompt, event.Command, event.Output, event.Exit, event.Error,
	event.Member, event.Role, event.Leader, event.Log)

// awaited are the events on which a replay's waits depend.
var awaited = []event.Type{event.Command, event.Exit, event.Member, event.Role, event.Leader, event.Commit}

func (w *world) see(line []byte) {
	if !engine.IsEvent(line, kinds) {
		return
	}
	e, err := event.Decode(line)
	if err != nil {
		return
	}
	w.See(&e)
	switch e.Type {
	case event.Ready:
		w.bootLeader = e.Leader
	case event.Member, event.Role, event.Leader:
		w.seeMember(&e)
	case event.Log:
		w.logs = append(w.logs, logLine{e.T, e.Member, e.Text})
	}
}

func (w *world) seeMember(e *event.Event) {
	m := w.members[e.Member]
	if m == nil {
		m = &member{}
		w.members[e.Member] = m
	}
	switch e.Type {
	case event.Member:
		m.id, m.state, m.why = e.Text, e.State, e.Why
		if e.State == "down" || e.State == "starting" {
			m.leads, m.leader = false, ""
		}
	case event.Role:
		m.leads = e.Role == "leader"
		if m.leads {
			m.leader = e.Member
		}
	case event.Leader:
		m.leader = e.Peer
	}
}

func (w *world) recording() *recording.Recording {
	rec := w.rec
	rec.Ticks = w.run.Ticks()
	return &rec
}
