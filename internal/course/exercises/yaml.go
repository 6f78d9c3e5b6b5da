package exercises

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/course/courseyaml"
	"quorumlab/internal/etcdversion"
	"quorumlab/internal/layout/sitespec"
	"quorumlab/lab/observe/condition"
	"quorumlab/lab/recording"
)

// yamlReader reads exercise.yaml field by field, so that every mistake has a
// line and says what was expected.
type yamlReader struct {
	*reader
	file  string
	lines []string
	errs  []courseyaml.Error
	hints []*yaml.Node // those of all steps

	brought    []*yaml.Node // one for each of Spec.Files
	holdsUntil []reference
	excused    []locatedException
}

func (r *reader) readYAML(text []byte) {
	y := &yamlReader{reader: r, file: r.exercise.File(), lines: strings.Split(string(text), "\n")}
	root, errs := courseyaml.Parse(text)
	y.errs = errs
	switch {
	case errs != nil:
	case root == nil:
		y.mistakeOnLine(1, "expected title, lesson, minutes, cluster and steps, but the file is empty")
	default:
		y.exercise(root)
	}
	for _, e := range courseyaml.WithCause(text, y.errs) {
		where := fmt.Sprintf("%s:%d", y.file, e.Line)
		if e.Column > 0 {
			where += fmt.Sprintf(":%d", e.Column)
		}
		r.mistake(where, "%s", e.Text)
	}
}

func (y *yamlReader) mistake(n *yaml.Node, format string, args ...any) {
	y.errs = append(y.errs, courseyaml.At(n, format, args...))
}

func (y *yamlReader) mistakeOnLine(line int, format string, args ...any) {
	y.mistake(&yaml.Node{Line: line}, format, args...)
}

// field says how a field is read, and what authors are told of it.
type field struct {
	name     string
	required bool
	about    string
	value
}

// value is how something is read, and its form for those who write it.
type value struct {
	form *form
	read func(*yaml.Node)
}

// fields reads a mapping: no unknown fields, and all required ones. It removes those that are null from n, so that the
// rules for several fields treat them as omitted too.
func (y *yamlReader) fields(n *yaml.Node, what string, fields []field) {
	if n.Kind != yaml.MappingNode {
		y.mistake(n, "%s: expected fields, such as %s:", what, fields[0].name)
		return
	}
	var names []string
	for _, f := range fields {
		names = append(names, f.name)
	}
	var given []*yaml.Node
	for pair := range slices.Chunk(n.Content, 2) {
		key, value := pair[0], pair[1]
		switch at := slices.Index(names, key.Value); {
		case at < 0:
			y.mistake(key, "%v", courseyaml.UnknownField(key, names))
		case !courseyaml.IsNull(value):
			fields[at].read(value)
		case fields[at].required:
			y.mistake(value, "%s is required, but YAML reads %s as no value", key.Value, value.Value)
		default:
			continue
		}
		given = append(given, key, value)
	}
	n.Content = given
	for _, f := range fields {
		if f.required && courseyaml.Field(n, f.name) == n {
			y.mistake(n, "%s: missing required field %s", what, f.name)
		}
	}
}

func (y *yamlReader) text(into *string) value {
	return value{textForm, func(n *yaml.Node) {
		text, err := courseyaml.Text(n)
		switch {
		case err != nil:
			y.mistake(n, "%v", err)
		case strings.TrimSpace(text) == "":
			y.mistake(n, "expected a string")
		default:
			*into = strings.TrimRight(text, "\n")
		}
	}}
}

// number reads a whole number from least to most; 0 is no upper bound.
func (y *yamlReader) number(into *int, least, most int) value {
	return value{numberForm(least, most), func(n *yaml.Node) {
		v, ok := courseyaml.Int(n)
		if !ok || v < least || most > 0 && v > most {
			y.mistake(n, "%v", courseyaml.Expected("an integer "+between(least, most), n))
			return
		}
		*into = v
	}}
}

// maxDuration is the length of the longest run.
const maxDuration = recording.MaxTicks * recording.TickMicros * time.Microsecond

