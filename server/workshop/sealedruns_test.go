package workshop

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
	"quorumlab/server/workshop/scoring"
)

var noon = time.Date(2030, 1, 7, 12, 0, 0, 0, time.UTC)

func minute(n int) time.Time { return noon.Add(time.Duration(n) * time.Minute) }

// inputsOf has one input for each letter.
func inputsOf(letters string) (all []recording.Input) {
	for i, letter := range letters {
		all = append(all, recording.Input{Tick: i, Data: json.RawMessage(fmt.Sprintf(`{"text":"%c"}`, letter))})
	}
	return all
}

func lettersOf(inputs []recording.Input) (letters string) {
	for _, input := range inputs {
		letters += string(input.Data[9])
	}
	return letters
}

// savedRuns reads runs such as "xab|c", in which the inputs after the bar did not join the main run, and "xa?b", in
// which b is doubted. Input n arrived at minute n. "+xab" is a run that staff accepted, and "-xab" one they declined.
func savedRuns(text string) (t TaskRuns) {
	for word := range strings.FieldsSeq(text) {
		if word[0] == '+' || word[0] == '-' {
			t.Decided = append(t.Decided, DecidedRun{inputsOf(word[1:]), word[0] == '-'})
			continue
		}
		run := &SavedRun{Work: &Work{ID: word}, Recording: &recording.Recording{}}
		if at := strings.Index(word, "?"); at >= 0 {
			run.Doubts, word = []int{at}, strings.Replace(word, "?", "", 1)
		}
		joined, rest, _ := strings.Cut(word, "|")
		run.Joined, run.Recording.Inputs = len(joined), inputsOf(joined+rest)
		for i := range run.inputs() {
			run.Received = append(run.Received, minute(i))
		}
		t.Saved = append(t.Saved, run)
	}
	return t
}

func TestMainRun(t *testing.T) {
	for _, test := range []struct{ runs, want string }{
		{"", " []"},
		{"xab", "xab []"},
		{"xa xab", "xab []"},
		{"xab |xcde", "xab []"},
		{"xa|bc", "xa []"},
		{"xa|bc -xabc", "xa []"},
		{"xa|bc +xabc", "xabc []"},
		{"xa|bc xad +xabc", "xad []"},
		{"xa?bc", "xabc [2]"},
		{"xa?bc +xabc", "xabc []"},
		{"xa?bc -xabc", "xa []"},
		{"xa?bc |xabd -xabd", "xabc [2]"},
		{"xa?b|c -xabc", "xab [2]"},
		{"xa?b xab?c +xab -xabc", "xab []"},
		{"xa?|bc xad -xabc", "xad []"},
	} {
		if m := savedRuns(test.runs).Main(); fmt.Sprint(lettersOf(m.Inputs), " ", m.Doubts) != test.want {
			t.Errorf("%s: the main run is %s %v, want %s", test.runs, lettersOf(m.Inputs), m.Doubts, test.want)
		}
	}
}

