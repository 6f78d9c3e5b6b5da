package explain

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"quorumlab/internal/readable"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// The roles of sentences.
const (
	roleSymptom = "symptom"
	roleLink    = "link"
	roleCause   = "cause"
	roleHealthy = "healthy"
	roleFact    = "fact"
)

// evidence is where the learner can see what a sentence says.
type evidence struct {
	member string
	what   string // "" is the diagram
	key    string
	at     int64 // 0 is now
}

// origin is when a condition began, and who made it. Either may be unknown, and is then zero.
type origin struct {
	at int64
	by maker
}

// maker is the author of a change.
type maker struct{ shell.Author }

// quoted returns the learner's line, or the part that matters if the line has several commands.
func (m maker) quoted() string {
	if m.Command != "" && strings.ContainsAny(m.Line, ";&\n") {
		return code(m.Command)
	}
	return code(m.Line)
}

// cause is a condition that somebody could undo.
type cause struct {
	kind string
	// clause describes the condition, and so identifies it. "{is}" or "{are}" stands for its verb, whose tense depends
	// on what is known of the time. "{,}" is a comma if the time follows. "{that}" refers to the error in lead.
	clause string
	// several is the clause for a list of subjects, if causes that one command made can share a sentence.
	several, subject string
	lead             string // a sentence that goes before it, if any
	tail             string // a sentence that goes after it while it holds, if any
	lesson           string
	origin
	evidence evidence
	delay    time.Duration // roughly what it adds to a round trip; 0 if it stops requests altogether
	ended    int64         // 0 while it holds
	delayed  bool          // it began some time after its command
	stalled  bool          // at the latest look, it stalled a connection of an API server
}

func (c cause) same(other cause) bool { return c.clause == other.clause }

func (c cause) isNotTheLabs() bool { return !c.by.Lab }

// about sets the clause from formats for one subject and for several.
func (c cause) about(subject, one, several string) cause {
	c.subject, c.clause, c.several = subject, fmt.Sprintf(one, subject), several
	return c
}

// sentence describes the cause. again is set if the sentence before it has quoted the same command.
func (c cause) sentence(again bool) string {
	is, are, when := "is", "are", ""
	switch {
	case c.ended != 0 && c.at != 0 && readable.Clock(c.at) == readable.Clock(c.ended):
		is, are, when = "was", "were", " briefly at "+readable.Clock(c.at)
	case c.ended != 0 && c.at != 0:
		is, are, when = "was", "were", " between "+readable.Clock(c.at)+" and "+readable.Clock(c.ended)
	case c.ended != 0:
		is, are, when = "was", "were", " until "+readable.Clock(c.ended)
	case c.at != 0:
		is, are, when = "has been", "have been", " since "+readable.Clock(c.at)
	}
	switch {
	case again:
		when += ", because of the same command"
	case c.by.Line != "" && c.by.Unit != "":
		when += ", because of the service " + code(c.by.Unit) + ", after you ran " + c.by.quoted()
	case c.by.Line != "" && (c.ended != 0 || c.delayed):
		when += ", after you ran " + c.by.quoted()
	case c.by.Line != "":
		when += ", when you ran " + c.by.quoted()
	case c.by.Lab:
		when += ", because the lab restarted it to verify your work"
	case c.by.Unit != "":
		when += ", because of the service " + code(c.by.Unit)
	}
	comma := ","
	if when == "" {
		comma = ""
	}
	that := "that"
	if c.ended != 0 { // it has no lead to refer to
		that = "an"
	}
	text := strings.NewReplacer("{is}", is, "{are}", are, "{,}", comma, "{that}", that).Replace(c.clause) + when + "."
	if c.tail != "" && c.ended == 0 {
		text += " " + c.tail
	}
	return text
}

// chain is an explanation under construction.
type chain struct {
	sentences []event.WhyEvent
	changes   []event.WhyEvent // see listChanges; they follow all other sentences
	causes    []cause          // those that it blames
	mentioned []cause          // those that it blames or notes
	told      []*telling
	narrow    bool // the cluster works, but the client has the endpoints of only some members
}

// telling is a sentence about causes that one command made.
type telling struct {
	cause
	subjects []string
	index    int // in chain.sentences
	again    bool
}

// say adds a sentence, unless the chain has it already.
func (c *chain) say(role, lesson string, where evidence, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if slices.ContainsFunc(c.sentences, func(e event.WhyEvent) bool { return e.Text == text }) {
		return
	}
	c.sentences = append(c.sentences, event.WhyEvent{
		Role: role, Text: text, Lesson: lesson, Member: where.member, Panel: where.what, Locator: where.key, At: where.at,
	})
}