// micros reads a time such as 5s, 1m30s or 200ms.
func (y *yamlReader) micros(into *int64) value {
	return value{timeForm, func(n *yaml.Node) {
		d, err := time.ParseDuration(n.Value)
		_, notNumber := strconv.ParseFloat(n.Value, 64)
		switch {
		case notNumber == nil && err != nil:
			y.mistake(n, "%q has no unit, so it could be seconds or milliseconds; write a duration such as 5s or 200ms", n.Value)
		case n.Kind != yaml.ScalarNode || err != nil || d <= 0:
			y.mistake(n, "expected a duration such as 5s or 200ms, not %q", n.Value)
		case d < time.Microsecond || d > maxDuration:
			y.mistake(n, "expected a duration from 1us to 2h, not %q", n.Value)
		default:
			*into = d.Microseconds()
		}
	}}
}

func (y *yamlReader) boolean(into *bool) value {
	return value{booleanForm, func(n *yaml.Node) {
		on, err := courseyaml.Bool(n)
		if err != nil {
			y.mistake(n, "%v", err)
		}
		*into = on
	}}
}

// texts reads one text or a list of them.
func (y *yamlReader) texts(into *[]string) value {
	return value{oneOrMore(textForm), func(n *yaml.Node) {
		items := []*yaml.Node{n}
		if n.Kind == yaml.SequenceNode {
			items = n.Content
		}
		for _, item := range items {
			var s string
			y.text(&s).read(item)
			if s != "" {
				*into = append(*into, s)
			}
		}
	}}
}

func (y *yamlReader) list(what string, item value) value {
	return value{listForm(item.form), func(n *yaml.Node) {
		if n.Kind != yaml.SequenceNode || len(n.Content) == 0 {
			y.mistake(n, "%s: expected a list, each item beginning with -", what)
			return
		}
		for _, one := range n.Content {
			item.read(one)
		}
	}}
}

func (y *yamlReader) exercise(n *yaml.Node) {
	y.fields(n, "an exercise", y.exerciseFields())
	y.checkKind(n)
	y.checkProgram(n)
	y.checkMembers()
	y.checkFiles()
	y.checkHints()
	y.checkHoldsUntil()
	y.checkExcused()
}

func (y *yamlReader) exerciseFields() []field {
	e := y.reader.exercise
	return []field{
		{"title", true, "The title of the exercise.", y.text(&e.Title)},
		{"lesson", true, "The ID of the related lesson, which is its directory name under content/.", at(&e.LessonLine, y.id(&e.Lesson))},
		{"section", false, "The anchor, without #, of the lesson heading that teaches this task. The exam report links to it.",
			at(&e.SectionLine, y.text(&e.Section))},
		{"minutes", true, "The estimated time to complete the exercise, in minutes.", y.number(&e.Minutes, 1, 0)},
		{"level", true, "The difficulty, from 1 (introductory) to 4 (incident).", y.level()},
		{"version", false, "The format of this file. It is 2, which is also the default.", y.version()},
		{"kind", false,
			"Omit for an interactive exercise. Use runbook if the learner writes a script that is tested with many " +
				"seeds, exam for a mock exam task without hints, incident for the cause of an on-call incident, or " +
				"program if the learner writes a real client.", y.kind()},
		{"incident", false, "Describes a cause. Required if kind is incident.", y.cause()},
		{"may_lose", false, "Allows a runbook, or the repair of an incident, to lose acknowledged writes.", y.boolean(&e.MayLose)},
		{"vary", false,
			"Variables and their possible values, substituted for {{name}}. Each combination is a variant of the " +
				"exercise, and each learner gets one variant.", y.vary()},
		{"cluster", false, "The initial cluster. Required unless kind is incident.", y.cluster()},
		{"files", false, "Files to copy to the machines before the start script.", y.list("files", y.broughtFile())},
		{"start", false, "Shell commands that run before the learner gets a prompt.", y.located("start", y.script(&e.Spec.Start))},
		{"fault", false,
			"A shell script that breaks the cluster after the start script. The default rules protect the data as it " +
				"was before the fault.",
			y.located("fault", y.script(&e.Spec.Fault))},
		{"scenario", false,
			"A shell script that injects faults while the learner's client runs. Required if kind is program.",
			y.script(&e.Spec.Scenario)},
		{"scenario_timeout", false,
			"How long the scenario may run before the client is graded. Defaults to 1m.", y.micros(&e.Spec.ScenarioMicros)},
		{"allow", false, "Exceptions to the default rules.", y.allow()},
		{"steps", true, "The steps that the learner must complete, in order.", y.list("steps", y.step())},
		{"any_order", false, "Allows the learner to complete the steps in any order.", y.boolean(&e.Spec.AnyOrder)},
		{"never", false, "Forbidden conditions. No step can pass while one of them is true.", y.list("never", y.never())},
		{"par", false,
			"Target figures for a good solution. They are shown next to the learner's figures and do not affect the " +
				"grade.", y.par()},
		{"explain", false, "Key takeaways in Markdown, shown after the exercise is solved.", at(&e.ExplainLine, y.text(&e.Explain))},
		{"summary", false, "One line of plain text for the catalog. Do not give away the solution.", y.text(&e.Summary)},
		{"hide_setup", false,
			"Starts the timeline at the first prompt. Use it if the task is to find out what the fault script did.",
			y.boolean(&e.Spec.HideSetup)},
	}
}

