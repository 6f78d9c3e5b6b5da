package realetcd

import (
	"regexp"
	"slices"
	"strings"
)

type rule struct {
	command, pattern *regexp.Regexp
	replacement      string
}

// replace makes a rule for the output of every command.
func replace(pattern, replacement string) rule { return replaceIn(``, pattern, replacement) }

// replaceIn makes a rule for the output of the commands that match.
func replaceIn(command, pattern, replacement string) rule {
	return rule{regexp.MustCompile(command), regexp.MustCompile("(?m)" + pattern), replacement}
}

func apply(rules []rule, command, output string) string {
	for _, r := range rules {
		if r.command.MatchString(command) {
			output = r.pattern.ReplaceAllString(output, r.replacement)
		}
	}
	return output
}

// chatter is what says nothing about etcd. These rules also apply to a lesson's expected output, which may contain "…".
var chatter = []rule{
	// The terminal and the shell: colors, jobs, CPU time and the width of columns.
	replace(`\x1b\[[\d;]*m|^(\[(\d+|…)\][-+ …]|(user|sys)\t).*\n|^\+[-+…]+\n`, ``),
	replace(`[ \t]+`, ` `),
	replace(`^ | $`, ``),
	// The lab's notices, and the parts of `lab status` and `lab until` that only describe the simulation.
	replace(`^(lab: .*|no (other )?faults|(link|disk of|firewall of) [m…].*: .*)\n|; seen: .*`, ``),
	// The figures of `lab load` measure the machine that made the record.
	replace(`^(\d+ writes) in .*writes/s$|^(latency): p50 .*`, `$1$2`),
	// The client logs one warning per attempt.
	replace(`^(\{"level":"warn".*\n)(\{"level":"warn".*\n)+`, `$1`),
	// Client and server race to report the client's deadline. Scenarios tell the two apart with longer deadlines.
	replace(`^Error: (etcdserver: request timed out|rpc error: .*(DeadlineExceeded|context deadline exceeded)).*`,
		`Error: context deadline exceeded`),
}

// withoutChatter also gives all tables the same borders. scenarios/commands-of-3.7 compares those.
func withoutChatter(output string) string { return apply(chatter, "", asciiTables(output)+"\n") }

// variable is what differs between two runs on real etcd, or depends on the Raft library or on bbolt's pages.
var variable = []rule{
	// On real etcd, the runner writes the messages of `lab`. Its exit status is still compared.
	replaceIn(`^lab [^|;&]*$`, `.*\n`, ``),
	replace(`^(m\d is (killed|stopped|started|paused|resumed|wiped)|after [\d.]+\w+: .*|the disk of m\d is .*)\n`, ``),
	// The runner's `lab load` uses etcd's client, which removes the gRPC code from an error.
	replace(`^(lab load: .*last error: )rpc error: code = \w+ desc = `, `$1`),
	// `lab measure`: which member responds first, and which one leads. Its times are durations.
	replaceIn(`lab measure`, `^(\S+ yes|leader:) m\d`, `$1 MEMBER`),
	// The logs of etcdctl and etcdutl. Their errors are on other lines.
	replace(`^(\{"level":|\S+Z (info|warn) ).*\n`, ``),

	replace(`\d{4}-\d\d-\d\dT[\d:.]+Z`, `TIME`),
	replace(`\b(\d+m)?[\d.]+(µs| ?ms|s)\b`, `DURATION`),
	replace(`\b[\d.]+ [kM]B\b`, `SIZE`),
	replaceIn(`fsync_duration`, `(^|[ (])(m\d: )?\d[\d.]*\b`, `${1}N`),
	replace(`\b([0-9a-f]{13,16}|\d{17,20})\b`, `ID`),
	replace(`\b(term:? |log: |index:? |raft_term":|Raft(Term|Index|AppliedIndex)" : )\d+`, `${1}N`),
	replaceIn(`lab status`, `^(m\d \S+ \S+) \d+ (\S+) \S+ \d+ \d+ (\d+)$`, `$1 N $2 N N N $3`),
	replaceIn(`snapshot status`, `^(\| )?[0-9a-f]+( \||,)`, `${1}HASH$2`),
	// How many writes fit a quota, and so the revision then, depends on the pages.
	replaceIn(`compaction .*\$`, `^(compacted revision) \d+`, `$1 N`),
	// Several members may raise the same alarm.
	replace(`(memberID:ID alarm:NOSPACE)(\s+memberID:ID alarm:NOSPACE)+`, `$1`),
	// How often a client reconnects before its deadline is random.
	replaceIn(`lab logs .*uniq -c`, `^\d+ `, `N `),

	// Any member can lead, so a status is compared without its endpoint.
	replace(`^\S+:2379( leader: )`, `ENDPOINT$1`),
	replaceIn(`endpoint status`, `\S+:2379(.*) \d+%(.*(?:true|false))(?:(?:,| \|) \d+){3}`, `ENDPOINT$1$2`),
}

var (
	// perMember matches lines whose order depends on IDs, or on which member responds first.
	perMember      = regexp.MustCompile(`ENDPOINT|:2379 is |:2380\b`)
	initialCluster = regexp.MustCompile(`(\w+=https?://[\w.:]+,?){2,}`)
)

// normalize returns the part of a command's output that is compared.
func normalize(command, output string) string {
	output = apply(variable, command, withoutChatter(output))
	output = initialCluster.ReplaceAllStringFunc(output, func(list string) string {
		return strings.Join(slices.Sorted(strings.SplitSeq(list, ",")), ",")
	})
	lines := slices.DeleteFunc(slices.Collect(strings.Lines(output)), func(line string) bool { return line == "\n" })
	for first, end := 0, 0; end <= len(lines); end++ {
		// Background jobs finish in any order.
		if end == len(lines) || command != "wait" && !perMember.MatchString(lines[end]) {
			slices.Sort(lines[first:end])
			first = end + 1
		}
	}
	return strings.Join(lines, "")
}