// link adds a step between the symptom and a cause.
func (c *chain) link(lesson, member, format string, args ...any) {
	c.say(roleLink, lesson, evidence{member: member}, format, args...)
}

// blame adds the causes of the symptom.
func (c *chain) blame(causes ...cause) {
	for _, one := range causes {
		if c.mention(roleCause, one) {
			c.causes = append(c.causes, one)
		}
	}
}

// lacksAny reports whether some of the causes are not mentioned yet.
func (c *chain) lacksAny(causes []cause) bool {
	return slices.ContainsFunc(causes, func(one cause) bool { return !slices.ContainsFunc(c.mentioned, one.same) })
}

// note adds conditions that are not known to cause the symptom.
func (c *chain) note(conditions ...cause) {
	for _, one := range conditions {
		c.mention(roleFact, one)
	}
}

func (c *chain) mention(role string, one cause) (isNew bool) {
	if slices.ContainsFunc(c.mentioned, one.same) {
		return false
	}
	c.mentioned = append(c.mentioned, one)
	if c.merge(role, one) {
		return true
	}
	if !one.by.Lab {
		one.evidence.at = max(one.evidence.at, one.at) // a log line can follow the start of its cause
	}
	if one.lead != "" && one.ended == 0 {
		c.say(strings.Replace(role, roleCause, roleLink, 1), one.lesson, one.evidence, "%s", one.lead)
	}
	t := &telling{cause: one, subjects: []string{one.subject}, index: len(c.sentences)}
	t.again = one.by.Line != "" && len(c.told) > 0 && c.told[len(c.told)-1].by == one.by
	if c.say(role, one.lesson, one.evidence, "%s", one.sentence(t.again)); len(c.sentences) == t.index {
		return true
	}
	if c.told = append(c.told, t); role == roleCause {
		c.sentences[t.index].Kind, c.sentences[t.index].CausedBy = one.kind, one.by.Line
	}
	return true
}

// merge adds a cause to the sentence about others of its kind that the same command made. The times become those that
// hold for all of them.
func (c *chain) merge(role string, one cause) bool {
	t := find(c.told, func(t *telling) bool {
		overlaps := t.ended == 0 && one.ended == 0 || max(t.at, one.at) <= min(t.ended, one.ended)
		return t.several == one.several && t.by == one.by && overlaps && c.sentences[t.index].Role == role
	})
	if t == nil || one.several == "" || one.by.Line == "" {
		return false
	}
	t.subjects = append(t.subjects, one.subject)
	slices.Sort(t.subjects)
	t.delayed = t.delayed || readable.Clock(t.at) != readable.Clock(one.at)
	t.clause, t.at, t.ended = fmt.Sprintf(t.several, readable.List(t.subjects)), max(t.at, one.at), min(t.ended, one.ended)
	c.sentences[t.index].Text = t.sentence(t.again)
	return true
}

// signature is equal for chains with the same causes.
func (c *chain) signature() string {
	var clauses []string
	for _, one := range c.causes {
		clauses = append(clauses, fmt.Sprint(one.clause, one.at))
	}
	slices.Sort(clauses)
	return strings.Join(clauses, "\n")
}

// code quotes a command or an error on one line of limited length. It keeps both ends, which usually matter most.
func code(text string) string {
	const head, tail = 100, 60
	runes := []rune(strings.ReplaceAll(strings.TrimSpace(text), "`", "'"))
	if len(runes) > head+tail {
		runes = slices.Concat(runes[:head], []rune{'…'}, runes[len(runes)-tail:])
	}
	for i, r := range runes {
		if unicode.IsControl(r) {
			runes[i] = ' '
		}
	}
	return "`" + string(runes) + "`"
}

func duration(d time.Duration) string {
	switch d = d.Abs(); {
	case d >= 48*time.Hour:
		return readable.Count(int(d.Round(24*time.Hour)/(24*time.Hour)), "day")
	case d >= time.Minute:
		return d.Round(time.Second).String()
	case d >= time.Second:
		return fmt.Sprintf("%.3g s", d.Seconds())
	}
	return fmt.Sprintf("%d ms", d.Milliseconds())
}

func size(bytes int64) string {
	if bytes < 1<<10 {
		return readable.Count(int(bytes), "byte")
	}
	if bytes < 1<<20 {
		return fmt.Sprintf("%d KiB", bytes>>10)
	}
	return fmt.Sprintf("%.1f MiB", float64(bytes)/(1<<20))
}

// all returns the sentences of a chain, followed by its list of changes.
func (c *chain) all() []event.WhyEvent { return slices.Concat(c.sentences, c.changes) }