// at notes the line of a field's value beside reading it.
func at(line *int, v value) value {
	return value{v.form, func(n *yaml.Node) {
		*line = n.Line
		v.read(n)
	}}
}

// The levels of difficulty.
const firstStep, incident = 1, 4

func (y *yamlReader) level() value {
	return value{numberForm(firstStep, incident), func(n *yaml.Node) {
		level, ok := courseyaml.Int(n)
		if !ok || level < firstStep || level > incident {
			y.mistake(n, "level: expected %d (introductory) to %d (incident), not %q", firstStep, incident, n.Value)
			return
		}
		y.reader.exercise.Level = level
	}}
}

// kinds are what kind may say; an exercise without it is Hands.
var kinds = []string{Runbook, Exam, Incident, Program}

func (y *yamlReader) kind() value {
	return value{oneOf(kinds), func(n *yaml.Node) {
		if !slices.Contains(kinds, n.Value) {
			y.mistake(n, "kind: expected one of %s (or omit the field), not %q", strings.Join(kinds, ", "), n.Value)
			return
		}
		y.reader.exercise.Kind = n.Value
	}}
}

func (y *yamlReader) id(into *string) value {
	return value{idForm, func(n *yaml.Node) {
		if n.Kind != yaml.ScalarNode || !grader.ValidID(n.Value) {
			y.mistake(n, "expected lowercase words joined by hyphens, not %q", n.Value)
			return
		}
		*into = n.Value
	}}
}

