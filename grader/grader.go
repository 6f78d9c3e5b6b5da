package grader

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/observe/condition"
	"quorumlab/lab/recording"
)

// The states of a step.
const (
	Active  = "active"  // its turn, and not done
	Holding = "holding" // its condition is true and has to stay so
	Passed  = "passed"
	Failed  = "failed"
)

// seenEveryMicros is how often, at most, an active step says anew what is seen.
const seenEveryMicros = 1_000_000

// Options are what a grader is made with.
type Options struct {
	// Model is a model that somebody else feeds; without it the grader keeps
	// one of its own and feeds it what Observe gets.
	Model *condition.Model
	// Emit hears of the exercise, its steps, violations and the verdict. The
	// event's time is filled in. It may be nil.
	Emit func(event.Event)
	// Inspector is required for check scripts. Without it, the default rules are not enforced.
	Inspector Inspector
	// Auditor is required for the rule that nothing is left broken.
	Auditor Auditor
	// Trace, if set, gets a script event for each finding of an audit.
	Trace func(event.Event)
	// ExplainUnmet returns the causes of what a check finds unmet, without revealing a hidden fault. It may be nil.
	ExplainUnmet func(Unmet) string
}

// Grader follows one attempt. It is not safe for concurrent use: give it every
// event in order, and call Tick when the world has come to rest, once per tick.
type Grader struct {
	spec       *Spec
	model      *condition.Model
	own        bool
	emit       func(event.Event)
	steps      []*step
	nevers     []*never
	timed      bool
	version    uint64 // of the model when last judged
	judged     bool
	begun      bool
	done       bool
	ended      bool  // a programming exercise or a sealed task is to be judged
	turnMicros int64 // when the last step that passed came true
	wakes      int64 // a deadline before which nothing changes by time alone; 0 is none
	shown      bool  // the solution was revealed
	lostBy     int   // points
	broken     []Violation
	verdict    *Verdict
	inspector  Inspector
	auditor    Auditor
	auditing   auditState
	trace      func(event.Event)
	activity   activity
	final      finalCheck
	proof      rebootProof
	explain    func(Unmet) string
	restarts   restartTest
	excuse     excuse
	incident   *incidentState // nil for other exercises
	sealed     sealedState
	obstacle   obstacle // as last reported
}

type step struct {
	*Step
	until       *condition.Condition
	while       *condition.Condition // nil: none
	whileMicros int64                // since when it holds; 0 while it does not
	deedsMicros int64                // from when on deeds count
	state       string               // "" before its turn
	armed       bool                 // it was seen false since the learner got the prompt
	sinceMicros int64                // of its turn
	holdMicros  int64                // since when the condition is true; -1 while it is not
	atMicros    int64                // when it was decided
	seen        string
	present     string // seen, without its nearest miss
	firstSeen   string // when its turn came
	startSeen   string // what its check said of the untouched cluster
	saidMicros  int64
	credit      []*credit
	skipped     bool   // the attempt ended before its turn
	cutShort    bool   // a fatal rule ended the attempt before it was decided
	check       *check // nil: none
	reopened    bool   // it was passed and then failed a recheck, so later steps do not wait for it
	withheld    bool   // it was passed, and is shown as active because the attempt breaks a rule
	settled     bool   // it passed just before the lab's reboot, which ends background jobs, so it is not checked again
	nearest     nearestMiss
	tried       []string // see noteChange
}

// credit is a part of a step's points; like the step, it has to be seen false
// before it can be earned.
type credit struct {
	*Credit
	when          *condition.Condition
	armed, earned bool
}

type never struct {
	*Never
	when *condition.Condition
	step *step // of a [Step.Fatal] rule; nil if the rule always applies
	is   bool
	// excused: it became true because the lab restarted something, and is ignored until it is false again.
	excused bool
}

