package explain

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode"

	"quorumlab/internal/readable"
	"quorumlab/lab/etcd/tool"
)

// This file explains a command that ended before it sent a request, by pointing to the argument that its error names.

// maxArguments bounds the arguments that an explanation repeats.
const maxArguments = 12

// complaint returns the line of a command's standard error that states the error. Tools print warnings before it, and
// their usage after it.
func (c *command) complaint() string {
	lines := strings.Split(strings.TrimSpace(c.Stderr), "\n")
	for _, line := range lines {
		if strings.HasPrefix(strings.ToLower(line), "error") {
			return line
		}
	}
	if i := slices.IndexFunc(lines, func(line string) bool { return !strings.HasPrefix(line, "{") }); i >= 0 {
		return lines[i]
	}
	var logged struct {
		Msg string `json:"msg"`
	}
	if last := lines[len(lines)-1]; json.Unmarshal([]byte(last), &logged) != nil {
		return last
	}
	return logged.Msg
}

// sentNothing reports whether it is known that a client has ended without a request. The lab does not follow all of
// those of kubeadm and curl.
func (c *command) sentNothing() bool {
	return c.use != nil && !c.use.talked && !c.use.dialed.Load() && c.name() != "kubeadm" && c.name() != "curl"
}

// isUsageError reports whether a client sent no request, or another program complained about an option.
func (c *command) isUsageError() bool {
	rejectedArguments := c.name() == "lab" && c.Status == 2 || c.name() == "etcdctl" && c.Status == tool.ExitBadArgs
	if c.name() == "kubectl" && c.use != nil && c.use.api != nil && c.use.api.err == nil { // it only asked for the types
		rejectedArguments = strings.Contains(c.complaint(), "resource type")
	}
	return c.sentNothing() || rejectedArguments || c.name() == "etcdutl" || c.namedOption() != ""
}

func (c *command) namedOption() string {
	if named := c.namedArgument(); strings.HasPrefix(named, "-") {
		return named
	}
	return ""
}

// namedArgument returns the argument that the error names, or "". It prefers an option, then one that is in quotes, and
// then a path or an address. Any other word can be in the error by chance.
func (c *command) namedArgument() string {
	complaint := c.complaint()
	tests := []func(name, value string) bool{
		func(name, _ string) bool { return len(name) > 1 && name[0] == '-' && hasWord(complaint, name) },
		func(_, value string) bool {
			return strings.Contains(complaint, `"`+value+`"`) || strings.Contains(complaint, "'"+value+"'")
		},
		func(_, value string) bool {
			return strings.ContainsAny(value, "/.:") && (hasWord(complaint, value) || hasWord(complaint, c.pathOf(value)))
		},
	}
	for _, names := range tests {
		for _, arg := range c.Args[1:] {
			name, value, isSetting := strings.Cut(arg, "=")
			if !isSetting || !strings.HasPrefix(arg, "-") {
				name, value = arg, arg
			}
			if value != "" && names(name, value) {
				return arg
			}
		}
	}
	return ""
}

// rejectedMemberID reports whether etcdctl could not parse the argument that identifies a member.
func (c *command) rejectedMemberID() bool {
	takesMember := slices.Contains(c.Args, "move-leader") || slices.Contains(c.Args, "member")
	return c.name() == "etcdctl" && takesMember && strings.Contains(c.complaint(), "strconv.ParseUint")
}

// hasWord reports whether a text has a word that is not part of a longer name or path.
func hasWord(text, word string) bool {
	continues := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-_/", r) }
	parts := strings.Split(text, word)
	for i := 1; i < len(parts) && word != ""; i++ {
		before, after := parts[i-1], parts[i]
		if strings.TrimRightFunc(before, continues) == before && strings.TrimLeftFunc(after, continues) == after {
			return true
		}
	}
	return false
}

func (x *Explainer) explainUsage(cmd *command) *chain {
	c, terminal := &chain{}, evidence{what: "terminal"}
	if cmd.sentNothing() {
		c.say(roleSymptom, "", terminal, "%s sent no request. It failed with %s.", code(cmd.name()), code(cmd.complaint()))
	} else {
		c.say(roleSymptom, "", terminal, "%s failed with %s.", code(cmd.name()), code(cmd.complaint()))
	}
	named := cmd.namedArgument()
	if named != "" {
		c.say(roleFact, "", terminal, "That error names the argument %s.", code(named))
	}
	if cmd.rejectedMemberID() {
		c.say(roleFact, "", terminal, "It must be a member's hexadecimal ID, without `0x`. "+
			"`etcdctl member list` prints the IDs in its first column.")
	}
	for _, setting := range cmd.environ {
		name, value, _ := strings.Cut(setting, "=")
		if hasWord(cmd.Stderr, name) || len(value) > 1 && hasWord(cmd.complaint(), value) {
			named = name
			c.say(roleFact, "", terminal, "The variable %s is %s.", code(name), code(value))
		}
	}
	aboutCount := len(cmd.Empty) > 0 || slices.ContainsFunc([]string{"arg", "require", "must", "needs"},
		func(word string) bool { return strings.Contains(cmd.complaint(), word) })
	if args := cmd.Args[1:]; named == "" && aboutCount && len(args) > 0 && len(args) <= maxArguments {
		quoted := make([]string, len(args))
		for i, arg := range args {
			quoted[i] = shown(arg)
		}
		c.say(roleFact, "", terminal, "After %s, the shell passed %s: %s.",
			code(cmd.name()), readable.Count(len(args), "word"), readable.List(quoted))
	}
	isTypo := strings.Contains(cmd.complaint(), "unknown ")
	if !isTypo || strings.Contains(cmd.By.Command, "$") { // a typo depends on nothing
		x.listChanges(c, cmd)
	}
	return c
}