func (y *yamlReader) cluster() value {
	w := &y.reader.exercise.World
	var snapshotCount int
	var siteSpecs, rttSpecs []string
	var etcd string
	fields := []field{
		{"members", false, "The initial number of etcd members. Required unless topology is set.", y.number(&w.Members, 1, recording.MaxMembers)},
		{"topology", false,
			"Machines with their own files and services: kubeadm (one control plane node), stacked (three, each with " +
				"etcd), external (two control plane nodes and three etcd machines) or bare (three machines with " +
				"nothing installed). It determines the number of members.", value{oneOf(recording.Topologies), y.text(&w.Topology).read}},
		{"workers", false, "The number of worker nodes in the topology. Defaults to 1, or 2 for stacked.", y.number(&w.Workers, 1, recording.MaxWorkers)},
		{"etcd", false, fmt.Sprintf("The version of etcd and its tools, in quotes: %s. Defaults to %s. A topology cannot have it.",
			etcdversion.ChoiceList(), etcdversion.Default.Series()), y.text(&etcd)},
		{"machines", false,
			"The total number of machines (m1, m2, …), including those for members that are added later.", y.number(&y.reader.machines, 1, recording.MaxMembers)},
		{"sites", false,
			"Failure domains, such as east=2 for the next two members, or cloud=m5,m6 for named machines.", y.texts(&siteSpecs)},
		{"rtt", false,
			"Round trips between sites, such as 80ms for all of them, or east,west=4ms for one pair. Defaults to 10ms.",
			y.texts(&rttSpecs)},
		{"token", false, "The value of --initial-cluster-token. Defaults to etcd-cluster.", y.text(&w.Token)},
		{"epoch", false, "The date and time at which the simulation starts, such as " + recording.DefaultEpoch + ".", y.text(&w.Epoch)},
		{"shell", false, "The host that the learner's shell runs on: workstation (the default), or a member such as m1.", y.text(&w.Shell)},
		{"latency", false, "The one-way network latency between members, up to 10s. Defaults to 5ms.", y.micros(&w.LatencyMicros)},
		{"fsync", false, "The fsync latency of every disk, up to 60s. Defaults to 1ms.", y.micros(&w.FsyncMicros)},
		{"snapshot_count", false, "The number of log entries between Raft snapshots. Defaults to 10000.", y.number(&snapshotCount, 1, 0)},
		{"data", false, "The initial etcd data. Use kubernetes for sample keys under /registry. Empty by default.", value{oneOf([]string{recording.Kubernetes}), y.text(&w.Data).read}},
		{"tls", false,
			"Enables TLS for clients and peers. Set it to true, or select the certificates that members start with.", y.tls()},
	}
	return value{fieldsForm(fields), func(n *yaml.Node) {
		y.fields(n, "cluster", fields)
		w.SnapshotCount = uint64(snapshotCount)
		switch {
		case w.Topology != "" && w.Members == 0:
			w.Members = w.Size()
		case w.Topology == "" && n.Kind == yaml.MappingNode && !slices.ContainsFunc(n.Content, func(one *yaml.Node) bool { return one.Value == "members" || one.Value == "topology" }):
			y.mistake(n, "a cluster must set members or topology")
		}
		if w.Topology != "" && w.Data != "" {
			y.mistake(n, "data: remove this field, because the API server of a topology writes its own")
		}
		if err := w.SetEtcd(etcd); err != nil {
			y.mistake(n, "etcd: %v", err)
		}
		checked := *w
		if err := checked.Check(); err != nil {
			y.mistake(n, "%v", err)
		} else if err := sitespec.Apply(w, siteSpecs, rttSpecs); err != nil {
			y.mistake(declaration(n, err), "%v", err)
		}
	}}
}

// declaration returns the node of the site or round trip that an error is about, or the cluster itself.
func declaration(cluster *yaml.Node, err error) *yaml.Node {
	invalid, ok := errors.AsType[*sitespec.Error](err)
	for _, field := range cluster.Content {
		for _, n := range append([]*yaml.Node{field}, field.Content...) {
			if ok && n.Value == invalid.Spec {
				return n
			}
		}
	}
	return cluster
}

// tls reads true, or which certificates members show at first.
func (y *yamlReader) tls() value {
	w := &y.reader.exercise.World
	var on bool
	var files recording.TLS
	yes := y.boolean(&on)
	fields := []field{
		{"server", false,
			"The certificate presented to clients: a file name under certs/ without .crt, such as server-expired. " +
				"Defaults to server.", y.text(&files.Server)},
		{"peer", false, "The certificate presented to peers, such as peer-expired. Defaults to peer.", y.text(&files.Peer)},
	}
	return value{anyOf(yes.form, fieldsForm(fields)), func(n *yaml.Node) {
		if n.Kind == yaml.ScalarNode {
			if yes.read(n); on {
				w.TLS = &files
			}
			return
		}
		w.TLS = &files
		y.fields(n, "tls", fields)
	}}
}

func (y *yamlReader) step() value {
	return value{fieldsForm(y.stepFields(&grader.Step{})), func(n *yaml.Node) {
		spec := &y.reader.exercise.Spec
		step := grader.Step{Points: 1}
		y.fields(n, "a step", y.stepFields(&step))
		y.completeStep(n, &step)
		if step.ID != "" && spec.StepIndex(step.ID) >= 0 {
			y.mistake(n, "duplicate step ID %s", step.ID)
		}
		spec.Steps = append(spec.Steps, step)
	}}
}