// New compiles an exercise's conditions and announces the exercise. A mistake
// in a condition is an error that names the step.
func New(spec *Spec, o Options) (*Grader, error) {
	g := &Grader{
		spec: spec, model: o.Model, emit: o.Emit, inspector: o.Inspector, auditor: o.Auditor, trace: o.Trace,
		explain: o.ExplainUnmet,
	}
	hasScript := slices.ContainsFunc(spec.Steps, func(s Step) bool { return s.Script != "" })
	if g.inspector == nil && hasScript {
		return nil, errors.New("an exercise with check scripts needs Options.Inspector")
	}
	if g.model == nil {
		g.model, g.own = &condition.Model{}, true
	}
	if g.emit == nil {
		g.emit = func(event.Event) {}
	}
	if err := g.compile(); err != nil {
		return nil, err
	}
	started := event.ExerciseEvent{
		Exercise: spec.ID, Title: spec.Title, Steps: spec.checklist(),
		Rules: strings.Join(spec.Rules(), "\n"),
	}
	if spec.HideSetup {
		started.Setup = "hidden"
	}
	g.say(started.Flat())
	return g, nil
}

func (g *Grader) compile() error {
	for i := range g.spec.Steps {
		s := &g.spec.Steps[i]
		source := s.Until
		if source == "" && s.Script != "" {
			source = "True"
		}
		until, err := compileAt(source, g.spec.ID, "step "+s.ID)
		if err != nil {
			return err
		}
		compiled := &step{Step: s, until: until, holdMicros: -1}
		if s.Script != "" {
			compiled.check = &check{script: s.Script}
		}
		if s.While != "" {
			if compiled.while, err = compileAt(s.While, g.spec.ID, "step "+s.ID+", while"); err != nil {
				return err
			}
			g.timed = g.timed || compiled.while.Timed()
		}
		g.steps = append(g.steps, compiled)
		g.timed = g.timed || until.Timed()
		if err := g.compileCredit(compiled); err != nil {
			return err
		}
	}
	for i := range g.spec.Never {
		if err := g.compileNever(&g.spec.Never[i], nil, fmt.Sprintf("never %d", i+1)); err != nil {
			return err
		}
	}
	for _, s := range g.steps {
		if s.Fatal == nil {
			continue
		}
		if err := g.compileNever(s.Fatal, s, "step "+s.ID+", fatal"); err != nil {
			return err
		}
	}
	if g.spec.Incident != nil {
		return g.compileIncident()
	}
	return g.compileProof()
}

func (g *Grader) compileNever(n *Never, s *step, what string) error {
	when, err := compileAt(n.When, g.spec.ID, what)
	if err != nil {
		return err
	}
	g.nevers = append(g.nevers, &never{Never: n, when: when, step: s})
	g.timed = g.timed || when.Timed()
	return nil
}

func (g *Grader) compileCredit(s *step) error {
	for i := range s.Credit {
		c := &s.Credit[i]
		when, err := compileAt(c.When, g.spec.ID, fmt.Sprintf("step %s, credit %d", s.ID, i+1))
		if err != nil {
			return err
		}
		s.credit = append(s.credit, &credit{Credit: c, when: when})
		g.timed = g.timed || when.Timed()
	}
	return nil
}

// Done tells whether the verdict has been given.
func (g *Grader) Done() bool { return g.done }

// Observe takes in one event. The grader's own are of no interest to it, so it
// does not matter whether they come back.
func (g *Grader) Observe(e *event.Event) {
	g.activity.observe(e)
	g.proof.observe(e)
	g.restarts.observe(e)
	g.auditing.observe(e)
	g.noteInterference(e)
	g.noteChange(e)
	if g.incident != nil && !g.done {
		g.incident.observe(e)
	}
	if g.own {
		g.model.Observe(e)
	}
}

// Reveal notes that the learner opened the solution. From then on this attempt
// earns nothing; a new one does.
func (g *Grader) Reveal() {
	if !g.done {
		g.shown = true
	}
}

func (g *Grader) say(e event.Event) {
	e.T = g.model.NowMicros()
	g.emit(e)
}

