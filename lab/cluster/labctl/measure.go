package labctl

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/spf13/pflag"

	"quorumlab/lab/event"
)

var measureVerb = &verb{
	name: "measure",
	args: "[--leader MEMBER] [--timeout DURATION]",
	does: "measure whether, how soon and how fast each site can write",
	more: `A client in each site writes the key measure through that site's members. A write that is forwarded to a dead leader is lost,
so the client keeps sending new ones. WAIT is the time until one is acknowledged. LATENCY is that of the writes that follow it.
Once one site has written, the others have 30% of the timeout left at most. The exit status is 1 if no site can write, or if --leader fails.`,
	examples: []string{"lab measure", "lab measure --leader m1", "lab site east off; lab measure"},
	flags: func(f *pflag.FlagSet) {
		f.String("leader", "", "first transfer leadership to this member")
		f.String("timeout", "10s", "maximum time to wait for a write")
	},
	run: (*call).measure,
}

// measured is a World with a client on each member's machine.
type measured interface {
	WriterAt(member string) (put putter, done func())
	MoveLeader(ctx context.Context, from, to string) error
}

// probe is the client of one site.
type probe struct {
	event.MeasureEvent          // the result
	members            []string // those that are running
	puts               []putter // one for each of them
	first              int64    // microseconds that the first acknowledged write took
}

func (c *call) measure() error {
	if err := c.counted(0, 0); err != nil {
		return err
	}
	world, ok := c.world.(measured)
	if !ok {
		return errors.New("this cluster does not support measurements")
	}
	text, _ := c.flags.GetString("timeout")
	timeout, err := duration(text)
	if err != nil {
		return err
	}
	if timeout < 10*time.Millisecond {
		return usagef("--timeout must be a duration from 10ms to 24h, not %q", text)
	}
	var unplaced error // the measurement still names the actual leader
	if c.flags.Changed("leader") {
		word, _ := c.flags.GetString("leader")
		to, err := c.one(word)
		if err != nil {
			return err
		}
		unplaced = c.placeLeader(world, to, timeout)
	}
	probes := c.probes()
	for _, p := range probes {
		for _, name := range p.members {
			put, done := world.WriterAt(name)
			defer done()
			p.puts = append(p.puts, put)
		}
	}
	c.awaitWrites(probes, timeout)
	rest := c.settle(probes, timeout)
	for _, p := range probes {
		if p.Member != "" {
			c.timeWrites(p, rest, timeout)
		}
	}
	if c.Ctx.Err() != nil {
		return errInterrupted
	}
	return joined(slices.DeleteFunc([]error{unplaced, c.reportProbes(probes)}, func(err error) bool { return err == nil }))
}

func (c *call) placeLeader(world measured, to string, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(c.Ctx, timeout)
	defer cancel()
	_, err := c.world.Until(ctx, "leader")
	if from := leaderOf(c.world.Members()); err == nil && from != to {
		err = world.MoveLeader(ctx, from, to)
	}
	if err != nil {
		return fmt.Errorf("could not make %s the leader", to)
	}
	return nil
}

// probes returns one probe for each site that has a member, and a last one for the members that are in no site.
func (c *call) probes() (probes []*probe) {
	sites, members := sitesOf(c.world), c.world.Members()
	for _, site := range append(slices.Clone(sites.Names()), "") {
		p, used := &probe{MeasureEvent: event.MeasureEvent{Site: site, State: "down"}}, false
		for _, m := range members {
			if sites.Of(m.Name) != site {
				continue
			}
			if used = true; m.State != "down" {
				p.members, p.State = append(p.members, m.Name), ""
			}
		}
		if used {
			probes = append(probes, p)
		}
	}
	return probes
}

// probeInterval returns the time until the next write, which bounds the error of a wait. A timeout is about ten election
// timeouts, so writes are sparse until an election can have ended, and then keep that error within 5%.
func probeInterval(waited, timeout time.Duration) time.Duration {
	if waited < timeout*8/100 {
		return timeout / 50
	}
	return max(timeout/200, waited/20)
}

