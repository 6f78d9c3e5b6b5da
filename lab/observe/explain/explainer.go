package explain

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"quorumlab/lab"
	"quorumlab/lab/event"
	"quorumlab/lab/kube/manifest"
	"quorumlab/lab/machine/shell"
)

// Intervals in microseconds. They bound the cost of looking, and the rate of automatic explanations.
const (
	lookGap       = 500_000    // between two looks after changes
	outageRecheck = 5_000_000  // between two looks during an outage without changes
	electionGap   = 500_000    // between two explained elections
	workloadGap   = 5_000_000  // between two looks for the workload without changes
	remembered    = 60_000_000 // how long a cause that has ended is mentioned
	slowRequest   = 300_000
)

// Explainer makes the explanations of one simulation. It is safe for concurrent use.
type Explainer struct {
	Environment

	// Observe uses only these, so it never waits for mu, whose holder calls into the simulation.
	queueMu          sync.Mutex
	queue            []event.Event
	asking           map[string]*call // by method: the latest request to change the membership that may still take effect
	queued, inOutage atomic.Bool
	revision         atomic.Int64         // of the latest committed change
	latestTxn        atomic.Pointer[call] // of `etcdctl txn`

	due atomic.Int64 // when Tick must look at the cluster

	mu             sync.Mutex
	rules          Rules
	started, ready bool
	bare           bool // no member had data when the learner got the prompt
	brokenAtStart  bool
	explanations   uint64
	history
	startedAt    int64
	failedJob    failedJob
	toldClusters []string
	brokenRules  func() []string // may be nil
	terminals    map[int]*terminal
	successes    map[string]int64 // see command.signatures
	verified     map[trust]error
	admin        adminConfig
	manifests    lab.Memo[*manifest.Pod]

	looked          int64
	current, past   []cause // what was wrong at the latest look, and what has ended since shortly before
	outage          outage  // the latest
	electionDue     bool
	electionTold    int64
	workload        *event.Event // a result that has not been looked at
	workloadDue     int64
	workloadVerdict string
}

// outage is a time without a leader or without a working API server.
type outage struct {
	began, ended int64
	signature    string
	causes       []cause
}

// New returns an Explainer that only takes notes until Start.
func New(env Environment) *Explainer {
	x := &Explainer{
		Environment: env, asking: map[string]*call{}, terminals: map[int]*terminal{},
		verified: map[trust]error{}, successes: map[string]int64{},
		history: history{
			changes: map[change]origin{}, running: map[change]int64{}, hadManifest: map[change]bool{},
			dataDirs: map[string]string{}, votes: map[string]event.Event{}, apiUp: map[string]bool{},
			failures: map[string]failure{}, forcedOut: map[string]forcedStart{}, powered: map[string]int64{},
		},
	}
	x.due.Store(math.MaxInt64)
	return x
}

// Restrict sets the rules. Call it before Ready.
func (x *Explainer) Restrict(rules Rules) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.rules = rules
}

// Judge sets the function that describes an exercise's broken rules, so that `lab why` never contradicts the grader.
func (x *Explainer) Judge(brokenRules func() []string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.brokenRules = brokenRules
}

// Changed makes the next tick look at the cluster. It never blocks.
func (x *Explainer) Changed() { x.enqueue(event.Event{Type: event.Change}) }

// Start declares that the cluster has booted. Changes from now on have an origin.
func (x *Explainer) Start() {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.catchUp()
	x.started, x.startedAt = true, x.Micros()
}

// enter locks mu and catches up with the events. It returns false, unlocked, if there is nothing to explain.
func (x *Explainer) enter() bool {
	x.mu.Lock()
	x.catchUp()
	if !x.started {
		x.mu.Unlock()
		return false
	}
	return true
}

// Ready declares that the learner gets the prompt, and explains whatever is wrong by then.
func (x *Explainer) Ready() {
	if !x.enter() {
		return
	}
	defer x.mu.Unlock()
	s := x.look()
	c := s.state(nil)
	x.ready = true
	x.bare = !slices.ContainsFunc(s.nodes, func(n *Node) bool { return n.Last != nil && !n.lostData() })
	x.brokenAtStart = len(c.causes) > 0 || x.rules.Hint
	x.rules.Hint = x.rules.Hint || x.rules.HintIfBroken && len(c.causes) > 0
	if len(c.causes) > 0 {
		x.emit(c, "outage", 0, 0)
	} else if len(x.past) > 0 && x.Monitored() {
		x.emit(s.recovery(), "outage", 0, 0)
	}
}

// lookSoon notes that something has changed.
func (x *Explainer) lookSoon() {
	x.due.Store(min(x.due.Load(), x.looked+lookGap))
	x.workloadDue = 0
}

