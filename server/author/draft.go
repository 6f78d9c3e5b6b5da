package author

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/grader"
	"quorumlab/internal/readable"
	"quorumlab/lab/recording"
)

const (
	// settleTicks are added to a run, because an author may save it while the cluster is still recovering.
	settleTicks = 60 * second / recording.TickMicros
	// setupSeconds is below the two minutes within which a cluster must be ready, because other seeds take longer.
	setupSeconds = 110
	// maxWaitSeconds covers the eviction of Pods, and is below the time that a line of a script may take.
	maxWaitSeconds = 400
)

// Draft is an exercise that was made from a run.
type Draft struct {
	Dir, Title, Lesson string
	// Notes tell the author where the exercise differs from the run.
	Notes []string

	world                  recording.World
	history                *history
	start, fault, solution []action
	states                 proposer
	goals                  []goal
	allow                  grader.Allow
}

// Extended returns the recording to replay into a [Run], or says why it cannot become an exercise.
func Extended(rec recording.Recording) (*recording.Recording, error) {
	if rec.Exercise != nil {
		return nil, fmt.Errorf("this is a run of the exercise %q; record the outage in the sandbox", rec.Exercise.ID)
	}
	if w := rec.World; len(w.Machines)+len(w.Layout) > 0 ||
		cmp.Or(w.HeartbeatMillis, 100) != 100 || cmp.Or(w.ElectionMillis, 1000) != 1000 {
		return nil, errors.New("an exercise cannot start with this cluster's addresses or timeouts; " +
			"record the outage in the sandbox, where `lab timeouts` changes the timeouts")
	}
	for _, input := range rec.Inputs {
		var in struct{ Type string }
		if json.Unmarshal(input.Data, &in) == nil && (in.Type == "import" || in.Type == "expose") {
			return nil, errors.New("an exercise cannot repeat a run with your own snapshot or with real clients; " +
				"record the outage in the sandbox")
		}
	}
	rec.Ticks = min(rec.Ticks+settleTicks, recording.MaxTicks)
	return &rec, nil
}

// Draft splits the run at its last mark. [Verifier.Verify] adds the goals.
func (r *Run) Draft(world recording.World) (*Draft, error) {
	h, err := r.history()
	if err != nil {
		return nil, err
	}
	d := &Draft{world: world, history: h}
	setup := d.actions(h.setup, h.markMicros)
	d.solution = d.actions(h.repair, forever)
	if !slices.ContainsFunc(d.solution, func(a action) bool { return !a.onlyReads() }) {
		return nil, errors.New("the run has no repair after its last `lab mark`; repair the cluster, and save the run again")
	}
	setup = d.fit(setup)
	// The default rules protect what existed before the first destructive command that follows the data.
	end := r.stateAt(forever)
	prepared, unprotected := r.lastPreparation(h.markMicros, end)
	first, baselineMicros := len(setup), h.markMicros
	at := slices.IndexFunc(setup, func(a action) bool {
		return (a.breaks || editsObject.MatchString(a.text)) && a.ended >= prepared
	})
	if at >= 0 {
		first, baselineMicros = at, setup[at].began
	}
	if unprotected > 0 || baselineMicros < prepared {
		d.note("`fault` writes keys, which the default rules do not protect. Move those writes to `start` if they matter.")
	}
	d.start, d.fault = setup[:first], setup[first:]
	if first > 0 { // followers must learn that the last write is committed
		d.start[first-1].wait = max(d.start[first-1].wait, 1)
	}
	end = r.stateSince(baselineMicros, forever)
	d.states = proposer{baseline: r.stateAt(baselineMicros), mark: r.stateAt(h.markMicros), end: end}
	for _, a := range d.solution {
		d.states.repair += a.text + "\n"
	}
	d.noteSetup(setup)
	if strings.Contains(d.states.repair, "--user") {
		d.note("The repair authenticates to etcd. Give learners the user and password in task.md.")
	}
	return d, nil
}

// noteSetup notes the commands that failed, and the files that they leave for the repair.
func (d *Draft) noteSetup(setup []action) {
	for _, a := range setup {
		if a.code != 0 && !a.stopped {
			d.note("%s failed in your run, so the setup ignores its exit status.", a.command)
		}
		for _, m := range savesFile.FindAllStringSubmatch(a.text, -1) {
			if a.code == 0 && strings.Contains(d.states.repair, m[1]) {
				d.note("The repair uses `%s`, which the setup writes. If learners need to know, say so in task.md.", m[1])
			}
		}
	}
}

// actions returns the commands that a script needs, up to the mark or forever. A solution keeps the diagnosis.
func (d *Draft) actions(commands []*command, endMicros int64) (kept []action) {
	for i, c := range commands {
		if c.lost != "" {
			d.note("%s lacks %s.", c, c.lost)
		}
		switch {
		case c.navigates() || c.editing != nil:
		case c.mistyped():
			d.note("%s is left out, because it was mistyped.", c)
		case c.onlyReads() && (endMicros != forever || c.stopped):
		default:
			if i+1 < len(commands) && c.ended > commands[i+1].began {
				d.note("%s overlapped with the next command, which now waits for it.", c)
			}
			kept = append(kept, action{command: c})
		}
	}
	for i, a := range slices.Backward(kept) {
		kept[i].wait, endMicros = min(d.history.wait(a.ended, endMicros), maxWaitSeconds), a.began
	}
	return kept
}

// fit shortens the longest waits until the setup ends in time.
func (d *Draft) fit(typed []action) (setup []action) {
	for _, a := range typed {
		if len(setup) > 0 && pause.MatchString(a.simple()) {
			setup[len(setup)-1].wait += a.seconds() + a.wait
		} else {
			setup = append(setup, a)
		}
	}
	excess := int(d.history.readyMicros/second) - setupSeconds
	for _, a := range setup {
		excess += a.seconds() + a.wait
	}
	if excess > 0 && len(setup) > 0 {
		d.note("A setup may take at most two minutes, so its pauses are shorter than in the run.")
	}
	for ; excess > 0 && len(setup) > 0; excess-- {
		longest := slices.Index(setup, slices.MaxFunc(setup, func(a, b action) int { return a.wait - b.wait }))
		setup[longest].wait = max(setup[longest].wait-1, 0)
	}
	return setup
}

func (d *Draft) noteUnchecked() {
	if keys := d.states.unchecked; len(keys) > 0 {
		d.note("The goals do not fully check %d of the changed keys, such as `%s`. They list up to %d keys, with short, "+
			"fixed names and values. For the others, write a check.", len(keys), readable.Text(keys[0]), maxListedKeys)
	}
}

func (d *Draft) note(format string, args ...any) {
	d.Notes = append(d.Notes, fmt.Sprintf(format, args...))
}

// String returns the first line of the command, for a message.
func (c *command) String() string {
	line, _, _ := strings.Cut(c.text, "\n")
	return "`" + readable.Text(line) + "`"
}

// Goals returns the requirements of the task.
func (d *Draft) Goals() (sentences []string) {
	for _, g := range d.goals {
		for _, c := range g.clauses {
			sentences = append(sentences, c.task)
		}
	}
	return sentences
}
