package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"sync"
	"text/tabwriter"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"quorumlab/internal/layout"
)

// The lab times up to three writes per site. Other processes disturb short writes on a real machine, so the runner times more
// of those, and uses the three during which its own packets and fsyncs were most punctual.
const (
	timedWrites     = 3
	mostTimedWrites = 20
	timingBudget    = 300 * time.Millisecond
)

// probe is the part of `lab measure` for one site.
type probe struct {
	site    string
	writers []writer // one for each running member

	first         *writer // the one that was acknowledged first, or nil
	firstTook     time.Duration
	wait, latency time.Duration
}

// writer is a client on a member's own host.
type writer struct {
	member *member
	kv     pb.KVClient
}

func (w *writer) put(ctx context.Context) error {
	_, err := w.kv.Put(ctx, &pb.PutRequest{Key: []byte("measure"), Value: []byte(w.member.name)})
	return err
}

// measure takes the same steps as the lab's command, which `lab help measure` describes.
func (c *call) measure() error {
	leader, timeoutText := c.flags.String("leader", "", ""), c.flags.String("timeout", "10s", "")
	if err := c.parse(0, 0); err != nil {
		return err
	}
	timeout, err := duration(*timeoutText)
	if err != nil {
		return err
	}
	if *leader != "" {
		if err := c.moveLeader(*leader, timeout); err != nil {
			return err
		}
	}
	probes := c.probes()
	for _, p := range probes {
		for i, w := range p.writers {
			conn, err := c.connect(w.member.host, w.member)
			if err != nil {
				return err
			}
			defer conn.Close()
			conn.Connect()
			p.writers[i].kv = pb.NewKVClient(conn)
		}
	}
	awaitFirstWrites(probes, timeout)
	rest := settle(probes, timeout)
	for _, p := range probes {
		p.timeWrites(rest, timeout)
	}
	return c.reportProbes(probes)
}

// moveLeader fails only for an invalid name. A measurement reports the leader that it had.
func (c *call) moveLeader(name string, timeout time.Duration) error {
	target, err := c.resolve(name)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	leader := c.leader()
	for ; leader == nil && ctx.Err() == nil; leader = c.leader() {
		time.Sleep(pollInterval)
	}
	if id, _ := strconv.ParseUint(target[0].now().id, 16, 64); leader != nil && leader != target[0] {
		_ = c.ask(ctx, leader, "Maintenance/MoveLeader", &pb.MoveLeaderRequest{TargetID: id}, &pb.MoveLeaderResponse{})
	}
	return nil
}

// probes returns one probe for each site that has a member, and a last one for the members that are in no site.
func (c *call) probes() (probes []*probe) {
	for _, site := range append(c.sites.names(), "") {
		p, members := &probe{site: site}, c.membersIn(site)
		for _, m := range members {
			if m.now().process != nil {
				p.writers = append(p.writers, writer{member: m})
			}
		}
		if len(members) > 0 {
			probes = append(probes, p)
		}
	}
	return probes
}

// probeInterval is the lab's time until the next write. Writes are sparse until an election can have ended.
func probeInterval(waited, timeout time.Duration) time.Duration {
	if waited < timeout*8/100 {
		return timeout / 50
	}
	return max(timeout/200, waited/20)
}

// awaitFirstWrites sends writes from all sites until each has an acknowledgment, or the time is up.
func awaitFirstWrites(probes []*probe, timeout time.Duration) {
	begin := time.Now()
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	limitTheRest := sync.OnceFunc(func() { time.AfterFunc(timeout*3/10, cancel) })
	var all sync.WaitGroup
	for _, p := range probes {
		all.Go(func() {
			type ack struct {
				writer *writer
				took   time.Duration
			}
			acknowledged := make(chan ack, 1)
			for i := 0; len(p.writers) > 0; i++ {
				go func(w *writer) {
					if sent := time.Now(); w.put(ctx) == nil {
						select {
						case acknowledged <- ack{w, time.Since(sent)}:
						default:
						}
					}
				}(&p.writers[i%len(p.writers)])
				select {
				case a := <-acknowledged:
					p.first, p.firstTook, p.wait = a.writer, a.took, time.Since(begin)
					limitTheRest()
					return
				case <-ctx.Done():
					return
				case <-time.After(probeInterval(time.Since(begin), timeout)):
				}
			}
		})
	}
	all.Wait()
}

