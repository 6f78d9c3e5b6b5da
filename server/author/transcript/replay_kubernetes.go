package transcript

import (
	"fmt"
	"slices"
	"time"

	"quorumlab/lab/observe/scenario"
	"quorumlab/lab/recording"
)

// replayKubernetesWorld is what a recording of Kubernetes begins with: its machines by their names
// and addresses, a few minutes after the newest object of its cluster was made.
func replayKubernetesWorld(s *scenario.Scenario) recording.World {
	c := s.Header.Cluster
	w := recording.World{Epoch: "2026-12-17T21:25:00Z", Shell: c.Nodes[0]}
	for i, name := range c.Nodes {
		one := recording.Computer{Name: name, IP: "10.0.0.11", Role: recording.ControlPlane}
		if i > 0 {
			one.IP, one.Role = fmt.Sprintf("10.0.0.%d", 20+i), recording.Worker
		}
		if slices.Contains(c.EtcdMembers, name) {
			one.Member = 1
		}
		w.Layout = append(w.Layout, one)
	}
	for i, name := range c.EtcdMembers {
		if !slices.Contains(c.Nodes, name) { // all on one computer with the control plane
			w.Layout = append(w.Layout, recording.Computer{Name: name, IP: fmt.Sprintf("127.0.0.%d", i+1), Role: recording.EtcdOnly, Member: i + 1})
		}
	}
	return w
}

// replayPlayer replays one recording of Kubernetes.
type replayPlayer struct {
	*replayDesk
	Problems []replayProblem
	// Objects are those of the cluster that the recordings begin with.
	Objects []scenario.Object

	scenario *scenario.Scenario
	out      *scenario.Scenario
	captured scenario.Captured
	jobs     map[string]*replayBackground
	starts   int // of components
}

// replayProblem is a step that was not done as it should.
type replayProblem struct {
	Line int
	Text string
}

// replayBackground is a command that runs beside the others.
type replayBackground struct {
	session int
	began   time.Duration
}

// playKubernetes replays a recording in a world that KubernetesWorld describes. The desk sees
// its events. An error says that the world did not come up; one that ends on the way is a
// problem of the step that it happened in.
func playKubernetes(d *replayDesk, s *scenario.Scenario, objects []scenario.Object) (*scenario.Scenario, []replayProblem, error) {
	p := &replayPlayer{
		replayDesk: d, Objects: objects, scenario: s, jobs: map[string]*replayBackground{},
		out: &scenario.Scenario{Name: s.Name, File: "the replay of " + s.File, Header: s.Header, Line: s.Line},
	}
	if err := p.prepare(); err != nil {
		return nil, p.Problems, fmt.Errorf("%s: %w", s.File, err)
	}
	var ended error
	for i := 0; i < len(s.Steps); {
		n := max(1, p.together(i))
		steps := s.Steps[i : i+n]
		outcomes := make([]replayOutcome, n)
		if ended == nil {
			if ended = p.steps(steps, outcomes); ended != nil {
				p.problem(&steps[0], "the simulation stopped: %v", ended)
			}
		}
		for j := range steps {
			if ended != nil {
				outcomes[j].Stderr, outcomes[j].Exit = "not run: "+ended.Error()+"\n", -1
			}
			p.record(&steps[j], &outcomes[j])
		}
		i += n
	}
	return p.out, p.Problems, nil
}

// together is how many commands began at once, from the i-th step on.
func (p *replayPlayer) together(i int) int {
	return min(p.scenario.Steps[i].AtOnce, len(p.scenario.Steps)-i)
}

func (p *replayPlayer) problem(s *scenario.Step, format string, args ...any) {
	p.Problems = append(p.Problems, replayProblem{s.Line, fmt.Sprintf(format, args...)})
}

// steps does one step, or several commands that began together. An error ends the world.
func (p *replayPlayer) steps(steps []scenario.Step, outcomes []replayOutcome) (err error) {
	s := &steps[0]
	switch {
	case len(steps) > 1:
		return p.atOnce(steps, outcomes)
	case s.Kind == scenario.Command:
		outcomes[0], err = p.command(s)
	case s.Kind == scenario.Background:
		err = p.background(s)
	case s.Kind == scenario.End:
		outcomes[0], err = p.end(s)
	case s.Kind == scenario.Fault:
		err = p.fault(s)
	case s.Kind == scenario.Do:
		err = p.do(s)
	}
	return err
}

// record adds the lab's own record of a step.
func (p *replayPlayer) record(s *scenario.Step, o *replayOutcome) {
	out := *s
	out.Record = slices.Clone(s.Record)
	if s.Prints() {
		out.Stdout, out.Stderr, out.Exit, out.Record = o.Stdout, o.Stderr, o.Exit, o.In(s.Record)
	}
	p.out.Steps = append(p.out.Steps, out)
}
