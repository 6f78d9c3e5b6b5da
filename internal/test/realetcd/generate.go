package realetcd

import (
	_ "embed"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"quorumlab/lab/recording"
)

// BatchSize is the number of generated scenarios in a batch.
const BatchSize = 100

//go:embed generated.sh
var generatedPrelude string

// Batch returns the generated scenarios of a batch. They depend only on its number.
func Batch(number int) (scripts []*Script) {
	for i := range BatchSize {
		g := &generator{random: rand.New(rand.NewPCG(uint64(number), uint64(i)))}
		name, body := fmt.Sprintf("batch-%d/%02d", number, i), g.scenario()
		text := fmt.Sprintf("# members=%d\n%s\n# %s\n%s", len(g.voters), generatedPrelude, name, body)
		scripts = append(scripts, &Script{
			Name: name, World: recording.World{Members: len(g.voters)}, Scenario: true,
			Blocks: []Block{{File: name, Line: 1, Text: text}},
		})
	}
	return scripts
}

// generator writes one scenario. Its times are milliseconds since the first fault. A request starts at least 200 ms
// before the next step, so that the time to start a process decides no outcome.
type generator struct {
	random   *rand.Rand
	voters   []string // roles, as generated.sh names them
	learner  bool
	faults   []fault
	repairAt int

	text          strings.Builder
	now, requests int
}

func pick[T any](g *generator, choices ...T) T { return choices[g.random.IntN(len(choices))] }

func (g *generator) oneIn(n int) bool { return g.random.IntN(n) == 0 }

func (g *generator) line(format string, args ...any) { fmt.Fprintf(&g.text, format+"\n", args...) }

func (g *generator) sleepUntil(ms int) {
	if ms > g.now {
		g.line("sleep %g", float64(ms-g.now)/1000)
		g.now = ms
	}
}

func (g *generator) scenario() string {
	g.voters = []string{"L", "F", "G", "H", "I"}[:pick(g, 3, 3, 5)]
	g.learner = g.oneIn(6)
	g.repairAt = pick(g, 3000, 6000) // shortly before TCP's retransmissions at about 3.4 and 6.8 s
	for count := pick(g, 1, 2); len(g.faults) < count; {
		if f := g.fault(); !slices.ContainsFunc(g.faults, f.conflicts) {
			g.faults = append(g.faults, f)
		}
	}
	g.before()
	g.during()
	g.after()
	return g.text.String()
}

func (g *generator) before() {
	if g.learner {
		g.line("change $L 5 member add m$N --learner --peer-urls=http://10.0.0.1$N:2380\nstart_added\nsleep 3")
	}
	for _, stream := range []string{"watching", "holding"} {
		if g.oneIn(3) {
			g.line("%s %s &", stream, g.endpoint(true))
		}
	}
	g.now = -1000
	if g.oneIn(4) {
		g.request(-400)
	}
}

func (g *generator) during() {
	starts := []int{0, pick(g, 800, g.repairAt/2)}
	for i, f := range g.faults {
		g.sleepUntil(starts[i])
		g.line("%s", f.inject)
		g.request(g.now + 200)
		if g.oneIn(2) {
			g.request(g.now + 300)
		}
	}
	if g.repairAt == 6000 && g.now < 3000 {
		g.request(3000)
	}
	if !g.oneIn(3) {
		g.request(g.repairAt - 500)
	}
}

func (g *generator) after() {
	g.sleepUntil(g.repairAt)
	var repairs []string
	for _, f := range g.faults {
		if f.dropsPackets { // such a repair waits for TCP on real etcd, and must not delay another
			repairs = append(repairs, f.repair+inBackground)
		} else if f.repair != "" {
			g.line("%s", f.repair)
		}
	}
	if len(repairs) > 0 {
		g.line("requests=$pending; pending=\n%s\nwait $pending; pending=$requests", strings.Join(repairs, "\n"))
		g.request(g.now + 2500) // real etcd may have held an election while the repair waited
	} else {
		g.request(g.now + pick(g, 300, 2500))
	}
	g.line("wait $pending\nreport %s", strings.Join(g.voters, " "))
}

const inBackground = ` & pending="$pending $!"`

// endpoint prefers the members that faults prefer.
func (g *generator) endpoint(allowAll bool) string {
	switch {
	case allowAll && g.oneIn(6):
		return "all"
	case g.learner && g.oneIn(6):
		return "$N"
	}
	return "$" + pick(g, "L", "F", pick(g, g.voters[1:]...))
}

func (g *generator) request(at int) {
	g.sleepUntil(at)
	lease := pick(g, "grant", "revoke", "renew", "ttl")
	kind := pick(g, "put", "put", "put", "txn", "get", "get", "serializable", "http", lease, lease)
	timeouts := g.timeouts()
	timeout := pick(g, timeouts...)
	if kind == "txn" && slices.Contains(timeouts, longTimeout) {
		timeout = longTimeout // `etcdctl txn` has no deadline of its own
	} else if kind == "txn" {
		kind = "put"
	}
	g.requests++
	g.line("%s %s %g %[1]s%[4]d >out/%[1]s%[4]d"+inBackground,
		kind, g.endpoint(kind != "http"), float64(timeout)/1000, g.requests)
}

const serverTimeout, longTimeout = 7000, 10_000

// timeouts returns those that expire neither at the repair, nor while real TCP may still be backing off after it.
func (g *generator) timeouts() []int {
	from, to := g.repairAt-300, g.repairAt+500
	if slices.ContainsFunc(g.faults, func(f fault) bool { return f.dropsPackets }) {
		to = g.repairAt + g.repairAt/2 + 1500
	}
	return slices.DeleteFunc([]int{2500, 5000, 5000, longTimeout}, func(timeout int) bool {
		end := g.now + min(timeout, serverTimeout)
		return from < end && end < to
	})
}