// settle waits as the lab does for writes that are still in flight, and returns the rest between timed writes, in which
// etcd commits its database to a slow disk.
func settle(probes []*probe, timeout time.Duration) (rest time.Duration) {
	var fsync, inFlight time.Duration
	for _, p := range probes {
		inFlight = max(inFlight, p.firstTook)
		for _, w := range p.writers {
			fsync = max(fsync, cmp.Or(time.Duration(w.member.disk.fsync.Load()), w.member.disk.healthy))
		}
	}
	if fsync <= 2*time.Millisecond || inFlight == 0 {
		return 0
	}
	time.Sleep(min(inFlight+4*fsync, timeout))
	return min(100*time.Millisecond+2*fsync, timeout)
}

// timeWrites sets the latency, or clears p.first if a write fails.
func (p *probe) timeWrites(rest, timeout time.Duration) {
	if p.first == nil {
		return
	}
	type write struct{ took, late time.Duration }
	var writes []write
	for begin := time.Now(); len(writes) < timedWrites || len(writes) < mostTimedWrites && time.Since(begin) < timingBudget; {
		time.Sleep(rest)
		ctx, cancel := context.WithTimeout(context.Background(), timeout)
		sent, lateBefore := time.Now(), lateness.Load()
		err := p.first.put(ctx)
		cancel()
		if err != nil {
			p.first = nil
			return
		}
		writes = append(writes, write{time.Since(sent), time.Duration(lateness.Load() - lateBefore)})
	}
	slices.SortFunc(writes, func(a, b write) int { return cmp.Compare(a.late, b.late) })
	slices.SortFunc(writes[:timedWrites], func(a, b write) int { return cmp.Compare(a.took, b.took) })
	p.latency = writes[timedWrites/2].took
}

func (c *call) reportProbes(probes []*probe) error {
	leader, term := "", 0
	if m := c.leader(); m != nil {
		leader, term = m.name, m.now().term
	}
	c.measuring.Lock()
	defer c.measuring.Unlock()
	table := tabwriter.NewWriter(&c.out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(table, "SITE\tWRITES\tVIA\tWAIT\tLATENCY")
	for _, p := range probes {
		c.measurements = append(c.measurements, layout.Measurement{
			Site: p.site, OK: p.first != nil, WaitMicros: p.wait.Microseconds(), LatencyMicros: p.latency.Microseconds(),
			Leader: leader, Term: uint64(term),
		})
		switch site := cmp.Or(p.site, "-"); {
		case p.first != nil:
			fmt.Fprintf(table, "%s\tyes\t%s\t%.1fms\t%.1fms\n",
				site, p.first.member.name, p.wait.Seconds()*1000, p.latency.Seconds()*1000)
		case len(p.writers) == 0:
			fmt.Fprintf(table, "%s\tdown\t-\t-\t-\n", site)
		default:
			fmt.Fprintf(table, "%s\tno\t-\t-\t-\n", site)
		}
	}
	fmt.Fprintln(table, "leader:", cmp.Or(leader, "none"))
	if err := table.Flush(); err != nil || slices.ContainsFunc(probes, func(p *probe) bool { return p.first != nil }) {
		return err
	}
	return errors.New("the cluster is not writable")
}

func (s *labServer) takeMeasurements() (taken []layout.Measurement) {
	s.measuring.Lock()
	defer s.measuring.Unlock()
	taken, s.measurements = s.measurements, nil
	return taken
}
