package workshop

import (
	"cmp"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// A transcript is stored with its run's result, so it keeps only the start of long output.
const (
	maxCommandOutput    = 4 << 10
	maxSavedFile        = 8 << 10
	maxTranscriptOutput = 128 << 10
	maxTranscriptLines  = 2000
)

// TranscriptLine is a command of a learner, with its result.
type TranscriptLine struct {
	AtMicros int64  `json:"atMicros"`
	Session  int    `json:"session"`
	Prompt   string `json:"prompt,omitempty"`
	Command  string `json:"command"`
	Output   string `json:"output,omitempty"`
	Cut      bool   `json:"cut,omitempty"` // there was more output
	Status   int    `json:"status,omitempty"`
}

// Transcript collects what a learner's terminals showed. The zero value is empty.
type Transcript struct {
	Lines []*TranscriptLine `json:"lines"`
	More  int               `json:"more,omitempty"` // commands beyond the limit

	prompts map[int]string
	latest  map[int]*TranscriptLine // by session
	bytes   int
}

// TranscriptEvents are the types of events that a [Transcript] reads.
var TranscriptEvents = []event.Type{event.Prompt, event.Command, event.Echo, event.Output, event.Stdin, event.Exit}

var terminalCodes = regexp.MustCompile(`\x1b\[[0-9;?]*[A-Za-z]|[\x00-\x08\x0b-\x1f\x7f]`)

// Observe takes in the next event of a run.
func (t *Transcript) Observe(e *event.Event) {
	if t.latest == nil {
		t.prompts, t.latest = map[int]string{}, map[int]*TranscriptLine{}
	}
	text := func() string { return terminalCodes.ReplaceAllString(e.Text, "") }
	switch line := t.latest[e.Session]; {
	case e.Session == 0: // the exercise's own scripts
	case e.Type == event.Prompt && e.Text != "> ":
		t.prompts[e.Session] = text()
	case e.Type == event.Command || e.Type == event.Echo:
		line = &TranscriptLine{AtMicros: e.T, Session: e.Session, Prompt: t.prompts[e.Session]}
		line.Command = strings.TrimRight(t.take(text(), maxCommandOutput), "\n")
		if t.latest[e.Session] = line; len(t.Lines) < maxTranscriptLines {
			t.Lines = append(t.Lines, line)
		} else {
			t.More++
		}
	case line == nil:
	case e.Type == event.Exit:
		line.Status = e.Code
	case (e.Type == event.Output || e.Type == event.Stdin) && !line.Cut:
		all := text()
		if e.Type == event.Stdin {
			all = strings.TrimSuffix(all, "\n") + "\n"
		}
		kept := t.take(all, min(maxCommandOutput-len(line.Output), maxTranscriptOutput-t.bytes))
		line.Output, line.Cut = line.Output+kept, len(kept) < len(all)
	}
}

func (t *Transcript) take(text string, limit int) string {
	text = strings.ToValidUTF8(text[:max(0, min(len(text), limit))], "")
	t.bytes += len(text)
	return text
}

// CommandTranscript has only the commands of a run, for one that was graded without a transcript.
func CommandTranscript(rec *recording.Recording) *Transcript {
	t := &Transcript{}
	for _, c := range CommandsIn(rec) {
		t.Observe(&event.Event{T: c.At.Microseconds(), Type: event.Command, Session: 1, Text: c.Text})
	}
	return t
}

// AddSavedFiles adds the texts that the learner saved in an editor, which are inputs of the run and not events.
func (t *Transcript) AddSavedFiles(rec *recording.Recording) {
	for _, input := range rec.Inputs {
		var one struct {
			Type    string
			Session int
			Saved   *string
		}
		if json.Unmarshal(input.Data, &one) != nil || one.Type != "save" || one.Saved == nil || len(t.Lines) >= maxTranscriptLines {
			continue
		}
		line := &TranscriptLine{AtMicros: timeOf(input).Microseconds(), Session: one.Session, Prompt: "Saved in the editor:"}
		line.Output = t.take(*one.Saved, min(maxSavedFile, maxTranscriptOutput-t.bytes))
		line.Cut, t.Lines = len(line.Output) < len(*one.Saved), append(t.Lines, line)
	}
	slices.SortStableFunc(t.Lines, func(a, b *TranscriptLine) int { return cmp.Compare(a.AtMicros, b.AtMicros) })
}