func (y *yamlReader) stepFields(step *grader.Step) []field {
	return []field{
		{"id", true, "The ID of the step. Wrong attempts use it to declare where they stop.", y.id(&step.ID)},
		{"title", true, "The text shown in the checklist. Word it as a short instruction.", y.text(&step.Title)},
		{"until", false, "A condition that must become true. Names and values in it must appear in task.md.", y.condition(&step.Until, true)},
		{"check", false, "A read-only shell script that must succeed. A step needs until, check, or both.",
			y.located("check", y.check(&step.Script))},
		{"final", false,
			"Whether the step must still hold at the end. Defaults to true, unless the step has while or holds_until, or " +
				"its condition only counts requests and faults.",
			y.boolean(&step.Final)},
		{"holds_until", false, "The ID of a later step, which passes only if this one still holds. Name the last step that needs it, not the one that undoes it.",
			y.laterStep(&step.HoldsUntil)},
		{"reboot", false,
			"The machines that the step asks the learner to reboot. If nothing else remains at a check, the lab reboots them.",
			y.texts(&step.Reboot)},
		{"lasting", false,
			"The services, as MACHINE/SERVICE, and machines whose restart the work must survive. Before the result, the lab " +
				"restarts those whose configuration has changed since they started.",
			y.texts(&step.Lasting)},
		{"while", false,
			"A condition that must be true at the same time as until. Client requests count from the moment it " +
				"became true, even if the step was not active yet.", y.condition(&step.While, true)},
		{"stays", false,
			"Reopens a passed step if its condition becomes false. Use it to stop learners from trying every " +
				"possible answer in turn.", y.boolean(&step.Stays)},
		{"hold", false,
			"How long the condition must stay true. By default, the step passes as soon as the condition is true.", y.micros(&step.HoldMicros)},
		{"within", false, "The time limit, counted from when the step becomes active. There is no limit by default.", y.micros(&step.WithinMicros)},
		{"points", false, "The points for the step. Defaults to 1.", y.number(&step.Points, 0, 0)},
		{"hint", false, "An alias for hints.", y.hint(&step.Hints)},
		{"hints", false, "Hints in Markdown, revealed one at a time on request.", y.hint(&step.Hints)},
		{"explain", false, "An explanation in Markdown, shown after the step passes.", y.text(&step.Explain)},
		{"credit", false,
			"Partial credit for a step that does not pass, awarded if a condition was true while the step was active.", y.list("credit", y.credit(&step.Credit))},
		{"fatal", false,
			"Ends the attempt if a condition becomes true while the step is active. Use it if the step can never be met again.",
			y.fatal(&step.Fatal)},
	}
}

func (y *yamlReader) fatal(into **grader.Never) value {
	var rule grader.Never
	fields := []field{
		{"when", true, "The condition. It counts the same requests as until.", y.condition(&rule.When, false)},
		{"say", true, "The message shown to the learner.", y.text(&rule.Say)},
	}
	return value{fieldsForm(fields), func(n *yaml.Node) {
		y.fields(n, "fatal", fields)
		*into = &rule
	}}
}

func (y *yamlReader) credit(into *[]grader.Credit) value {
	fields := func(c *grader.Credit) []field {
		return []field{
			{"when", true, "The condition.", y.condition(&c.When, true)},
			{"points", true, "The points to award. The total partial credit must be less than the points for the step.", y.number(&c.Points, 1, 0)},
		}
	}
	return value{fieldsForm(fields(&grader.Credit{})), func(n *yaml.Node) {
		var c grader.Credit
		y.fields(n, "credit", fields(&c))
		*into = append(*into, c)
	}}
}

// hint reads one hint or a list of them, and notes where, until the kind is
// known.
func (y *yamlReader) hint(into *[]string) value {
	texts := y.texts(into)
	return value{texts.form, func(n *yaml.Node) {
		texts.read(n)
		y.hints = append(y.hints, n)
	}}
}

