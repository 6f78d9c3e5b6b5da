package author

import (
	"regexp"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/machine/shellparse"
)

var (
	// navigation moves a terminal. A script gets to the same place from the prompts that followed.
	navigation = regexp.MustCompile(`^(exit( \d+)?|logout|clear|history|bash|cd( \S+)?|alias .*|lab (mark|why)|` +
		`ssh( -[lopi] \S+| -\S+)* \S+|sudo -[is]|sudo bash|(sudo )?su( -)?( root)?)$`)
	// reading changes nothing. What is missing here only makes a setup longer.
	reading = regexp.MustCompile(`^(ssh \S+ )?(sudo )?(watch( -n ?\S+)? )?(` +
		`ls|pwd|cat|less|more|head|tail|grep|jq|wc|df|du|ps|ss|man|help|echo|` +
		`lab (status|members|logs|help)|kubectl( -n \S+| -\S+)* (get|describe|logs)|crictl (ps|logs|pods)|` +
		`systemctl (status|cat|is-\S+)|journalctl( -u \S+| -[^-]\S*| \d+| --no-pager)*$|` +
		`iptables( -[nv]+)* -[nv]*[LS]|etcdctl( -\S+)* (get|watch|endpoint|member list|alarm list))( |$)`)
	// editsObject tells the author's updates from those of controllers, which events do not.
	editsObject = regexp.MustCompile(`\bkubectl( -n \S+| -\S+)* (cordon|drain|taint|scale|edit|patch|set|replace)\b`)
	savesFile   = regexp.MustCompile(`(?:snapshot save|>) *([\w~/.-]+\.[a-z]+)`)
	waits       = regexp.MustCompile(`^(sleep|lab (wait|until|alerts|metrics))\b`)
	loopControl = regexp.MustCompile(`^(break|continue|true|:|seq|test|\[)( |$)`)
	pause       = regexp.MustCompile(`^(sleep|lab wait) \d+[smh]?(\d+s)?$`)
	role        = regexp.MustCompile(`\b(leader|followers?)\b`)
	// generatedName matches the IDs of members, leases and containers, and the names of a Deployment's Pods.
	generatedName = regexp.MustCompile(`\b[0-9a-f]{12,}\b|\b[a-z][a-z0-9-]*-[a-z0-9]{8,10}-[a-z0-9]{5}\b`)
)

// parse returns nil after a syntax error.
func parse(text string) *syntax.File {
	file, err := shellparse.Parse(text)
	if err != nil {
		return nil
	}
	return file
}

func textOf(text string, node syntax.Node) string {
	return text[node.Pos().Offset():node.End().Offset()]
}

// simple returns the words of a command that is one call without redirections, and otherwise "".
func (c *command) simple() string {
	file := parse(c.text)
	if file == nil || len(file.Stmts) != 1 || len(file.Stmts[0].Redirs) > 0 || file.Stmts[0].Background {
		return ""
	}
	call, ok := file.Stmts[0].Cmd.(*syntax.CallExpr)
	if !ok || file.Stmts[0].Negated {
		return ""
	}
	return textOf(c.text, call)
}

func (c *command) navigates() bool {
	return c.text == "" || navigation.MatchString(strings.Join(strings.Fields(c.simple()), " "))
}

func (c *command) mistyped() bool {
	return parse(c.text) == nil ||
		c.simple() != "" && !c.breaks && (c.code == 127 || c.code != 0 && usageError.MatchString(c.output))
}

func (c *command) onlyReads() bool {
	return c.input == "q\n" && c.lost == "" && c.simple() != "" || c.changesNothing(false)
}

// onlyWaits is false for a loop that retries a change.
func (c *command) onlyWaits() bool { return c.changesNothing(true) }

// changesNothing reports whether a command only reads or, with mayWait, lets time pass.
func (c *command) changesNothing(mayWait bool) bool {
	reads := true
	syntax.Walk(parse(c.text), func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.CallExpr:
			var call string
			if len(node.Args) > 0 {
				call = c.text[node.Args[0].Pos().Offset():node.End().Offset()]
			}
			waiting := mayWait && (waits.MatchString(call) || loopControl.MatchString(call))
			reads = reads && (waiting || reading.MatchString(call))
		case *syntax.Redirect:
			reads = reads && (node.Op == syntax.DplOut || node.Word.Lit() == "/dev/null")
		case *syntax.WhileClause:
			reads = reads && mayWait
		case *syntax.DeclClause, *syntax.FuncDecl, *syntax.ArithmCmd, *syntax.LetClause:
			reads = false
		}
		return reads
	})
	return reads
}

// definition is a statement that later commands of the same shell may need.
type definition struct {
	text  string
	names []string // none if any command may need it, as with export
}

func (c *command) definitions() (all []definition) {
	var visit func(st *syntax.Stmt)
	visit = func(st *syntax.Stmt) {
		var names []string
		switch cmd := st.Cmd.(type) {
		case *syntax.BinaryCmd:
			if cmd.Op == syntax.AndStmt {
				visit(cmd.X)
				visit(cmd.Y)
			}
			return
		case *syntax.DeclClause:
		case *syntax.FuncDecl:
			names = []string{cmd.Name.Value}
		case *syntax.CallExpr:
			if len(cmd.Args) > 0 && !strings.Contains(" source . unset set ", " "+cmd.Args[0].Lit()+" ") {
				return
			}
			for _, assign := range cmd.Assigns {
				names = append(names, assign.Name.Value)
			}
		default:
			return
		}
		all = append(all, definition{textOf(c.text, st.Cmd), names})
	}
	for _, st := range parse(c.text).Stmts {
		visit(st)
	}
	return all
}

// withMembers returns the command with the faults that it injected in place of its `lab` calls that name a role.
func (c *command) withMembers() string {
	text, faults := c.text, c.faults
	syntax.Walk(parse(c.text), func(node syntax.Node) bool {
		call, ok := node.(*syntax.CallExpr)
		if ok && len(call.Args) > 1 && len(faults) > 0 && call.Args[0].Lit() == "lab" &&
			strings.HasPrefix(faults[0]+" ", call.Args[1].Lit()+" ") {
			if typed := textOf(c.text, call); role.MatchString(typed) {
				text = strings.Replace(text, typed, "lab "+faults[0], 1)
			}
			faults = faults[1:]
		}
		return true
	})
	return text
}
