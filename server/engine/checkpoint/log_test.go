package checkpoint

import (
	"bufio"
	"bytes"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/recording"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newDir(t *testing.T) *Dir {
	return &Dir{Path: t.TempDir(), MaxBytes: 1 << 30, free: func(string) (int64, error) { return 1 << 40, nil }}
}

// run returns a recording with an input at each of some ticks.
func run(ticks int, inputs ...int) *recording.Recording {
	rec := &recording.Recording{Lab: "lab", World: recording.World{Members: 3}, Seed: 1, Ticks: ticks}
	for _, tick := range inputs {
		rec.Inputs = append(rec.Inputs, recording.Input{Tick: tick, Data: []byte(`{"text":"ls"}`)})
	}
	return rec
}

// resume returns the log, and the state and events that it has restored. Both are empty without a checkpoint.
func resume(t *testing.T, c *Cache, rec *recording.Recording) (l *Log, inputs int, restored string) {
	t.Helper()
	var state, events bytes.Buffer
	l = c.NewLog(rec)
	inputs, _, err := l.Resume(rec, func(r io.Reader) error { _, err := io.Copy(&state, r); return err },
		func(line []byte) { fmt.Fprintf(&events, " %s", line) })
	must(t, err)
	return l, inputs, state.String() + events.String()
}

// save resumes a recording, and saves it at its end with one more event.
func save(t *testing.T, c *Cache, rec *recording.Recording) {
	t.Helper()
	l, inputs, _ := resume(t, c, rec)
	for _, input := range rec.Inputs[inputs:] {
		l.Input(input.Tick, input.Data)
	}
	l.Event(fmt.Appendf(nil, "e%d", rec.Ticks))
	l.Save(rec.Ticks, func(w io.Writer) error { _, err := fmt.Fprintf(w, "s%d", rec.Ticks); return err })
}

func expect(t *testing.T, c *Cache, rec *recording.Recording, want string) {
	t.Helper()
	if _, _, got := resume(t, c, rec); got != want {
		t.Errorf("restored %q, want %q", got, want)
	}
}

func ticksIn(d *Dir) (ticks []int) {
	for _, e := range d.list() {
		ticks = append(ticks, e.ticks)
	}
	slices.Sort(ticks)
	return ticks
}

func TestOnlyARecordingThatPassesACheckpointUsesIt(t *testing.T) {
	d := newDir(t)
	c := d.For("ana")
	save(t, c, run(100, 10))
	save(t, c, run(200, 10, 150))
	changed := func(change func(*recording.Recording)) *recording.Recording {
		rec := run(300, 10, 150)
		change(rec)
		return rec
	}
	for name, one := range map[string]struct {
		rec  *recording.Recording
		want string
	}{
		"the same":                     {run(200, 10, 150), "s200 e100 e200"},
		"an input at the same tick":    {run(300, 10, 150, 200), "s200 e100 e200"},
		"an input one tick earlier":    {run(300, 10, 150, 199), "s100 e100"},
		"one tick shorter":             {run(199, 10, 150), "s100 e100"},
		"without the second input":     {run(300, 10), "s100 e100"},
		"the first input a tick later": {run(300, 11, 150), ""},
		"other white space":            {changed(func(r *recording.Recording) { r.Inputs[0].Data = []byte(`{ "text": "ls" }`) }), "s200 e100 e200"},
		"another input":                {changed(func(r *recording.Recording) { r.Inputs[0].Data = []byte(`{"text":"rm"}`) }), ""},
		"another lab":                  {changed(func(r *recording.Recording) { r.Lab = "other" }), ""},
		"another seed":                 {changed(func(r *recording.Recording) { r.Seed++ }), ""},
		"another cluster":              {changed(func(r *recording.Recording) { r.World.Members++ }), ""},
	} {
		t.Run(name, func(t *testing.T) { expect(t, c, one.rec, one.want) })
	}
	expect(t, d.For("ben"), run(200, 10, 150), "")
	expect(t, d.For("../ana"), run(200, 10, 150), "")
}

func TestASaveReplacesOlderCheckpointsAndDeadEnds(t *testing.T) {
	d := newDir(t)
	for _, rec := range []*recording.Recording{run(100, 10), run(200, 10), run(300, 10), run(400, 10, 250)} {
		save(t, d.For("ana"), rec)
	}
	if got, want := ticksIn(d), []int{200, 400}; !slices.Equal(got, want) {
		t.Errorf("the checkpoints are at %v, want %v", got, want)
	}
}

