package layout

import (
	_ "embed"
	"encoding/json"
	"fmt"
)

// Report is the result of a test. docs/learn/layouts.md describes its JSON, which scripts read. No list is nil.
type Report struct {
	Layout   Layout    `json:"layout"`
	Complete bool      `json:"complete"`
	Members  []Member  `json:"members"`
	Quorum   int       `json:"quorum"`
	Link     string    `json:"link"`
	Command  string    `json:"command"`
	WaitMs   float64   `json:"waitMs"`            // how long a trial waits for a write
	Healthy  *Row      `json:"healthy,omitempty"` // the cluster without a failure
	Rows     []Row     `json:"rows"`              // those whose trials are all done
	Failures []string  `json:"failures"`          // of all rows, including pending ones
	Advice   []Advice  `json:"advice"`
	Limits   string    `json:"limits"`
	Accuracy *Accuracy `json:"accuracy,omitempty"`
}

// Member says where a member is.
type Member struct {
	Name string `json:"name"`
	Site string `json:"site"`
}

// Row is the outcome of one failure, over all locations of the leader.
type Row struct {
	Failure string   `json:"failure"`
	Kind    Kind     `json:"kind"`
	Sites   []string `json:"sites"`            // the lost site, or the ends of the link
	Member  string   `json:"member,omitempty"` // the lost or stopped member
	Outcome
	DependsOnLeader []string `json:"dependsOnLeader"` // sites that could write in only some trials
	Summary         string   `json:"summary"`
	Run             Trial    `json:"run"` // the trial that best shows the failure
	Cases           []Case   `json:"cases"`

	unplaced []string // sites to which the trials failed to move the leader
}

// Case is the outcome of a failure for one location of the leader.
type Case struct {
	Leader     string `json:"leader"`     // its site before the failure; empty if there was no leader
	LeaderLost bool   `json:"leaderLost"` // the failure took the leader itself
	Outcome
	Trials []TrialResult `json:"trials"`
}

// Outcome summarizes some trials.
type Outcome struct {
	Writable     bool      `json:"writable"`        // in every trial, some site could write
	WritableFrom []string  `json:"writableFrom"`    // sites that could write in every trial
	Pause        *Pause    `json:"pause,omitempty"` // nil unless writable
	Latency      []Latency `json:"latency"`         // one for each site
}

// Pause is the time from a failure until writes resume. It covers only the trials with an election, and is zero if
// there were none: an average with the other trials would describe neither.
type Pause struct {
	MedianMs  float64 `json:"medianMs"`
	LongestMs float64 `json:"longestMs"`
}

// Latency is the time that a write from one site takes. A field is nil if the site could write in no trial.
type Latency struct {
	Site   string  `json:"site"`
	Before *Spread `json:"before,omitempty"`
	After  *Spread `json:"after,omitempty"`
}

// Spread describes values from several trials. Latencies differ mostly with the leader's location.
type Spread struct {
	MinMs    float64 `json:"minMs"`
	MedianMs float64 `json:"medianMs"`
	MaxMs    float64 `json:"maxMs"`
}

// TrialResult is one trial of a case. Its world is that of [Row.Run].
type TrialResult struct {
	Seed      uint64   `json:"seed"`
	Lines     []string `json:"lines"`
	Writable  bool     `json:"writable"`
	PauseMs   float64  `json:"pauseMs"`
	NewLeader string   `json:"newLeader,omitempty"` // the winner, if there was an election
}

// Accuracy is the measured difference from real etcd. Errors are fractions of the real value.
type Accuracy struct {
	Text          string `json:"text"`
	Etcd          string `json:"etcd"`
	Layouts       int    `json:"layouts"`
	Rows          int    `json:"rows"`
	WritableAgree int    `json:"writableAgree"`
	LatencyError  Error  `json:"latencyError"`
	PauseError    Error  `json:"pauseError"`

	LatencyGapMs     float64 `json:"latencyGapMs"`     // the median of how much longer a real write took
	LongLatencyError Error   `json:"longLatencyError"` // of the latencies that the lab puts over LongLatencyMs
}

// LongLatencyMs separates the latencies in which CPU time is a large part from the others.
const LongLatencyMs = 10

// Error is a relative error over the compared values.
type Error struct {
	Median float64 `json:"median"`
	Worst  float64 `json:"worst"`
}

const limits = "This test does not predict throughput or memory. It measures single small writes on an otherwise idle " +
	"cluster, with constant round trips and fsync times."

// accuracyJSON is written by `make real-etcd`.
//
//go:embed accuracy.json
var accuracyJSON []byte

func measuredAccuracy() *Accuracy {
	var a Accuracy
	if err := json.Unmarshal(accuracyJSON, &a); err != nil || a.Layouts == 0 {
		return nil
	}
	a.Text = fmt.Sprintf("Compared with real etcd %s on %d layouts, %d of %d rows agreed on whether writes continue. "+
		"Median pauses typically differed by %.0f%% (at most %.0f%%), and latencies by %.0f%%. "+
		"Real writes took about %.1f ms longer, because the lab does not simulate CPU time. "+
		"Latencies over %d ms were therefore off by at most %.0f%%, but shorter ones by up to %.0f%%.",
		a.Etcd, a.Layouts, a.WritableAgree, a.Rows, 100*a.PauseError.Median, 100*a.PauseError.Worst,
		100*a.LatencyError.Median, a.LatencyGapMs, LongLatencyMs, 100*a.LongLatencyError.Worst, 100*a.LatencyError.Worst)
	return &a
}

func newReport(l Layout) *Report {
	r := &Report{
		Layout: l, Quorum: l.quorum(), Link: l.Link(), Command: l.Command(), WaitMs: millis(l.wait().Microseconds()),
		Rows: []Row{}, Advice: []Advice{}, Limits: limits, Accuracy: measuredAccuracy(),
	}
	for m := range l.size() {
		r.Members = append(r.Members, Member{memberName(m), l.Sites[l.siteOf(m)].Name})
	}
	for _, f := range l.failures() {
		r.Failures = append(r.Failures, f.name())
	}
	return r
}