// Tick judges the world as it stands at the end of a tick. It costs next to
// nothing unless the model changed or a deadline has come.
func (g *Grader) Tick(nowMicros int64) {
	g.model.Advance(nowMicros)
	if ready, _ := g.model.Ready(); !ready || g.done {
		return
	}
	now := g.model.NowMicros()
	if g.spec.Sealed {
		g.noteDamage()
	}
	if g.incident != nil {
		g.tickIncident(now)
		return
	}
	if g.spec.IsProgram() {
		g.tickProgram(now)
		return
	}
	if g.restarts.running() {
		g.tickRestarts(now)
		return
	}
	if g.ended {
		g.begin(now)
		g.judgeEnd(now)
		return
	}
	if g.awaitsWrites(now) { // they move the members' indexes, which must not reopen a step
		g.judgeNevers()
		g.postponeAnswer()
		return
	}
	due := g.wakes > 0 && now >= g.wakes || g.final.requested
	if g.judged && g.version == g.model.Version() && !g.timed && !due {
		return
	}
	g.judged, g.version = true, g.model.Version()
	g.begin(now)
	g.judge(now)
	g.activity.acted = false
	if g.final.requested && g.auditing.writes != nil {
		g.postponeAnswer()
	} else if g.final.requested {
		g.startProof(now)
		g.answerRequest(g.sinceLastCommand().failure)
	} else if g.proof.step != nil && !g.done {
		g.followProof(now)
	}
	g.reportObstacle()
}

// begin looks at the untouched world: a step that is true there is not armed
// and so cannot pass before it has been false.
func (g *Grader) begin(now int64) {
	if g.begun {
		return
	}
	g.begun = true
	g.noteRepairs()
	for _, s := range g.steps {
		g.follow(s, now)
		holds, _ := g.holds(s)
		if s.armed = !holds; s.check != nil {
			s.startSeen = g.see(s)
		}
		if g.spec.Sealed {
			g.sealed.givenSteps[s] = holds
		}
	}
	g.activate(now)
}

// activate gives the next step its turn, or all of them in any order.
func (g *Grader) activate(now int64) {
	for _, s := range g.steps {
		if s.state == "" {
			s.sinceMicros, s.deedsMicros = now, g.turnMicros
			g.setState(s, Active, now)
		}
		if !g.spec.AnyOrder && !s.reopened && (s.state == Active || s.state == Holding) {
			return
		}
	}
}

func (g *Grader) judge(now int64) {
	blocked := g.judgeNevers() && !g.spec.Sealed
	if g.done {
		return
	}
	for _, s := range g.steps {
		g.follow(s, now)
	}
	g.arm()
	g.earn(now)
	g.reopen(now)
	for g.judgeSteps(now, blocked) {
		g.activate(now)
	}
	if !g.spec.Sealed && g.finish(now) {
		g.conclude()
	}
	g.wakes = g.nextDeadline(now)
}

// follow notes since when a step's while holds, whether or not its turn has come.
func (g *Grader) follow(s *step, now int64) {
	if s.while == nil {
		return
	}
	if is, err := s.while.Holds(g.model); !is || err != nil {
		s.whileMicros = 0
	} else if s.whileMicros == 0 {
		s.whileMicros = max(1, now-recording.TickMicros) // it became true during this tick, so responses in this tick count
	}
}

// since is from when on deeds count for a step: its turn, or as long as its while
// has held.
func (s *step) since() int64 {
	if s.while != nil {
		return s.whileMicros
	}
	return s.deedsMicros
}

// holds asks a step's condition, with the deeds that count for it.
func (g *Grader) holds(s *step) (bool, error) {
	if s.while != nil && s.whileMicros == 0 {
		return false, nil
	}
	g.model.Since(s.since())
	holds, err := s.until.Holds(g.model)
	g.model.Since(0)
	return holds && (s.check == nil || g.passes(s.check)) && g.hazard(s) == "", err
}

// reopen takes back steps that have to stay true and do not.
func (g *Grader) reopen(now int64) {
	for _, s := range g.steps {
		if s.Stays && !s.settled && s.state == Passed {
			if holds, _ := g.holds(s); !holds {
				s.holdMicros = -1
				g.setState(s, Active, now)
			}
		}
	}
}