func TestADamagedCheckpointIsRemovedAndAnEarlierOneUsed(t *testing.T) {
	d := newDir(t)
	c, warnings := d.For("ana"), 0
	d.Warn = func(error) { warnings++ }
	save(t, c, run(100))
	save(t, c, run(200))
	earlier, latest := filepath.Join(d.Path, d.list()[0].Name()), filepath.Join(d.Path, d.list()[1].Name())
	whole, err := os.ReadFile(latest)
	must(t, err)
	other, err := os.ReadFile(earlier)
	must(t, err)
	damaged := [][]byte{other, append(bytes.Clone(whole), 0)}
	for at := range whole {
		flipped := bytes.Clone(whole)
		flipped[at] ^= 1
		damaged = append(damaged, whole[:at], flipped)
	}
	for _, content := range damaged {
		must(t, os.WriteFile(latest, content, 0o600))
		expect(t, c, run(200), "s100 e100")
		if got := ticksIn(d); len(got) != 1 {
			t.Fatalf("the checkpoints are at %v after reading %x", got, content)
		}
	}
	if warnings != len(damaged) {
		t.Errorf("%d warnings for %d damaged files", warnings, len(damaged))
	}
}

func TestAProcessThatIsKilledWhileSavingLeavesNoCheckpoint(t *testing.T) {
	const variable = "CHECKPOINT_TEST_DIR"
	d := newDir(t)
	if path := os.Getenv(variable); path != "" {
		d.Path = path
		l, _, _ := resume(t, d.For("ana"), run(200))
		l.Save(200, func(w io.Writer) error {
			_, _ = io.CopyN(w, rand.Reader, 1<<20)
			fmt.Println("saving")
			time.Sleep(time.Minute)
			return nil
		})
		return
	}
	save(t, d.For("ana"), run(100))
	child := exec.Command(os.Args[0], "-test.run=^"+t.Name()+"$")
	child.Env = append(os.Environ(), variable+"="+d.Path, "TMPDIR="+t.TempDir())
	out, err := child.StdoutPipe()
	must(t, err)
	must(t, child.Start())
	_, err = bufio.NewReader(out).ReadString('\n')
	must(t, errors.Join(err, child.Process.Kill()))
	_ = child.Wait()

	left := d.list()[1]
	if info, err := left.Info(); err != nil || !left.temporary || info.Size() == 0 {
		t.Fatalf("the process left %s: %v", left.Name(), err)
	}
	d.Warn = func(err error) { t.Error(err) }
	expect(t, d.For("ana"), run(200), "s100 e100")
	if d.Trim(); len(d.list()) != 2 {
		t.Error("a file that another process may still be writing was removed")
	}
	must(t, os.Chtimes(filepath.Join(d.Path, left.Name()), time.Time{}, time.Now().Add(-2*abandonedAfter)))
	if d.Trim(); !slices.Equal(ticksIn(d), []int{100}) {
		t.Errorf("the files are at %v, want only 100", ticksIn(d))
	}
}

func TestLimitsEvictTheLeastRecentlyUsed(t *testing.T) {
	d := newDir(t)
	notes := filepath.Join(d.Path, "notes.checkpoint")
	must(t, os.WriteFile(notes, make([]byte, 1<<20), 0o600))
	ages := map[string]time.Duration{"ana": 3 * time.Hour, "ben": 2 * time.Hour, "cy": time.Hour, "dee": maxAge + time.Hour}
	for owner := range ages {
		save(t, d.For(owner), run(100))
	}
	var size int64
	for _, e := range d.list() {
		info, err := e.Info()
		must(t, errors.Join(err, os.Chtimes(filepath.Join(d.Path, e.Name()), time.Time{}, time.Now().Add(-ages[e.owner]))))
		size = info.Size()
	}
	owners := func(want string) {
		t.Helper()
		if d.Trim(); strings.Join(d.Owners(), " ") != want {
			t.Errorf("the owners are %v, want %s", d.Owners(), want)
		}
	}
	owners("ana ben cy")
	expect(t, d.For("ana"), run(100), "s100 e100")
	d.MaxBytes = 2 * size
	owners("ana cy")
	huge := filepath.Join(d.Path, d.For("huge").name(strings.Repeat("0", 64), 1))
	must(t, os.WriteFile(huge, make([]byte, d.MaxBytes+1), 0o600))
	owners("ana cy")

	var warning error
	d.Warn, d.free = func(err error) { warning = err }, func(string) (int64, error) { return minFreeBytes - 1, nil }
	save(t, d.For("eve"), run(100))
	if got := d.Owners(); !slices.Equal(got, []string{"ana"}) || !strings.Contains(fmt.Sprint(warning), "disk space") {
		t.Errorf("on a full disk, the owners are %v, and the warning is %v", got, warning)
	}
	d.Erase(func(string, time.Time) bool { return true })
	owners("")
	_, err := os.Stat(notes)
	must(t, err)
}
