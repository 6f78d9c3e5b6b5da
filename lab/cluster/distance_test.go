package cluster

import (
	"fmt"
	"testing"
	"time"

	"quorumlab/lab/event"
)

// terms are the terms that members came to since an event.
func (s *story) terms(since int) map[uint64]bool {
	terms := map[uint64]bool{}
	for _, e := range s.events[since:] {
		if e.Type == event.Term {
			terms[e.Term] = true
		}
	}
	return terms
}

// As with a real etcd, one leader stays and every write is acknowledged as long as
// heartbeats come within an election timeout, however long they are under way.
func TestOneLeaderOverAnyDistance(t *testing.T) {
	for _, latency := range []time.Duration{5, 100, 200, 300, 450, 700} {
		latency *= time.Millisecond
		for _, jitter := range []time.Duration{0, latency / 10} {
			t.Run(fmt.Sprint(latency, " ", jitter), func(t *testing.T) {
				tell(t, 3, func(s *story) {
					for near := min(latency, 300*time.Millisecond); near < latency; near += 100 * time.Millisecond { // a leap is silence
						s.ticks(2 * time.Second)
						if err := s.SetLatency("", "", near, 0); err != nil {
							t.Fatal(err)
						}
					}
					s.ticks(2 * time.Second)
					if err := s.SetLatency("", "", latency, jitter); err != nil {
						t.Fatal(err)
					}
					since := len(s.events)
					for i := range 20 {
						if err := s.put("k", fmt.Sprint(i)); err != nil {
							t.Errorf("put %d: %v", i, err)
						}
						if got, err := s.get("k", false); err != nil || got != fmt.Sprint(i) {
							t.Errorf("read %d: %q, %v", i, got, err)
						}
						s.ticks(3 * time.Second)
					}
					if terms := s.terms(since); len(terms) > 0 {
						t.Errorf("there were elections: terms %v", terms)
					}
				})
			})
		}
	}
}

// Where an election needs longer than the default timeout allows, a longer one
// helps.
func TestALongerElectionTimeoutHelps(t *testing.T) {
	tell(t, 3, func(s *story) {
		for _, name := range s.names() {
			if err := s.Stop(name); err != nil {
				t.Fatal(err)
			}
		}
		if err := s.SetLatency("", "", time.Second, 0); err != nil {
			t.Fatal(err)
		}
		s.ok("lab start all --heartbeat-interval=1000 --election-timeout=10000")
		s.until("somebody leads", func() bool { return s.leaderName() != "" })
		s.until("all serve", s.etcd.AllJoined)
		since := len(s.events)
		s.ticks(2 * time.Minute)
		if terms := s.terms(since); len(terms) > 0 {
			t.Errorf("there were elections: terms %v", terms)
		}
		if err := s.put("k", "v", s.leaderName()); err != nil {
			t.Error(err)
		}
	})
}

// A leader that is cut off gives up at its second look for a quorum, one to two
// election timeouts after it heard of one (etcd: check quorum).
func TestACutOffLeaderGivesUp(t *testing.T) {
	for i := range 12 {
		latency := []time.Duration{time.Millisecond, 5 * time.Millisecond, 100 * time.Millisecond}[i%3]
		t.Run(fmt.Sprint(i, " ", latency), func(t *testing.T) {
			tell(t, 3+i%2*2, func(s *story) {
				if err := s.SetLatency("", "", latency, 0); err != nil {
					t.Fatal(err)
				}
				s.ticks(5*time.Second + time.Duration(i)*70*time.Millisecond)
				old := s.leaderName()
				if err := s.Partition([][]string{{old}}); err != nil {
					t.Fatal(err)
				}
				began := time.Now()
				s.until("it gives up", func() bool { return !s.process(s.node(old)).Leads() })
				if took := time.Since(began); took < 800*time.Millisecond-2*latency || took > 2*time.Second+2*latency+50*time.Millisecond {
					t.Errorf("it led on for %v, want one to two seconds", took)
				}
			})
		})
	}
}

// What a leader writes to its disk holds its heartbeats back (etcd's raft loop).
func TestASlowDiskOfTheLeader(t *testing.T) {
	for _, c := range []struct {
		fsync time.Duration
		leads bool
	}{{800 * time.Millisecond, true}, {3500 * time.Millisecond, false}} {
		t.Run(c.fsync.String(), func(t *testing.T) {
			tell(t, 3, func(s *story) {
				old := s.leaderName()
				if err := s.SetFsync(old, c.fsync); err != nil {
					t.Fatal(err)
				}
				for i := range 3 {
					_ = s.put("k", fmt.Sprint(i)) // its outcome may be unknown
				}
				s.ticks(3 * time.Second)
				if leads := s.leaderName() == old; leads != c.leads {
					t.Errorf("after writes %s leads: %v", old, leads)
				}
				lines, _ := s.Logs(old)
				// A leader that is deposed during its fsync sends no further heartbeat.
				if c.leads && len(only(lines, "leader failed to send out heartbeat on time")) == 0 {
					t.Errorf("the log of %s does not say that heartbeats are late", old)
				}
			})
		})
	}
}

// A read is confirmed by heartbeats that were sent since, not by older ones that
// are answered late.
func TestALateAnswerConfirmsNoRead(t *testing.T) {
	tell(t, 3, func(s *story) {
		old := s.leaderName()
		if err := s.SetLatency("", "", 400*time.Millisecond, 0); err != nil {
			t.Fatal(err)
		}
		s.ticks(3 * time.Second)
		if err := s.Partition([][]string{{old}}); err != nil {
			t.Fatal(err)
		}
		if _, err := s.get("k", false, old); err == nil {
			t.Error("a leader that was cut off before answered a linearizable read")
		}
	})
}