// Tick emits the automatic explanations that are due. It costs two atomic loads unless something has changed.
func (x *Explainer) Tick() {
	if due := x.due.Load(); !x.queued.Load() && (due == math.MaxInt64 || due > x.Micros()) || !x.enter() {
		return
	}
	defer x.mu.Unlock()
	now := x.Micros()
	election := x.electionDue && now-x.electionTold >= electionGap
	var s *survey
	if election || now >= x.due.Load() {
		s = x.look()
	}
	if election {
		x.electionDue, x.electionTold = false, now
		x.emit(s.election(), "election", 0, 0)
	} else if x.electionDue {
		x.lookSoon()
	}
	if result := x.workload; result != nil {
		x.workload = nil
		x.explainWorkload(result)
	}
}

// look surveys the cluster, notes which causes have ended, and explains an outage that is new or has new causes.
func (x *Explainer) look() *survey {
	s := x.survey()
	s.tellClusters()
	x.looked = s.now
	x.due.Store(math.MaxInt64)
	wrong := s.everythingWrong()
	x.past = slices.DeleteFunc(x.past, func(c cause) bool {
		return s.now-c.ended > remembered || slices.ContainsFunc(wrong, c.same)
	})
	for _, c := range x.current {
		// What was wrong with a former member is no longer examined, but it need not have ended.
		n := s.node(c.evidence.member)
		former := n != nil && n.Last != nil && s.seat(n.Name()) == nil
		stillDown := n != nil && n.Process == nil && c.several != "" && exitStates[c.kind] != ""
		staged := c.by.Lab || x.bare && c.by.Line == ""
		if !former && !stillDown && !staged && !s.stillHasEndpoint(c) && !slices.ContainsFunc(wrong, c.same) {
			c.ended = s.now
			x.past = append(x.past, c)
		}
	}
	x.current = s.markStalling(wrong)

	c := s.outage()
	was := x.inOutage.Swap(c != nil)
	if c == nil {
		if was {
			x.outage.ended = s.now
		}
		return s
	}
	x.due.Store(s.now + outageRecheck)
	if !was {
		x.outage = outage{began: s.now}
	}
	// While the cluster recovers, its causes are gone but the outage is not. That is no news.
	if signature := c.signature(); !was || signature != x.outage.signature && signature != "" {
		ended := slices.DeleteFunc(x.outage.causes, func(old cause) bool {
			return slices.ContainsFunc(c.causes, old.same) || !slices.ContainsFunc(x.past, old.same)
		})
		x.outage.signature, x.outage.causes = signature, append(ended, c.causes...)
		if x.ready {
			x.emit(c, "outage", 0, 0)
		}
	}
	return s
}

func (x *Explainer) explainWorkload(result *event.Event) {
	if result.OK && result.LatencyMicros <= slowRequest || x.Micros() < x.workloadDue {
		return
	}
	c := x.look().workloadRequest(result)
	x.workloadDue = x.Micros() + workloadGap
	if verdict := "causes: " + c.signature(); verdict != x.workloadVerdict {
		x.workloadVerdict = verdict
		x.emit(c, "workload", 0, 0)
	}
}

func (x *Explainer) emit(c *chain, verb string, session, index int) {
	if session == 0 && verb != "asked" && len(c.causes) > 0 && !slices.ContainsFunc(c.causes, cause.isNotTheLabs) {
		return
	}
	x.explanations++
	sentences := c.all()
	events := make([]event.Event, len(sentences))
	for i, e := range sentences {
		e.Explanation, e.N, e.Of, e.Trigger = x.explanations, i+1, len(sentences), verb
		e.Session, e.Command, e.IsHint = session, uint64(index), x.rules.Hint
		if e.Panel == "" || e.Panel == "chart" && !x.Monitored() {
			e.Panel, e.Locator = "diagram", ""
		}
		e.At = cmp.Or(e.At, x.Micros())
		if x.rules.Refused {
			events[i] = event.ReviewEvent(e).Flat()
		} else {
			events[i] = e.Flat()
		}
	}
	x.Emit(events)
}

// Ask emits the explanation for a use of `lab why`, and returns it as text.
func (x *Explainer) Ask(by shell.Author) (string, error) {
	if !x.enter() {
		return "", errors.New("the cluster is still starting")
	}
	defer x.mu.Unlock()
	if x.rules.Refused {
		return "", errors.New("not available in an exam")
	}
	var text strings.Builder
	if x.rules.Hint && !x.solved {
		if !x.hinted {
			text.WriteString("This exercise has a hidden fault, so lab why counts as a hint.\n\n")
		}
		x.hinted = true
		x.Emit([]event.Event{event.HintEvent{Step: "why"}.Flat()})
	}
	c, index := x.answer(by)
	x.emit(c, "asked", by.Session, index)
	var lessons []string
	for _, s := range c.all() {
		text.WriteString(s.Text + "\n")
		if s.Lesson != "" && s.Role != roleSymptom && !slices.Contains(lessons, s.Lesson) {
			lessons = append(lessons, s.Lesson)
		}
	}
	if len(lessons) > 0 {
		text.WriteString("\nLearn more:\n  " + strings.Join(lessons, "\n  ") + "\n")
	}
	return text.String(), nil
}
