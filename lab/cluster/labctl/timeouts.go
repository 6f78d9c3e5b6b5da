package labctl

import (
	"slices"
	"strings"
	"time"
)

var timeoutsVerb = &verb{
	name: "timeouts",
	args: "[MEMBER...] DURATION|align|spread|default",
	does: "set the election timeout of members",
	more: `Without a leader, a member waits between one and two timeouts and then starts an election.
If you do not name a member, the setting applies to all members.
align    use the shortest wait, 500ms to 1s; causes split votes on a slow network (lab latency 150ms)
spread   give each member a timeout 500ms longer than the previous member's
default  restore the timeout that the process started with
A member also refuses to vote for others until its own timeout expires.
A restart resets the timeout to the member's --election-timeout.`,
	examples: []string{"lab timeouts align", "lab timeouts m3 3s", "lab timeouts default"},
	run:      (*call).timeouts,
	offers: func(w World, n int) []string {
		return append(members(w, n), "align", "spread", "default")
	},
}

// Shortest and longest election timeouts: raft's lease, and etcd's own limit.
const (
	shortestTimeout = 500 * time.Millisecond
	longestTimeout  = 50 * time.Second
)

func (c *call) timeouts() error {
	if err := c.counted(1, -1); err != nil {
		return err
	}
	last := len(c.args) - 1
	timeoutOf, value, err := c.timeout(c.args[last])
	if err != nil {
		return err
	}
	who := c.args[:last]
	if last == 0 {
		who = []string{"all"}
	}
	names, err := c.all(who)
	if err != nil {
		return err
	}
	return c.setTimeouts(names, value, timeoutOf, last > 0)
}

// timeout reads the last word: what the i-th member gets, and how that is written.
func (c *call) timeout(word string) (of func(i int) time.Duration, value string, err error) {
	fixed := func(d time.Duration) func(int) time.Duration { return func(int) time.Duration { return d } }
	switch word {
	case "align":
		return fixed(shortestTimeout), word, nil
	case "default":
		return fixed(0), word, nil
	case "spread":
		return func(i int) time.Duration { return time.Second + time.Duration(i)*time.Second/2 }, word, nil
	}
	if slices.Contains(roles, word) || slices.Contains(memberNames(c.world), word) {
		return nil, "", usagef("specify a duration, align, spread or default")
	}
	d, err := duration(word)
	if err == nil && (d < shortestTimeout || d > longestTimeout) {
		err = usagef("the election timeout must be between %v and %v", shortestTimeout, longestTimeout)
	}
	return fixed(d), d.String(), err
}

// setTimeouts gives each member its timeout. Where no member was named, those
// that are down are passed over as long as one is not.
func (c *call) setTimeouts(names []string, value string, timeoutOf func(int) time.Duration, named bool) error {
	var changed []string
	var failed []error
	for i, name := range names {
		d, err := c.world.SetTimeout(name, timeoutOf(i))
		if err != nil {
			failed = append(failed, err)
			continue
		}
		changed = append(changed, name)
		c.printf("%s waits %v to %v for a leader\n", name, d, 2*d)
	}
	if len(changed) > 0 {
		written := strings.Join(changed, " ")
		if !named {
			written = ""
		}
		c.fault(changed, words(written, value)...)
		if !named {
			return nil
		}
	}
	return joined(failed)
}