func (y *yamlReader) checkHints() {
	if y.reader.exercise.Kind != Exam {
		return
	}
	for _, n := range y.hints {
		y.mistake(n, "a mock exam task must not have hints")
	}
}

func (y *yamlReader) never() value {
	fields := func(never *grader.Never) []field {
		return []field{
			{"when", true, "The condition.", y.condition(&never.When, false)},
			{"say", true, "The message shown to the learner.", y.text(&never.Say)},
			{"costs", false, "The points deducted each time the condition becomes true.", y.number(&never.Costs, 1, 0)},
			{"fatal", false, "Whether a violation ends the attempt.", y.boolean(&never.Fatal)},
		}
	}
	return value{fieldsForm(fields(&grader.Never{})), func(n *yaml.Node) {
		var never grader.Never
		y.fields(n, "never", fields(&never))
		y.reader.exercise.Spec.Never = append(y.reader.exercise.Spec.Never, never)
	}}
}

func (y *yamlReader) par() value {
	par := &y.reader.exercise.Spec.Par
	var unavailable int64
	fields := []field{
		{"commands", false, "The number of commands that the learner runs.", y.number(&par.Commands, 1, 0)},
		{"unavailable", false, "The total time without a leader that can reach a quorum.", y.micros(&unavailable)},
	}
	return value{fieldsForm(fields), func(n *yaml.Node) {
		y.fields(n, "par", fields)
		par.UnavailableMs = unavailable / 1000
	}}
}

// condition compiles a condition; the texts in it that name something have to
// stand in the task if the learner is to meet it.
func (y *yamlReader) condition(into *string, named bool) value {
	return value{conditionForm, func(n *yaml.Node) {
		if n.Kind != yaml.ScalarNode {
			y.mistake(n, "expected a condition, such as: leader and leader != first.leader")
			return
		}
		c, err := y.reader.conditions.compile(n.Value, y.position(n))
		if err != nil {
			y.conditionMistake(n, err)
			return
		}
		*into = c.Source()
		y.noteMembers(c)
		for _, text := range c.Texts() {
			if named {
				y.reader.texts = append(y.reader.texts, namedText{fmt.Sprintf("%s:%d:%d", y.file, n.Line, n.Column), text})
			}
		}
	}}
}

func (y *yamlReader) conditionMistake(n *yaml.Node, err error) {
	if invalid, ok := errors.AsType[*condition.Error](err); ok {
		n = &yaml.Node{Line: invalid.Line, Column: invalid.Col}
		err = errors.New(invalid.Text)
	}
	y.mistake(n, "%v", err)
}

// position is where a scalar's text begins in the file.
func (y *yamlReader) position(n *yaml.Node) condition.Position {
	at := condition.Position{File: y.file, Line: n.Line, Col: n.Column, Indent: n.Column - 1}
	switch n.Style {
	case yaml.DoubleQuotedStyle, yaml.SingleQuotedStyle:
		at.Col++
	case yaml.LiteralStyle, yaml.FoldedStyle:
		at.Line++
		at.Indent = y.indentOf(at.Line)
		at.Col = at.Indent + 1
	}
	return at
}

func (y *yamlReader) indentOf(line int) int {
	if line > len(y.lines) {
		return 0
	}
	text := y.lines[line-1]
	return len(text) - len(strings.TrimLeft(text, " "))
}

// noteMembers remembers the members that a condition names, until their
// number is known.
func (y *yamlReader) noteMembers(c *condition.Condition) {
	for _, name := range c.Members() {
		y.reader.named = append(y.reader.named, namedText{fmt.Sprintf("%s:%d:%d", y.file, c.At().Line, c.At().Col), name})
	}
}

func (y *yamlReader) checkMembers() {
	members := y.reader.exercise.World.Members
	machines := max(members, y.reader.machines)
	for _, m := range y.reader.named {
		if members > 0 && int(m.text[1]-'0') > machines {
			y.reader.mistake(m.where, "there is no %s in a cluster of %d members; set cluster.machines to allow more",
				m.text, members)
		}
	}
}
