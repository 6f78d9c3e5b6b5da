package realetcd

import (
	_ "embed"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/recording"
)

//go:embed operations.sh
var operationsPrelude string

//go:embed moreoperations.sh
var moreOperations string

// Operations returns a batch of generated scripts in which an operator acts, rightly and wrongly. They depend only on
// the batch's number. Every second one runs on the newest etcd.
func Operations(number int) (scripts []*Script) {
	hasAllTasks := number != 1 // the first batch was recorded with fewer
	prelude := operationsPrelude
	if hasAllTasks {
		prelude += moreOperations
	}
	for i := range BatchSize {
		o := &operator{random: rand.New(rand.NewPCG(uint64(number), uint64(i))), hasAllTasks: hasAllTasks}
		name := fmt.Sprintf("operations-%d/%02d", number, i)
		s := &Script{Name: name, World: recording.World{Members: defaultMembers}, Scenario: true}
		if i%2 == 1 {
			s.World.Etcd = etcdversion.Newest.Setting()
		}
		text := fmt.Sprintf("%s\n# %s\n%sreport\n", prelude, name, o.script())
		s.Blocks = []Block{{File: name, Line: 1, Text: text}}
		scripts = append(scripts, s)
	}
	return scripts
}

// operator writes one script. A task is a list of calls to the functions of operations.sh.
type operator struct {
	random      *rand.Rand
	hasAllTasks bool
	keys        int
}

func (o *operator) choose(choices ...string) string { return choices[o.random.IntN(len(choices))] }

func (o *operator) oneIn(n int) bool { return o.random.IntN(n) == 0 }

func (o *operator) member() string { return o.choose("$L", "$F", "$G") }

// trio returns the three founding members in a random order.
func (o *operator) trio() (first, second, third string) {
	members := []string{"$L", "$F", "$G"}
	order := o.random.Perm(len(members))
	return members[order[0]], members[order[1]], members[order[2]]
}

// key returns a name that no earlier write has used, so the final data shows which writes survived.
func (o *operator) key() string {
	o.keys++
	return string(rune('a' + o.keys))
}

func (o *operator) write(at string) string { return "put " + at + " " + o.key() }

// script interleaves two tasks, sometimes with a fault. It forgets some steps and swaps others, as people do.
func (o *operator) script() string {
	tasks := []func() []string{
		o.grow, o.grow, o.replace, o.readdress, o.loseDisk, o.rollBack, o.restore, o.restore, o.force,
		o.compact, o.fill, o.lease, o.authorize, o.restart,
	}
	if o.hasAllTasks {
		tasks = append(tasks, o.migrate, o.clone, o.expire)
	}
	var calls []string
	for _, i := range o.random.Perm(len(tasks))[:2] {
		calls = o.interleave(calls, o.botch(tasks[i]()))
	}
	if o.oneIn(2) {
		calls = o.interleave(calls, o.fault())
	}
	calls = append(withoutRandomHashes(calls), o.write(o.member()))
	var text strings.Builder
	for i, call := range calls {
		function, _, _ := strings.Cut(call, " ")
		fmt.Fprintf(&text, "%s%s%d %s\n", stepPrefix, function, i+1, call)
	}
	return text.String()
}

// withoutRandomHashes removes hashkv from a script with leases, because the hash covers their random IDs.
func withoutRandomHashes(calls []string) []string {
	if !slices.ContainsFunc(calls, usesLease.MatchString) {
		return calls
	}
	return slices.DeleteFunc(calls, func(call string) bool { return strings.HasPrefix(call, "hashkv ") })
}

var usesLease = regexp.MustCompile(`\b(grant|lock|expire|contend) `)

func (o *operator) botch(task []string) (calls []string) {
	for _, call := range task {
		if !o.oneIn(10) {
			calls = append(calls, call)
		}
	}
	if len(calls) > 1 && o.oneIn(4) {
		i := o.random.IntN(len(calls) - 1)
		calls[i], calls[i+1] = calls[i+1], calls[i]
	}
	return calls
}

// interleave merges two lists at random, and keeps the order within each.
func (o *operator) interleave(a, b []string) (merged []string) {
	for len(a)+len(b) > 0 {
		if o.random.IntN(len(a)+len(b)) < len(a) {
			merged = append(merged, a[0])
			a = a[1:]
		} else {
			merged = append(merged, b[0])
			b = b[1:]
		}
	}
	return merged
}
