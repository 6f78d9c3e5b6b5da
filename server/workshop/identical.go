package workshop

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// Same are people whose runs of an exercise are alike.
type Same struct {
	Task  string
	Names string
	Runs  string // the IDs of one submission per person, separated by commas
}

const (
	maxCompared = 200                                       // inputs whose timing is compared
	leastDeeds  = 4                                         // fewer inputs are alike by chance
	sameMoment  = 50 * time.Millisecond                     // between two inputs, compared in two runs
	sameTicks   = int(sameMoment / (10 * time.Millisecond)) // as the recording counts
)

// commandsHash is a hash of what was typed in a run, whatever names and values the learner's own
// version has. It is empty for a run too short to say anything.
//
// For a program's run, it is a hash of the traffic with its exact ticks. Honest programs can send the same bytes at
// nearly the same pace, which [SamePauses] would not tell apart.
func commandsHash(rec *recording.Recording, e *Edition, own *Variant) string {
	if sent := TrafficIn(rec); len(sent) >= leastDeeds {
		sum := sha256.New()
		for _, c := range sent {
			fmt.Fprintln(sum, c.At-sent[0].At, c.Text)
		}
		return hex.EncodeToString(sum.Sum(nil))
	}
	words := own.words(&e.Variants[0])
	if len(e.Incidents) > 0 || e.Pool != nil && (len(e.Pool.Tasks) > 1 || len(e.Pool.Tasks[0].Incidents) > 0) {
		// The solutions of different causes or tasks do not correspond word for word.
		words = strings.NewReplacer()
	}
	var typed []string
	for _, c := range CommandsIn(rec) {
		typed = append(typed, words.Replace(c.Text))
	}
	if len(typed) < leastDeeds {
		return ""
	}
	sum := sha256.Sum256([]byte(strings.Join(typed, "\n")))
	return hex.EncodeToString(sum[:])
}

// words replaces what is the variant's own by what another one has in its place: their
// solutions differ in nothing else.
func (v *Variant) words(other *Variant) *strings.Replacer {
	mine, theirs := strings.Fields(v.Solution), strings.Fields(other.Solution)
	var pairs []string
	for i := range min(len(mine), len(theirs)) {
		if mine[i] != theirs[i] && !slices.Contains(pairs, mine[i]) {
			pairs = append(pairs, mine[i], theirs[i])
		}
	}
	return strings.NewReplacer(pairs...)
}

// Command is a line that a learner entered, with its virtual time.
type Command struct {
	At   time.Duration
	Text string
}

// CommandsIn returns the lines that were entered in a run, in order.
func CommandsIn(rec *recording.Recording) (all []Command) {
	for _, input := range rec.Inputs {
		var one struct{ Type, Text string }
		if json.Unmarshal(input.Data, &one) == nil && (one.Type == "line" || one.Type == "lab") {
			all = append(all, Command{timeOf(input), one.Text})
		}
	}
	return all
}

// TrafficIn describes each piece of data that real clients sent in a run, in order.
func TrafficIn(rec *recording.Recording) (all []Command) {
	for _, input := range rec.Inputs {
		var one struct {
			Type string
			Body []byte
		}
		if json.Unmarshal(input.Data, &one) == nil && one.Type == "feed" {
			sum := sha256.Sum256(one.Body)
			all = append(all, Command{timeOf(input), fmt.Sprintf("%d bytes, SHA-256 %x…", len(one.Body), sum[:8])})
		}
	}
	return all
}

func timeOf(input recording.Input) time.Duration {
	return time.Duration(input.Tick) * recording.TickMicros * time.Microsecond
}

// PausesIn returns the ticks between the first inputs of a run.
func PausesIn(rec *recording.Recording) (all []int) {
	for i := 1; i < min(len(rec.Inputs), maxCompared); i++ {
		all = append(all, rec.Inputs[i].Tick-rec.Inputs[i-1].Tick)
	}
	return all
}

// SamePauses reports whether two results of [PausesIn] differ by at most 50 ms at every input.
func SamePauses(a, b []int) bool {
	if len(a) != len(b) {
		return false
	}
	for i := range a {
		if d := a[i] - b[i]; d < -sameTicks || d > sameTicks {
			return false
		}
	}
	return true
}
