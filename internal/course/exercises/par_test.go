package exercises

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"mvdan.cc/sh/v3/syntax"
)

var (
	editorKeys   = regexp.MustCompile(`(?ms)^(vi [^\n]*\n).*?^[^\n]*wq\n`)
	waitCommand  = regexp.MustCompile(`^(sleep|lab wait|lab until) `)
	leaderLookup = regexp.MustCompile(`\b(lab|etcdctl endpoint) status\b`)
	roleShortcut = regexp.MustCompile(`^lab (\S+ )+(leader|followers?)\b`)
	innerLookup  = regexp.MustCompile(`\$\((etcdctl|etcdutl|lab|crictl|kubectl) `)
)

// commandsByHand counts the commands that a learner types to do what a script does. See "Par" in README.md.
func commandsByHand(t *testing.T, script string) int {
	t.Helper()
	script = editorKeys.ReplaceAllString(script, "$1")
	file, err := syntax.NewParser().Parse(strings.NewReader(script), "")
	if err != nil {
		t.Fatal(err)
	}
	var lines []string // the statements of one line are one command
	end := uint(0)
	for _, stmt := range file.Stmts {
		if stmt.Pos().Line() > end {
			lines = append(lines, "")
		}
		lines[len(lines)-1] += script[stmt.Pos().Offset():stmt.End().Offset()] + "\n"
		end = stmt.End().Line()
	}
	lines = slices.DeleteFunc(lines, waitCommand.MatchString)
	count, previous := len(lines), ""
	for _, line := range lines {
		name, _, _ := strings.Cut(line, "=$(")
		isLookup := syntax.ValidName(name)
		if roleShortcut.MatchString(line) && !leaderLookup.MatchString(previous) ||
			innerLookup.MatchString(line) && !isLookup {
			count++
		}
		previous = line
	}
	return count
}

func TestCommandsByHand(t *testing.T) {
	for script, want := range map[string]int{
		"lab kill m1\nlab until leader\nsleep 5\nlab wait 1s\n": 1,
		"lab kill leader\n":                                            2,
		"lab disk follower slow 1s\n":                                  2,
		"etcdctl endpoint status\nlab kill leader\n":                   2,
		"lab status\nlab kill leader\nlab kill leader\n":               4,
		"etcdctl member remove $(etcdctl member list | head -c 16)\n":  2,
		"ID=$(etcdctl member list)\netcdctl member remove $ID\n":       2,
		"# a comment\ncp a b; cp c d\nfor m in 1 2; do\n  ls\ndone\n":  2,
		"cat > f <<END\na\nb\nEND\nvi f\n:%s/(/b/\n:wq\nvi g\n:wq\nls": 4,
	} {
		if got := commandsByHand(t, script); got != want {
			t.Errorf("%q: got %d commands, want %d", script, got, want)
		}
	}
}

func TestParLeavesRoomForLookups(t *testing.T) {
	all, err := All()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range all {
		if par := e.Spec.Par.Commands; par > 0 && e.Kind == Hands {
			if need := commandsByHand(t, e.Solution); par < need {
				t.Errorf("%s: par is %d commands, but the solution takes %d by hand", e.ID, par, need)
			}
		}
	}
}
