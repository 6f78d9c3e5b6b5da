package workshop

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

func TestTranscript(t *testing.T) {
	var transcript Transcript
	for _, e := range []event.Event{
		{Type: event.Command, Text: "the fault"},
		{Type: event.Output, Text: "of the fault"},
		{Type: event.Prompt, Session: 1, Text: "\x1b[32mroot\x1b[0m$ "},
		{Type: event.Command, Session: 1, T: 1e6, Text: "cat\n"},
		{Type: event.Command, Session: 2, T: 3e6, Text: "yes"},
		{Type: event.Stdin, Session: 1, Text: "typed"},
		{Type: event.Output, Session: 2, Text: "y" + strings.Repeat("é", maxCommandOutput)},
		{Type: event.Output, Session: 1, Text: "a\x00\r\n"},
		{Type: event.Output, Session: 2, Text: "z"},
		{Type: event.Exit, Session: 2, Code: 130},
	} {
		transcript.Observe(&e)
	}
	transcript.AddSavedFiles(&recording.Recording{Inputs: []recording.Input{
		{Tick: 200, Data: json.RawMessage(`{"type":"save","session":1,"saved":"text"}`)},
		{Tick: 201, Data: json.RawMessage(`{"type":"save","session":1,"close":true}`)},
	}})
	var got []string
	for _, l := range transcript.Lines {
		got = append(got, fmt.Sprintf("%s%s %.8q %d %t %d", l.Prompt, l.Command, l.Output, len(l.Output), l.Cut, l.Status))
	}
	want := `root$ cat "typed\na\n" 8 false 0; Saved in the editor: "text" 4 false 0; yes "yééééééé" 4095 true 130`
	if strings.Join(got, "; ") != want {
		t.Errorf("got %s\nwant %s", strings.Join(got, "; "), want)
	}
}