func TestAdmit(t *testing.T) {
	stop := func(reason StopReason) Stop { return Stop{minute(10), minute(10).Add(examLatency), reason} }
	running, paused, ended := ExamAttempt{ID: "a"}, ExamAttempt{ID: "a", Stop: stop(Paused)}, ExamAttempt{ID: "a", Stop: stop(TimeUp)}
	resumed := ExamAttempt{ID: "a", Breaks: []Break{{stop(Paused), minute(15)}}}
	brief := ExamAttempt{ID: "a", Breaks: []Break{{stop(Paused), minute(10).Add(time.Second)}}}
	for _, test := range []struct {
		name, runs, upload string
		attempt            ExamAttempt
		now, since, known  int // known is -1 if the page does not say
		want               string
	}{
		{"the first upload", "", "x", running, 1, 0, -1, "main grows"},
		{"another input", "xa", "xab", running, 3, 2, -1, "main grows"},
		{"a repetition", "xab", "xab", running, 3, 2, -1, "main"},
		{"an outdated device", "xab", "xa", running, 3, 2, -1, "behind"},
		{"an undone mistake", "xab", "xac", running, 3, 2, -1, "fork"},
		{"a longer contradiction", "xab", "xcdef", running, 3, 2, -1, "fork"},
		{"in the last seconds", "xa", "xab", ended, 10, 9, -1, "main grows"},
		{"after the end", "xa", "xab", ended, 11, 9, -1, "held"},
		{"on top of late work", "xa|b", "xabc", running, 20, 19, -1, "fork"},
		{"on top of declined work", "xa?b -xab", "xabc", running, 20, 19, -1, "fork"},
		{"instead of declined work", "xa|b -xab", "xac", running, 20, 19, -1, "main grows"},
		{"on top of accepted work", "xa|b +xab", "xabc", running, 20, 19, -1, "main grows"},
		{"after a task that was only opened late", "|xa", "xb", running, 20, 19, -1, "main grows"},
		{"as a pause begins", "xa", "xab", paused, 10, 9, -1, "main grows"},
		{"during a pause", "xa", "xab", paused, 12, 9, -1, "main grows doubted"},
		{"out of contact during a pause", "xa", "xab", resumed, 20, 9, -1, "main grows doubted"},
		{"in contact only during a pause", "xa", "xab", resumed, 20, 14, 1, "main grows doubted"},
		{"in contact since a pause", "xa", "xab", resumed, 20, 16, 1, "main grows"},
		{"queued before the page knew of a pause", "xa", "xab", resumed, 20, 19, 0, "main grows doubted"},
		{"opening a task after a pause", "", "x", resumed, 20, 0, 1, "main grows"},
		{"a pause that is shorter than the latency", "xa", "xab", brief, 20, 9, 0, "main grows"},
	} {
		arrival := Arrival{
			Recording: &recording.Recording{Inputs: inputsOf(test.upload)}, Attempt: test.attempt,
			Now: minute(test.now), Since: minute(test.since),
		}
		if test.known >= 0 {
			arrival.KnownBreaks = &test.known
		}
		a := savedRuns(test.runs).Admit(arrival)
		got := string(a.Relation) + strings.Repeat(" grows", Bit(a.Grows)) + strings.Repeat(" doubted", Bit(a.Doubted))
		if got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}

func TestRunsToGrade(t *testing.T) {
	for _, test := range []struct {
		runs        string
		due, credit int
		want        string
	}{
		{"x", 0, 0, ""},
		{"xabc xa", 0, 0, "xabc:final"},
		{"xabc", 2, 50, "xabc:final xab:earlier"},
		{"xabc", 2, 100, "xabc:final"},
		{"xab |xac |xacd |xacd", 0, 0, "xab:final xacd:side"},
		{"xab |xacd +xac", 0, 0, "xab:final xac:side xacd:side"},
		{"xa|bc", 0, 0, "xa:final xabc:side"},
		{"xa?bc", 0, 0, "xabc:flagged"},
		{"xa?bc", 1, 0, "xabc:flagged xa:earlier"},
		{"xa?bc -xabc", 0, 0, "xa:final xabc:flagged"},
		{"xa?bc +xabc", 0, 0, "xabc:final"},
		{"xa?|bc xad -xabc", 0, 0, "xad:final xabc:dropped"},
	} {
		policy := &scoring.Policy{LatePercent: test.credit, Attempts: map[string][]scoring.Gap{"a": nil}}
		if test.due > 0 {
			policy.Due = minute(test.due)
		}
		var got []string
		for _, run := range savedRuns(test.runs).ToGrade(policy, "a") {
			got = append(got, lettersOf(run.Inputs)+":"+string(run.Role))
		}
		if strings.Join(got, " ") != test.want {
			t.Errorf("%s, due at %d: got %v, want %s", test.runs, test.due, got, test.want)
		}
	}
}

func TestOnlyTheServerEndsASealedTask(t *testing.T) {
	for input, refused := range map[string]bool{
		`{"type":"line","text":"finish"}`: false,
		`{"type":"finish"}`:               true,
		`{"TYPE":"fin\u0069sh"}`:          true,
		`{"type":"finish","Type":"line"}`: true,
	} {
		if err := CheckSealedInputs([]recording.Input{{Data: json.RawMessage(input)}}); (err != nil) != refused {
			t.Errorf("%s: got %v, want refused: %t", input, err, refused)
		}
	}
}

func TestSealedUploadEndsWithinTheLimits(t *testing.T) {
	e := sealedItems(t, Composition{Sources: sources(5)})[0].Edition
	for _, last := range []int{100, recording.MaxTicks - 500, recording.MaxTicks} {
		rec := recording.Recording{Format: 1, Lab: strings.Repeat("b", 64), Ticks: last, Inputs: inputsOf("xa")}
		rec.Inputs[1].Tick = last
		run, err := NewSealedUpload("entry", rec, e, &e.Variants[0], "a")
		if err != nil {
			t.Fatal(err)
		}
		text, _ := Decompress(run.Packed)
		if err := json.Unmarshal(text, &rec); err != nil {
			t.Fatal(err)
		}
		end := rec.Inputs[len(rec.Inputs)-1]
		if !isEnd(end) || end.Tick < min(last+minSettleTicks, recording.MaxTicks-300) || rec.Ticks < end.Tick+200 ||
			rec.Ticks > recording.MaxTicks || end.Tick < rec.Inputs[len(rec.Inputs)-2].Tick {
			t.Errorf("a last input at tick %d gives %s", last, text)
		}
	}
}