// awaitWrites sends overlapping writes until each site has one acknowledged, and sets WaitMicros, Member and first.
func (c *call) awaitWrites(probes []*probe, timeout time.Duration) {
	type ack struct {
		probe  *probe
		member string
		sent   time.Time
	}
	ctx, cancel := context.WithTimeout(c.Ctx, timeout)
	defer cancel()
	waiting := slices.DeleteFunc(slices.Clone(probes), func(p *probe) bool { return p.puts == nil })
	begin, acks, next := c.Now(), make(chan ack), time.After(0)
	for round := 0; len(waiting) > 0; {
		select {
		case <-ctx.Done():
			return
		case <-next:
			for _, p := range waiting {
				i, sent := round%len(p.puts), c.Now()
				go func() {
					if p.puts[i](ctx, "measure", p.members[i]) == nil {
						select {
						case acks <- ack{p, p.members[i], sent}:
						case <-ctx.Done():
						}
					}
				}()
			}
			round++
			next = time.After(probeInterval(c.Now().Sub(begin), timeout))
		case a := <-acks:
			if i := slices.Index(waiting, a.probe); i >= 0 {
				waiting = slices.Delete(waiting, i, i+1)
				a.probe.Member, a.probe.WaitMicros = a.member, c.Now().Sub(begin).Microseconds()
				a.probe.first = c.Now().Sub(a.sent).Microseconds()
				defer time.AfterFunc(timeout*3/10, cancel).Stop() // there is a leader, so the others need no election
			}
		}
	}
}

// settle waits for the writes that are still in flight, and returns the rest that an idle cluster needs between writes.
// Within 100 ms of a write, etcd commits its database with two fsyncs, and applies nothing meanwhile. With fast disks,
// that delay is too small to wait for.
func (c *call) settle(probes []*probe, timeout time.Duration) (rest time.Duration) {
	var fsync, inFlight time.Duration
	for _, m := range c.world.Members() {
		if m.State != "down" {
			fsync = max(fsync, m.Fsync)
		}
	}
	for _, p := range probes {
		inFlight = max(inFlight, time.Duration(p.first)*time.Microsecond)
	}
	if fsync <= 2*time.Millisecond || inFlight == 0 {
		return 0
	}
	_ = c.Sleep(min(inFlight+4*fsync, timeout)) // measure reports an interrupt
	return min(100*time.Millisecond+2*fsync, timeout)
}

// timeWrites sets the latency and OK, unless a write fails. It takes the median of three writes, but stops as soon as
// one takes as long as the one before: without jitter or a backlog, the rest would too.
func (c *call) timeWrites(p *probe, rest, timeout time.Duration) {
	const sameMicros = 250 // the first write also opened the connection
	var took []int64
	for previous := p.first; len(took) < 3; {
		if rest > 0 && c.Sleep(rest) != nil {
			return
		}
		ctx, cancel := context.WithTimeout(c.Ctx, timeout)
		begin := c.Now()
		err := p.puts[slices.Index(p.members, p.Member)](ctx, "measure", p.Member)
		cancel()
		if err != nil {
			return
		}
		latest := c.Now().Sub(begin).Microseconds()
		if took = append(took, latest); max(latest-previous, previous-latest) <= sameMicros {
			break
		}
		previous = latest
	}
	slices.Sort(took)
	p.OK, p.LatencyMicros = true, took[len(took)/2]
}

func (c *call) reportProbes(probes []*probe) error {
	members := c.world.Members()
	leader := Member{}
	if i := slices.IndexFunc(members, func(m Member) bool { return m.Name == leaderOf(members) }); i >= 0 {
		leader = members[i]
	}
	t := tabwriter.NewWriter(c.Stdout, 0, 8, 2, ' ', 0)
	fmt.Fprintln(t, "SITE\tWRITES\tVIA\tWAIT\tLATENCY")
	for _, p := range probes {
		p.Leader, p.Term = leader.Name, leader.Term
		c.world.Emit(p.Flat())
		if p.OK {
			fmt.Fprintf(t, "%s\tyes\t%s\t%.1fms\t%.1fms\n", dash(p.Site), p.Member, float64(p.WaitMicros)/1000, float64(p.LatencyMicros)/1000)
		} else {
			fmt.Fprintf(t, "%s\t%s\t-\t-\t-\n", dash(p.Site), cmp.Or(p.State, "no"))
		}
	}
	fmt.Fprintln(t, "leader:", cmp.Or(leader.Name, "none"))
	_ = t.Flush() // a closed pipe ends the command anyway
	if !slices.ContainsFunc(probes, func(p *probe) bool { return p.OK }) {
		return errors.New("the cluster is not writable")
	}
	return nil
}