func (g *Grader) judgeNevers() (blocked bool) {
	for _, n := range g.nevers {
		is := g.isBroken(n)
		was := n.is
		n.excused = is && (n.excused || !was && g.isExcusing())
		is = is && !n.excused
		if n.is = is; is && !was {
			g.violate(n)
		}
		blocked = blocked || is
	}
	return blocked
}

// isBroken evaluates a rule. That of a step counts requests as the step does. Otherwise a request from before the
// step's turn would end an attempt that can still pass.
func (g *Grader) isBroken(n *never) bool {
	if s := n.step; s != nil {
		open := s.state == Active || s.state == Holding
		waitsForWhile := s.while != nil && s.whileMicros == 0
		if !open || waitsForWhile {
			return false
		}
		g.model.Since(s.since())
		defer g.model.Since(0)
	}
	is, _ := n.when.Holds(g.model)
	return is
}

func (g *Grader) violate(n *never) {
	v := Violation{AtMicros: g.model.NowMicros(), Step: g.current(), Text: n.Say, Seen: n.when.Seen(g.model)}
	if g.spec.Sealed {
		g.noteBreach(n, v)
		return
	}
	v.Points = n.Costs
	g.broken = append(g.broken, v)
	g.lostBy += n.Costs
	g.say(event.ViolationEvent{Text: v.Text, Step: v.Step, Expected: "never: " + n.when.Source(), Seen: v.Seen, Penalty: n.Costs}.Flat())
	if n.Fatal && g.incident != nil {
		g.endIncident(n.Say)
	} else if n.Fatal || n.step != nil {
		g.giveUp()
	}
}

// current is the step in progress, the first of them in any order.
func (g *Grader) current() string {
	for _, s := range g.steps {
		if s.state == Active || s.state == Holding {
			return s.ID
		}
	}
	return ""
}

// giveUp fails whatever is not decided and ends the attempt.
func (g *Grader) giveUp() {
	if last := g.steps[len(g.steps)-1]; !slices.ContainsFunc(g.steps, func(s *step) bool { return s.state != Passed }) {
		last.state, last.withheld, last.seen = Active, true, endedByRule // before the final check
	}
	for _, s := range g.steps {
		if s.state != Passed && s.state != Failed {
			s.skipped = s.state == ""
			s.cutShort = true
			g.decide(s, Failed, g.model.NowMicros())
		}
	}
	g.conclude()
}

func (g *Grader) arm() {
	for _, s := range g.steps {
		if !s.armed {
			holds, _ := g.holds(s)
			s.armed = !holds
		}
		for _, c := range s.credit {
			if !c.armed {
				holds, _ := c.when.Holds(g.model)
				c.armed = !holds
			}
		}
	}
}

// earn looks for what steps in progress are worth though they are not passed.
func (g *Grader) earn(now int64) {
	for _, s := range g.steps {
		if (s.state == Active || s.state == Holding) && s.earn(g.model) {
			g.setState(s, s.state, now)
		}
	}
}

func (s *step) earn(m *condition.Model) (news bool) {
	for _, c := range s.credit {
		holds, err := c.when.Holds(m)
		if holds && err == nil && c.armed && !c.earned {
			c.earned, news = true, true
		}
	}
	return news
}

// points are what a step is worth as it stands.
func (s *step) points() int {
	if s.state == Passed {
		return s.Points
	}
	sum := 0
	for _, c := range s.credit {
		if c.earned {
			sum += c.Credit.Points
		}
	}
	return sum
}

// judgeSteps looks at each step whose turn it is; it tells whether one of them
// was decided.
func (g *Grader) judgeSteps(now int64, blocked bool) (decided bool) {
	for _, s := range g.steps {
		if (s.state == Active || s.state == Holding) && !s.withheld {
			g.judgeStep(s, now, blocked)
			decided = decided || s.state == Passed || s.state == Failed
		}
	}
	return decided
}

