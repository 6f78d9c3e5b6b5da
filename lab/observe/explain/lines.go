package explain

import (
	"path"
	"slices"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// This file follows all commands of a typed line, to know which one an explanation is about and when it last worked.

// maxSuccesses bounds the commands whose latest success is remembered.
const maxSuccesses = 2048

// command is a simple command that has ended.
type command struct {
	*shell.Exit
	use     *Use     // nil unless it is a client of etcd or the API server
	environ []string // its variables that a client may read
	worked  int64    // when the same request last succeeded; 0 if it never has
}

func (c *command) name() string { return path.Base(c.Args[0]) }

// isWorthAList reports whether a learner who asks about the present state may be asking about this command.
func (c *command) isWorthAList() bool {
	if c.Status != 0 || c.use == nil {
		return c.Status != 0 || localTools[c.name()]&ownMachine != 0
	}
	wrote := c.use.latest != nil && c.use.latest.write != nil || c.use.api != nil && c.use.api.method != "GET"
	return !wrote
}

// foundNothing reports whether it is a read of keys that succeeded, but returned none.
func (c *command) foundNothing() bool {
	if c.use == nil || c.use.latest == nil || c.Status != 0 || !slices.Contains(c.Args, "get") {
		return false
	}
	reply := &c.use.latest.reply
	return reply.OK && reply.Method == "Range" && reply.Keys == 0
}

// connectionOptions are those of etcdctl and kubectl that choose a server or credentials.
var connectionOptions = strings.Fields("--endpoints --cacert --cert --key --user --kubeconfig --context --server")

// signatures returns two texts. The first is equal for the same command, and the second for commands whose requests take
// the same way, whatever they ask for.
func (c *command) signatures() (exact, way string) {
	assignments, _, _ := strings.Cut(c.By.Command, c.Args[0]+" ")
	start := c.Host + "\x00" + assignments + "\x00" + c.name() + "\x00"
	exact = start + strings.Join(c.Args[1:], "\x00")
	if c.use == nil || c.name() == "curl" || c.name() == "kubeadm" {
		return exact, exact
	}
	way = "way\x00" + start
	for i, arg := range c.Args {
		name, _, _ := strings.Cut(arg, "=")
		if slices.Contains(connectionOptions, name) || i > 0 && slices.Contains(connectionOptions, c.Args[i-1]) {
			way += "\x00" + arg
		}
	}
	return exact, way
}

// typedLine has the commands of a line that an explanation can be about.
type typedLine struct {
	n      int
	ending *Use     // a client that has ended, but whose exit has not been reported yet
	client *command // the latest client
	other  *command // the latest other command, or the latest that failed
}

// subject returns the command that the line's result depends on, or nil. A filter that fails quietly, such as grep,
// only passes on the surprise of the client before it.
func (l *typedLine) subject() *command {
	otherFailed := l.other != nil && l.other.Status != 0 && (l.other.Stderr != "" || l.other.Status == 127)
	if l.client == nil || l.client.Status == 0 && otherFailed {
		return l.other
	}
	return l.client
}

// lineOf returns the notes on a command's line, or nil for a background job of an earlier line.
func (t *terminal) lineOf(by shell.Author) *typedLine {
	if by.N > t.line.n {
		t.previous = t.line
		t.line = typedLine{n: by.N}
	}
	if by.N < t.line.n {
		return nil
	}
	return &t.line
}

// lastCommand returns the command that a use of `lab why` asks about, or nil.
func (t *terminal) lastCommand(asker shell.Author) *command {
	if t.lineOf(asker) == nil || asker.N == 0 {
		return nil
	}
	if own := t.line.subject(); own != nil && (own.use != nil || own.Status != 0) {
		return own
	}
	if t.previous.n == asker.N-1 {
		return t.previous.subject()
	}
	return nil
}

// CommandExited implements shell.Config.Exited.
func (x *Explainer) CommandExited(exit *shell.Exit) {
	if !x.enter() {
		return
	}
	defer x.mu.Unlock()
	line := x.terminal(exit.By.Session).lineOf(exit.By)
	if line == nil {
		return
	}
	c := &command{Exit: exit}
	if line.ending != nil && line.ending.by == exit.By {
		c.use = line.ending
		line.ending = nil
	}
	if c.use != nil || c.Status != 0 {
		c.environ = slices.DeleteFunc(exit.Environ(), func(setting string) bool { return !isClientVariable(setting) })
	}
	x.noteResult(c)
	switch earlier := line.other; {
	case c.use != nil:
		line.client = c
		if c.use.explained != nil {
			x.listChanges(c.use.explained, c)
		}
	case earlier == nil || earlier.Status == 0:
		line.other = c
	case c.Status != 0 && !c.wraps(earlier):
		line.other = c
	}
}

// wraps reports whether the command, such as ssh or sudo, has run another one.
func (c *command) wraps(inner *command) bool {
	return c.By.Command == inner.By.Command || strings.Contains(strings.Join(c.Args[1:], " "), inner.Args[0])
}

// noteResult sets when a command last worked, and remembers it if it has worked now.
func (x *Explainer) noteResult(c *command) {
	exact, way := c.signatures()
	c.worked = x.successes[exact]
	if c.use != nil && c.use.failedOnTheWay() {
		c.worked = max(c.worked, x.successes[way])
	}
	if c.Status != 0 || c.use != nil && c.use.explained != nil {
		return
	}
	if len(x.successes) >= maxSuccesses {
		clear(x.successes)
	}
	if c.use != nil && c.use.talked {
		x.successes[way] = x.Micros()
	}
	if !c.foundNothing() {
		x.successes[exact] = x.Micros()
	}
}

// failedOnTheWay reports whether a request failed for a reason that does not depend on what it asked for.
func (u *Use) failedOnTheWay() bool {
	if len(u.suspects) > 0 {
		why := u.suspects[0].cause()
		return !u.suspects[0].reply.OK && !why.Rejected() && why != event.CauseNoSpace
	}
	return u.api != nil && u.api.err != nil && !isRefusal(u.api.err)
}

// explainWithoutRequest explains a command that no failed request explains. It returns nil if it knows no more than the
// command's own output says.
func (x *Explainer) explainWithoutRequest(cmd *command) *chain {
	c, terminal := &chain{}, evidence{what: "terminal"}
	switch {
	case cmd == nil:
		return nil
	case cmd.foundNothing():
		asked := &cmd.use.latest.request
		what := "the key " + code(asked.Key)
		if asked.End != "" {
			what = "any key in its range, which starts at " + code(asked.Key)
		}
		c.say(roleSymptom, "", terminal, "Your read succeeded, but did not find %s.", what)
		isClose := func(one *deed) bool { return one.closeness >= near }
		if !slices.ContainsFunc(x.deedsBehind(dependenciesOf(cmd, c)), isClose) {
			return nil
		}
		s := x.survey()
		c.note(slices.Concat(s.wrongData(), s.restoredData(), s.expiredLease())...)
		x.listChanges(c, cmd)
		return c
	case cmd.Status == 0 || cmd.Status == interrupted || cmd.Stderr == "":
		return nil
	case cmd.isUsageError():
		return x.explainUsage(cmd)
	}
	if x.listChanges(c, cmd); len(c.changes) == 0 {
		return nil
	}
	c.say(roleSymptom, "", terminal, "%s failed with %s.", code(cmd.name()), code(cmd.complaint()))
	wrong := x.survey().everythingWrong()
	c.note(slices.DeleteFunc(wrong, func(one cause) bool { return one.evidence.member != cmd.Host })...)
	x.listChanges(c, cmd)
	return c
}

// interrupted is the exit status after Ctrl-C.
const interrupted = 130
