package cluster

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// These tests cover what raftnode must guarantee, because the library no longer waits for the disk or for its timers.
// internal/test/realetcd compares the visible behavior with etcd.

func TestAcknowledgmentsWaitForTheDisk(t *testing.T) {
	const fsync = 400 * time.Millisecond
	for _, c := range []struct {
		members int
		slow    string
		waits   bool
	}{{1, "leader", true}, {3, "leader", true}, {3, "followers", true}, {3, "all", true}, {3, "follower", false}} {
		t.Run(fmt.Sprint(c.slow, " of ", c.members), func(t *testing.T) {
			tell(t, c.members, func(s *story) {
				s.ok("sleep 1; lab disk %s slow %v", c.slow, fsync)
				began := time.Now()
				err := s.put("k", "v", s.leaderName())
				// The leader and its followers sync at the same time.
				if took := time.Since(began); err != nil || took >= fsync != c.waits || took >= 2*fsync {
					s.t.Errorf("the write took %v: %v", took, err)
				}
			})
		})
	}
}

func TestVotesWaitForTheDisk(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.keepMessages = true
		s.ok("sleep 1; lab disk all slow 200ms")
		from := len(s.events)
		s.ok("lab kill leader; lab until leader")
		voted, sent := map[string]int64{}, 0
		for _, e := range s.events[from:] {
			switch {
			case e.Type == event.Vote:
				voted[fmt.Sprint(e.Member, e.Term)] = e.T
			case e.Type == event.Send && (e.Msg == "vote" || e.Msg == "vote-reply" && e.Granted):
				sent++
				if waited := e.T - voted[fmt.Sprint(e.From, e.Term)]; waited < 200_000 {
					t.Errorf("%s sent a %s %d µs after its vote", e.From, e.Msg, waited)
				}
			}
		}
		if sent < 2 {
			t.Errorf("the election took %d messages", sent)
		}
	})
}

// The library does not let a nominated candidate become a follower in the same term.
func TestANominatedCandidateCampaignsAgain(t *testing.T) {
	tell(t, 3, func(s *story) {
		old, nominee := s.leaderName(), s.follower()
		s.ok("sleep 1; lab timeouts 50s; lab timeouts %s 1s; lab latency 100ms", nominee)
		from := len(s.events)
		s.sh("ETCDCTL_ENDPOINTS=" + old + ":2379 etcdctl move-leader " + s.id(nominee) + " & sleep 0.15; lab partition " + nominee)
		s.ticks(10 * time.Second)
		var roles []string
		for _, e := range s.events[from:] {
			if e.Type == event.Role && e.Member == nominee {
				roles = append(roles, e.Role)
			}
		}
		if !slices.Equal(roles, []string{"candidate", "pre-candidate"}) {
			t.Errorf("the nominee became %q", roles)
		}
		s.ok("lab latency 5ms; lab heal; lab until 'leader == %s' --timeout 5s", nominee)
	})
}

// A restart advances the election timers. The library must not act on one of them after a leader has been elected.
func TestARestartedClusterKeepsItsLeader(t *testing.T) {
	tell(t, 3, func(s *story) {
		for range 30 {
			s.ok("lab kill all; lab start all; lab until leader; sleep 0.3")
			from := len(s.events)
			s.ticks(2 * time.Second)
			for _, e := range s.events[from:] {
				if e.Type == event.Role {
					s.t.Fatalf("%s became a %s without a fault", e.Member, e.Role)
				}
			}
		}
	})
}

// Each member keeps few entries, so that lost messages, conflicts and snapshots all occur.
func TestMembersConvergeAfterRandomFaults(t *testing.T) {
	faults := strings.Split("kill X,start all,start all,pause X,resume all,partition X,partition leader,cut X Y --one-way,"+
		"heal,heal,disk X slow 1500ms,disk all ok,loss X Y 30,firewall X 2380 drop --inbound,firewall all 2380 accept", ",")
	for i := range 4 {
		seed := uint64(4*simtest.Round() + i)
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r, members := rand.New(rand.NewPCG(seed, 0)), 3+2*(i%2)
			tell(t, members, func(s *story) {
				s.ok("lab kill all; lab start all --snapshot-count=8 --snapshot-catchup-entries=4; lab until leader")
				script := `touch acked; w() { etcdctl put $1 v && echo $1 >> acked; }; `
				for step := range 30 {
					pick := func() string { return fmt.Sprint("m", 1+r.IntN(members)) }
					fault := strings.NewReplacer("X", pick(), "Y", pick()).Replace(faults[r.IntN(len(faults))])
					script += fmt.Sprintf("w a%d & w b%[1]d & lab %s; sleep %.2f\n", step, fault, 2*r.Float64())
				}
				s.runLong(script + "lab heal; lab resume all; lab disk all ok; lab firewall all 2380 accept; lab start all; sleep 20")
				s.ok("etcdctl put last v; sleep 1")
				acked, _, _ := s.sh("cat acked")
				for _, name := range s.names() {
					for key := range strings.FieldsSeq(acked + " last") {
						if got, err := s.get(key, true, name); got != "v" {
							log, _, _ := s.sh("lab logs " + name + " | tail -n 20")
							s.t.Fatalf("%s lacks the acknowledged key %s: %v\n%s\n%s", name, key, err, log, script)
						}
					}
				}
				if hashes, _, _ := s.sh("etcdctl endpoint hashkv | cut -d, -f2 | sort -u | wc -l"); hashes != "1\n" {
					s.t.Errorf("the members differ after:\n%s", script)
				}
			})
		})
	}
}

// See the scenario stop-in-a-row. A leader that hands over to a stopped member waits seven seconds for it.
func TestServicesStopInARowWithoutAFailedTransfer(t *testing.T) {
	tellOf(t, recording.World{Topology: recording.External}, func(s *story) {
		s.until("the prompt", func() bool { return s.seen(event.Prompt) })
		began := time.Now()
		s.session("for i in 1 2 3; do ssh etcd-$i systemctl stop etcd; done")
		limit := 3 * time.Second
		for _, e := range s.events {
			var line struct {
				Msg, Error string
				Start      time.Time `json:"start time"`
			}
			if e.Type != event.Log || json.Unmarshal([]byte(e.Text), &line) != nil {
				continue
			}
			if strings.Contains(line.Error, "leader transfer took too long") {
				s.t.Errorf("%s: %s", e.Member, line.Error)
			}
			// As on etcd, a leader that is handing over drops a forwarded write. The member that forwarded it logs a
			// slow request, and stops only after that has timed out.
			if line.Msg == "request stats" && line.Start.Sub(began).Abs() < time.Second {
				limit = 9 * time.Second
			}
		}
		if took := time.Since(began); took > limit {
			s.t.Errorf("stopping three members took %v", took)
		}
	})
}
