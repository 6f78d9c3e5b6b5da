package layout

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// Trial is one run: a host boots World with Seed, types each line at the prompt, and collects the `measure` events.
// Within a batch, trials that share a seed and a first line are adjacent, so a host can checkpoint after that line.
type Trial struct {
	ID      int             `json:"id"`
	Failure string          `json:"failure"`
	World   recording.World `json:"world"`
	Seed    uint64          `json:"seed"`
	Lines   []string        `json:"lines"`
}

// Measurement is a `measure` event: the result of `lab measure` for one site.
type Measurement struct {
	Site          string `json:"what"`
	OK            bool   `json:"ok"`
	WaitMicros    int64  `json:"at"`
	LatencyMicros int64  `json:"latencyMicros"`
	Leader        string `json:"leader"`
	Term          uint64 `json:"term"`
}

// Progress is the state of a test. It is finished when no trials are left.
type Progress struct {
	Trials []Trial `json:"trials"` // to run next, in any order
	Done   int     `json:"done"`
	Total  int     `json:"total"` // an estimate until the last batch
	Report *Report `json:"report"`
}

// Test returns the trials that are still to be run, and the report so far. results is indexed by [Trial.ID], and is nil
// where a trial is pending. The error for an invalid layout is [Problems].
//
// There are three batches, and each depends on the results of the one before: the healthy cluster, the failures, and
// the check and the latency of the suggested layout.
func Test(l Layout, results [][]Measurement) (*Progress, error) {
	l = l.normalized()
	if err := l.Check(); err != nil {
		return nil, err
	}
	l = l.complete()
	t := &test{Progress{Trials: []Trial{}, Report: newReport(l)}, results}
	report := t.Report

	rows, err := t.batch([]failure{l.healthy()}, failure.trials)
	if len(rows) == 0 {
		for _, f := range l.failures() {
			t.Total += len(f.trials())
		}
		return &t.Progress, err
	}
	report.Healthy = &rows[0]

	plan := failure.trials
	if !slices.ContainsFunc(report.Healthy.Cases, func(c Case) bool { return c.Leader != "" }) {
		plan = failure.worstTrial // there is no leader to place, and each trial waits for one
	}
	report.Rows, err = t.batch(l.failures(), plan)
	for _, row := range report.Rows { // not every row has trials with the leader in each site
		for i := range row.Latency {
			row.Latency[i].Before = report.Healthy.Latency[i].Before
		}
	}
	if err != nil || len(t.Trials) > 0 {
		return &t.Progress, err
	}

	fix := suggest(report)
	if fix != nil {
		if rows, err = t.batch([]failure{fix.check(), fix.to.healthy()}, failure.changeTrials); len(rows) < 2 {
			return &t.Progress, err
		}
		fix.survived = rows[0].Writable
		fix.healthy = rows[1]
	}
	report.Advice, report.Complete = advise(report, fix), true
	return &t.Progress, nil
}

type test struct {
	Progress
	results [][]Measurement
}

// batch numbers the trials of some failures, adds the pending ones to the progress, and returns the finished rows.
func (t *test) batch(failures []failure, plan func(failure) []Trial) ([]Row, error) {
	var trials []Trial
	for _, f := range failures {
		trials = append(trials, plan(f)...)
	}
	slices.SortStableFunc(trials, func(a, b Trial) int {
		return cmp.Or(cmp.Compare(a.Seed, b.Seed), cmp.Compare(a.Lines[0], b.Lines[0]))
	})
	pending, done, results := map[string]bool{}, map[string][]Trial{}, map[string][][]Measurement{}
	for _, trial := range trials {
		trial.ID = t.Total
		t.Total++
		if trial.ID >= len(t.results) || t.results[trial.ID] == nil {
			t.Trials, pending[trial.Failure] = append(t.Trials, trial), true
			continue
		}
		t.Done++
		done[trial.Failure] = append(done[trial.Failure], trial)
		results[trial.Failure] = append(results[trial.Failure], t.results[trial.ID])
	}
	rows := []Row{}
	for _, f := range failures {
		if name := f.name(); !pending[name] {
			row, err := f.summarize(done[name], results[name])
			if err != nil {
				return nil, err
			}
			rows = append(rows, row)
		}
	}
	return rows, nil
}

// trials tests the failure with the leader in each location. Elections are random, so a case that needs one gets every
// seed. The other cases take the seeds in turn, until each seed has been used.
func (f failure) trials() (trials []Trial) {
	leaders, turn := f.leaders(), 0
	if !f.keepsQuorum() { // each trial takes the whole wait, so only the leader's best and worst locations get one
		slices.SortStableFunc(leaders, f.byReach)
		return []Trial{f.trial(leaders[len(leaders)-1], 0), f.trial(leaders[0], 1%f.Seeds)}[:min(2, len(leaders)*f.Seeds)]
	}
	for _, leader := range leaders {
		if f.reach(leader) < f.quorum() {
			for seed := range f.Seeds {
				trials = append(trials, f.trial(leader, seed))
			}
			continue
		}
		trials = append(trials, f.trial(leader, turn%f.Seeds))
		turn++
	}
	for len(trials) < f.Seeds {
		trials = append(trials, f.trial(leaders[turn%len(leaders)], turn))
		turn++
	}
	return trials
}

// worstTrial is a single trial, with the leader where the failure isolates it most.
func (f failure) worstTrial() []Trial {
	return []Trial{f.trial(slices.MinFunc(f.leaders(), f.byReach), 0)}
}

// changeTrials are those for a suggested layout: its worst failure once, and its latency with the leader in each site.
func (f failure) changeTrials() (trials []Trial) {
	if f.kind != None {
		return f.worstTrial()
	}
	for _, leader := range f.leaders() {
		trials = append(trials, f.trial(leader, 0))
	}
	return trials
}

func (f failure) byReach(a, b int) int { return f.reach(a) - f.reach(b) }

// placeLeader, followed by a member, begins every trial.
const placeLeader = "lab measure --leader "

// leader returns the member to which the trial moves the leader, which can fail.
func (t Trial) leader() (member string) {
	if len(t.Lines) > 0 {
		member, _, _ = strings.Cut(strings.TrimPrefix(t.Lines[0], placeLeader), " ")
	}
	return member
}

func (f failure) trial(leader, seed int) Trial {
	timeout := ""
	if wait := f.wait(); wait != defaultWait {
		timeout = " --timeout " + wait.String()
	}
	lines := []string{placeLeader + memberName(leader) + timeout}
	inject := func(format string, args ...any) { // in one line, so that the clock starts with the failure
		lines = append(lines, fmt.Sprintf(format, args...)+"; lab measure"+timeout)
	}
	switch sites := f.siteNames(); f.kind {
	case MemberLoss:
		inject("lab kill %s", memberName(f.member))
	case LinkLoss:
		inject("lab site %s %s cut", sites[0], sites[1])
	case Maintenance:
		lines = append(lines, "lab stop "+memberName(f.member))
		fallthrough
	case SiteLoss:
		inject("lab site %s off", sites[0])
	}
	return Trial{Failure: f.name(), World: f.world(), Seed: uint64(seed + 1), Lines: lines}
}

// defaultWait is the default of `lab measure --timeout`.
const defaultWait = 10 * time.Second

// wait returns how long a cluster gets to acknowledge a write. An election starts after one to two timeouts, so ten
// allow for several split votes. Round trips and fsyncs count if they are the slower part.
func (l Layout) wait() time.Duration {
	ms := 10 * max(l.ElectionMs, 2*(l.longestTrip()+l.FsyncMs))
	return time.Duration(math.Ceil(ms/100)) * 100 * time.Millisecond
}
