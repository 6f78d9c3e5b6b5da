package author

import (
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/machine/shellparse"
)

// unit is a part of a script that is typed as a whole: a line, or the lines of a
// loop or a here-document.
type unit struct {
	text string
	kind kind
	call *call // nil unless it is one simple command
}

type kind int

const (
	plumbing kind = iota // variables, loops, files: what others need
	look                 // changes nothing, neither in the cluster nor in the shell
	deed                 // one command that changes something
)

// call is a simple command whose words are literal, such as
// ETCDCTL_ENDPOINTS=http://m1:2379 etcdctl put name Jane.
type call struct {
	assigns []string // NAME=VALUE
	words   []string
}

// unitsOf takes a script apart; nil if it is none.
func unitsOf(script string) []unit {
	file, err := shellparse.Parse(script)
	if err != nil {
		return nil
	}
	lines := strings.Split(script, "\n")
	var units []unit
	for i := 0; i < len(file.Stmts); {
		from := i
		line := file.Stmts[i].Pos().Line()
		for i++; i < len(file.Stmts) && file.Stmts[i].Pos().Line() <= file.Stmts[i-1].End().Line(); i++ {
		}
		next := uint(len(lines) + 1)
		if i < len(file.Stmts) {
			next = file.Stmts[i].Pos().Line()
		}
		text := strings.Join(withoutComments(lines[line-1:next-1]), "\n")
		units = append(units, newUnit(text, file.Stmts[from:i]))
	}
	return units
}

// withoutComments drops what stands between one command and the next.
func withoutComments(lines []string) []string {
	for len(lines) > 1 {
		last := strings.TrimSpace(lines[len(lines)-1])
		if last != "" && !strings.HasPrefix(last, "#") {
			break
		}
		lines = lines[:len(lines)-1]
	}
	return lines
}

func newUnit(text string, stmts []*syntax.Stmt) unit {
	u := unit{text: text}
	if len(stmts) == 1 && len(stmts[0].Redirs) == 0 && !stmts[0].Background && !stmts[0].Negated {
		u.call = literal(stmts[0].Cmd)
	}
	switch {
	case onlyLooks(stmts):
		u.kind = look
	case u.call != nil && u.call.changes():
		u.kind = deed
	}
	return u
}

// literal reads a command whose words say what they mean.
func literal(cmd syntax.Command) *call {
	c, ok := cmd.(*syntax.CallExpr)
	if !ok || len(c.Args) == 0 {
		return nil
	}
	var read call
	for _, a := range c.Assigns {
		value := ""
		if a.Value != nil {
			if value = a.Value.Lit(); value == "" {
				return nil
			}
		}
		read.assigns = append(read.assigns, a.Name.Value+"="+value)
	}
	for _, word := range c.Args {
		text := word.Lit()
		if text == "" {
			return nil
		}
		read.words = append(read.words, text)
	}
	return &read
}

func (c *call) String() string { return strings.Join(append(slices.Clone(c.assigns), c.words...), " ") }

// verbs are the words of a command that are no options: etcdctl endpoint status.
func (c *call) verbs() []string {
	return slices.DeleteFunc(slices.Clone(c.words), func(w string) bool { return strings.HasPrefix(w, "-") })
}

// says tells whether a command begins so.
func (c *call) says(verbs ...string) bool {
	words := c.verbs()
	return len(words) >= len(verbs) && slices.Equal(words[:len(verbs)], verbs)
}

// looking are commands that leave everything as it was.
var looking = [][]string{
	{"etcdctl", "get"}, {"etcdctl", "endpoint"}, {"etcdctl", "member", "list"}, {"etcdctl", "alarm", "list"}, {"etcdctl", "version"},
	{"etcdctl", "lease", "list"}, {"etcdctl", "lease", "timetolive"}, {"lab", "status"}, {"lab", "logs"}, {"lab", "wait"}, {"lab", "until"},
	{"cat"}, {"ls"}, {"echo"}, {"date"}, {"grep"}, {"awk"}, {"head"}, {"tail"}, {"wc"}, {"env"}, {"sleep"}, {"true"}, {"diff"}, {"sort"}, {"cut"}, {"tr"}, {"jq"},
}

// changing are commands each of which is a deed that a solution is made of.
var changing = [][]string{
	{"etcdctl", "put"}, {"etcdctl", "del"}, {"etcdctl", "compact"}, {"etcdctl", "compaction"}, {"etcdctl", "defrag"}, {"etcdctl", "alarm", "disarm"},
	{"etcdctl", "move-leader"}, {"etcdctl", "member", "add"}, {"etcdctl", "member", "remove"}, {"etcdctl", "member", "promote"},
	{"etcdctl", "snapshot", "save"}, {"etcdutl", "snapshot", "restore"},
	{"lab", "kill"}, {"lab", "stop"}, {"lab", "start"}, {"lab", "pause"}, {"lab", "resume"}, {"lab", "partition"}, {"lab", "cut"}, {"lab", "heal"},
	{"lab", "wipe"}, {"lab", "firewall"}, {"lab", "disk"},
}

func (c *call) isOne(of [][]string) bool {
	return slices.ContainsFunc(of, func(verbs []string) bool { return c.says(verbs...) })
}

func (c *call) changes() bool { return c.isOne(changing) }

// onlyLooks tells whether nothing is left of some statements when they have ended.
func onlyLooks(stmts []*syntax.Stmt) bool {
	only := true
	for _, s := range stmts {
		syntax.Walk(s, func(n syntax.Node) bool {
			switch n := n.(type) {
			case *syntax.Stmt:
				only = only && !n.Background
			case *syntax.Redirect:
				only = only && n.Word != nil && n.Word.Lit() == "/dev/null"
			case *syntax.CallExpr:
				only = only && len(n.Args) > 0 && asks(n)
			case *syntax.Assign:
				only = only && !strings.HasPrefix(n.Name.Value, "PATH")
			case *syntax.DeclClause, *syntax.FuncDecl:
				only = false
			}
			return only
		})
	}
	return only
}

// asks looks at the words of a command that are literal: `etcdctl get "$KEY"` asks.
func asks(c *syntax.CallExpr) bool {
	var known call
	for _, word := range c.Args {
		text := word.Lit()
		if text == "" {
			text = "?"
		}
		known.words = append(known.words, text)
	}
	return known.isOne(looking)
}

// probeJoin makes a script of its parts.
func probeJoin(units []unit) string {
	var b strings.Builder
	for _, u := range units {
		b.WriteString(u.text + "\n")
	}
	return b.String()
}
