package changes

import (
	"strconv"
	"testing"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

func TestOfTextFindsTheEditThatAddedIt(t *testing.T) {
	const file = "/etc/config"
	for name, test := range map[string]struct {
		contents []string // at first, and after each edit; "" is a file that was moved away
		want     string   // the number of the edit
	}{
		"always there":       {[]string{"bad", "bad more"}, ""},
		"a later edit":       {[]string{"good", "bad", "bad more"}, "1"},
		"added twice":        {[]string{"good", "bad", "good", "bad"}, "3"},
		"moved and returned": {[]string{"good", "bad", "", "bad"}, "1"},
		"only moved":         {[]string{"bad", "", "bad"}, ""},
		"edited elsewhere":   {[]string{"good", "", "bad"}, "2"},
		"created":            {[]string{"", "bad", "bad more"}, "1"},
	} {
		now, disk := int64(0), files.New(time.Now)
		r := &Record{Micros: func() int64 { now++; return now }, Emit: func(event.Event) {}, Added: func() {}}
		for i, content := range test.contents {
			done := r.Editing(shell.Author{Line: strconv.Itoa(i)}, "host", disk, file)
			if err := disk.WriteFile(file, []byte(content), 0o644); err != nil {
				t.Fatal(err)
			}
			if i > 0 {
				done()
			}
		}
		if got := r.OfText("host", file, "bad").By.Line; got != test.want {
			t.Errorf("%s: got edit %q, want %q", name, got, test.want)
		}
	}
}