func (g *Grader) judgeStep(s *step, now int64, blocked bool) {
	holds, err := g.holds(s)
	holds = holds && err == nil && s.armed && !blocked && g.hasPrerequisites(s, now)
	switch {
	case holds && s.holdMicros < 0 && s.late(now):
		g.decide(s, Failed, now)
	case holds && s.holdMicros < 0:
		s.holdMicros = now
		g.heldLongEnough(s, now)
	case holds:
		g.heldLongEnough(s, now)
	case s.late(now):
		g.decide(s, Failed, now)
	default:
		g.notYet(s, now)
	}
}

// late tells whether the time for a step to come true is over.
func (s *step) late(now int64) bool {
	return s.WithinMicros > 0 && !s.reopened && now > s.sinceMicros+s.WithinMicros
}

func (g *Grader) heldLongEnough(s *step, now int64) {
	if now-s.holdMicros >= s.HoldMicros {
		if !s.reopened {
			g.turnMicros = s.holdMicros // what follows it may have begun while it held
		}
		g.decide(s, Passed, now)
		g.noteRepairs()
	} else if s.state != Holding {
		g.setState(s, Holding, now)
	}
}

// notYet says what is seen instead, when that is news.
func (g *Grader) notYet(s *step, now int64) {
	if s.state == Holding {
		s.noteBrokenHold(now)
	}
	s.holdMicros = -1
	if s.state == Active && now < s.saidMicros+seenEveryMicros {
		if g.activity.acted && !s.Final {
			g.see(s) // the next command may undo a near miss
		}
		return
	}
	if s.state == Active && g.see(s) == s.seen {
		s.saidMicros = now
		return
	}
	g.setState(s, Active, now)
}

func (g *Grader) decide(s *step, state string, now int64) {
	s.atMicros = now
	if state == Passed { // the commands so far may have been meant for this step
		for _, other := range g.steps {
			other.tried = nil
		}
	}
	g.setState(s, state, now)
}

func (g *Grader) setState(s *step, state string, now int64) {
	s.state = state
	g.announce(s, g.see(s), now)
}

// announce emits a step's state.
func (g *Grader) announce(s *step, seen string, now int64) {
	s.seen, s.saidMicros = seen, now
	s.firstSeen = cmp.Or(s.firstSeen, s.seen)
	e := event.StepEvent{
		Step: s.ID, State: s.state, Expected: s.expected(), Seen: s.seen, At: now,
		UnavailableMs: g.model.UnavailableMicros() / 1000, Untouched: s.untouched(),
	}
	if len(s.credit) > 0 {
		e.Points = s.points()
	}
	g.say(e.Flat())
}

// untouched reports whether the feedback is still that of a step on which the learner has made no progress. The first
// hint says how to begin a step, so it applies only then.
func (s *step) untouched() bool {
	return s.state == Active && s.seen == s.firstSeen && (s.check == nil || s.seen == s.startSeen)
}

// nextDeadline is the next moment at which time alone may change something.
func (g *Grader) nextDeadline(now int64) int64 {
	var next int64
	consider := func(at int64) {
		if at > now && (next == 0 || at < next) {
			next = at
		}
	}
	for _, s := range g.steps {
		switch {
		case s.state == Holding:
			consider(s.holdMicros + s.HoldMicros)
		case s.state == Active && s.WithinMicros > 0:
			consider(s.sinceMicros + s.WithinMicros + 1)
		}
		if s.state == Active {
			consider(s.saidMicros + seenEveryMicros)
		}
	}
	consider(g.finalDue())
	consider(now + pollMicros)
	return next
}

// conclude gives the verdict once every step is decided.
func (g *Grader) conclude() {
	if g.done {
		return
	}
	for _, s := range g.steps {
		if s.state != Passed && s.state != Failed {
			return
		}
	}
	g.done = true
	v := g.Verdict()
	g.say(event.VerdictEvent{
		Passed: v.Passed, Points: v.Points, Of: v.Of, Seconds: v.SecondsTaken,
		Commands: v.Commands, UnavailableMs: v.UnavailableMs, Revealed: v.Revealed,
	}.Flat())
}
