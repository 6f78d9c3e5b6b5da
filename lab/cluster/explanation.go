package cluster

import (
	"cmp"
	"time"

	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/kube/kubectl"
	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
	"quorumlab/lab/observe/explain"
)

// WhyRules restrict explanations in an exercise.
type WhyRules = explain.Rules

// RestrictWhy sets the rules for `lab why` and for why events. Call it before the simulation is ready.
func (w *World) RestrictWhy(rules WhyRules) { w.why.Restrict(rules) }

// JudgeWhy gives `lab why` the function that describes an exercise's broken rules.
func (w *World) JudgeWhy(brokenRules func() []string) { w.why.Judge(brokenRules) }

// Why emits the explanation that a use of `lab why` asks for, and returns it as text.
func (w *World) Why(by shell.Author) (string, error) { return w.why.Ask(by) }

// WhyGoal describes what a check has found unmet.
type WhyGoal = explain.Goal

// ExplanationOf is [World.Explanation] with only the causes that bear on a goal.
func (w *World) ExplanationOf(goal WhyGoal) string { return w.why.Feedback(goal) }

func (w *World) newExplainer(latency, fsync time.Duration) *explain.Explainer {
	return explain.New(explain.Environment{
		Fleet: w.fleet, Emit: w.emitTogether, Micros: w.micros, Latency: latency, Fsync: fsync,
		Founders:     w.config.Members,
		Nodes:        w.explainedNodes,
		Process:      w.processOf,
		Host:         func(name string) *network.Host { return w.origin(name).Host },
		NameAt:       func(ip string) string { return w.etcd.NameAt(ip) },
		Monitored:    func() bool { return w.Monitor() != nil },
		Logs:         func(name string) ([]string, error) { return w.etcd.Logs(name) },
		APIServer:    func(name string) *explain.APIServer { return w.kube.DescribeAPIServer(name) },
		ProbeRefusal: func(name, container string) string { return w.kube.ProbeRefusal(name, container) },
		StartProblem: func(name, container string) string { return w.kube.StartProblem(name, container) },
		Backends:     func(name string, port int) ([]string, bool) { return w.kube.Backends(name, port) },

		EtcdConfigFiles: func(m *machine.Machine) []string { return w.etcd.ConfigFiles(m) },
		BalancerConfig:  func(name string) string { return w.kube.BalancerConfig(name) },
	})
}

func (w *World) explainedNodes() (nodes []explain.Node) {
	for _, n := range w.etcd.Nodes() {
		s, past := w.etcd.State(n), w.etcd.Past(n)
		nodes = append(nodes, explain.Node{
			Machine: n.Machine, ID: s.ID, Process: s.Process, Last: s.LastProcess, Dir: s.Dir,
			Paused: s.Paused, Stopping: s.Stopping, Exit: cmp.Or(s.Failure, s.Why), Cause: past.Cause,
			DataDir: past.DataDir, Token: past.Token, Restored: past.Restored, Founded: past.Started, Forced: past.Forced,
			Founding: past.Number, Added: past.Joined, StartErr: past.Err, Replaced: past.Replaced,
			Prefix: n.Terms.Prefix, FilesHost: n.Terms.FilesHost, FlagsNote: n.Terms.FlagsNote,
		})
	}
	return nodes
}

func (w *World) processOf(name string) *member.Member {
	if n := w.etcd.Node(name); n != nil {
		return w.etcd.Process(n)
	}
	return nil
}

// runClient runs an etcd client whose failures are explained.
func (w *World) runClient(p *shell.Process, run func(client.Dialer) int) int {
	use := w.why.Follow(p)
	return use.End(run(use.Dialer(w.origin(p.Host))))
}

func (w *World) kubectl(p *shell.Process, from *network.Host) int {
	use := w.why.Follow(p)
	return use.End(kubectl.CommandAnswered(from, use.APIRequestEnded)(p))
}
