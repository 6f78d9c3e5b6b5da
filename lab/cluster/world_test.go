package cluster

import (
	"bytes"
	"context"
	"fmt"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"quorumlab/internal/test/simtest"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/etcdproc"
	"quorumlab/lab/etcd/member"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// story is a world under test, with its events.
type story struct {
	*World
	t      *testing.T
	events []event.Event
	// keepMessages adds send and deliver events to events. They outnumber all others, and are costly to decode.
	keepMessages bool
}

// A simulation has one thread in WebAssembly. On several, its goroutines mostly wake each other.
func TestMain(m *testing.M) {
	runtime.GOMAXPROCS(1)
	m.Run()
}

func isMessage(line []byte) bool {
	_, fields, _ := bytes.Cut(line, []byte(`"type":`))
	return bytes.HasPrefix(fields, []byte(`"send"`)) || bytes.HasPrefix(fields, []byte(`"deliver"`))
}

// tell runs a test in a fresh world, in virtual time.
func tell(t *testing.T, members int, test func(s *story)) {
	tellOf(t, recording.World{Members: members}, test)
}

// tellOf is tell in a world of its own making.
func tellOf(t *testing.T, world recording.World, test func(s *story)) {
	synctest.Test(t, func(t *testing.T) {
		s := &story{t: t}
		w, err := New(world, func(line []byte) {
			if !s.keepMessages && isMessage(line) {
				return
			}
			e, err := event.Decode(line)
			if err != nil {
				t.Errorf("an event that cannot be read: %v in %s", err, line)
			}
			s.events = append(s.events, e)
		})
		if err != nil {
			t.Fatal(err)
		}
		s.World = w
		s.until("the world is ready", func() bool { return s.seen(event.Ready) })
		defer s.Close()
		s.awaitControllers()
		test(s)
	})
}

// awaitControllers waits until the controller manager and the scheduler, if any, hold their leases. Depending on how
// long etcd's first election took, that can be two seconds after the first prompt.
func (s *story) awaitControllers() {
	if host := s.config.FirstControlPlane(); host != "" {
		s.on(host, `for name in kube-controller-manager kube-scheduler; do
			until kubectl -n kube-system get lease $name -o jsonpath={.spec.holderIdentity} | grep -q .; do sleep 0.2; done
		done`)
	}
}

func (s *story) seen(kind event.Type) bool {
	for _, e := range s.events {
		if e.Type == kind {
			return true
		}
	}
	return false
}

func (s *story) until(what string, is func() bool) {
	s.t.Helper()
	if !simtest.Until(s, time.Minute, is) {
		s.t.Fatalf("timed out after a minute of virtual time: %s", what)
	}
}

func (s *story) ticks(d time.Duration) { simtest.Until(s, d, func() bool { return false }) }

func (s *story) machines() []*etcdproc.Node              { return s.etcd.Nodes() }
func (s *story) node(name string) *etcdproc.Node         { return s.etcd.Node(name) }
func (s *story) process(n *etcdproc.Node) *member.Member { return s.etcd.Process(n) }
func (s *story) names() []string                         { return s.etcd.Names() }
func (s *story) leaderName() string                      { return s.etcd.LeaderName() }

func (s *story) Start(name string) error { return s.World.Start(name, nil) }

func (s *story) endpoints(names ...string) []string {
	if len(names) == 0 {
		names = s.names()
	}
	var urls []string
	for _, name := range names {
		urls = append(urls, s.node(name).ClientURL())
	}
	return urls
}

func (s *story) put(key, value string, members ...string) error {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	c := s.dialer(workstation)(client.Config{Endpoints: s.endpoints(members...)})
	defer c.Close()
	_, err := c.Put(ctx, &api.PutRequest{Key: []byte(key), Value: []byte(value)})
	return err
}

func (s *story) get(key string, serializable bool, members ...string) (string, error) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	c := s.dialer(workstation)(client.Config{Endpoints: s.endpoints(members...)})
	defer c.Close()
	resp, err := c.Range(ctx, &api.RangeRequest{Key: []byte(key), Serializable: serializable})
	if err != nil || len(resp.Kvs) == 0 {
		return "", err
	}
	return string(resp.Kvs[0].Value), nil
}

func TestEveryMemberServes(t *testing.T) {
	for members := 1; members <= 5; members++ {
		t.Run(fmt.Sprint(members), func(t *testing.T) {
			tell(t, members, func(s *story) {
				for i, name := range s.names() {
					value := fmt.Sprint(i)
					if err := s.put("k", value, name); err != nil {
						t.Fatalf("put through %s: %v", name, err)
					}
					for _, reader := range s.names() {
						if got, err := s.get("k", false, reader); err != nil || got != value {
							t.Errorf("after a put through %s, %s reads %q, %v; want %q", name, reader, got, err, value)
						}
					}
				}
			})
		})
	}
}

func TestLeaderKilledAndBack(t *testing.T) {
	tell(t, 3, func(s *story) {
		old := s.leaderName()
		if err := s.put("a", "1"); err != nil {
			t.Fatal(err)
		}
		if err := s.Kill(old); err != nil {
			t.Fatal(err)
		}
		s.until("another leads", func() bool { l := s.leaderName(); return l != "" && l != old })
		if err := s.put("a", "2"); err != nil {
			t.Fatal(err)
		}
		s.ticks(60 * time.Second)
		if err := s.Start(old); err != nil {
			t.Fatal(err)
		}
		s.ticks(3 * time.Second)
		if got, err := s.get("a", true, old); err != nil || got != "2" {
			t.Errorf("three seconds after its start %s reads %q, %v; want 2", old, got, err)
		}
	})
}

// A follower that comes back to a cluster in which nobody writes serves again,
// however soon it is back: the leader tells it the commit index anew.
func TestFollowerIsBackInAnIdleCluster(t *testing.T) {
	for _, away := range []time.Duration{0, 300 * time.Millisecond, 5 * time.Second} {
		t.Run(away.String(), func(t *testing.T) {
			tell(t, 3, func(s *story) {
				follower := s.names()[0]
				if follower == s.leaderName() {
					follower = s.names()[1]
				}
				if err := s.Kill(follower); err != nil {
					t.Fatal(err)
				}
				s.ticks(away)
				if err := s.Start(follower); err != nil {
					t.Fatal(err)
				}
				s.ticks(3 * time.Second)
				if p := s.process(s.node(follower)); p == nil || !p.Joined() {
					t.Errorf("%s is not up 3 s after its start", follower)
				}
			})
		})
	}
}

func TestNoQuorumNoWrite(t *testing.T) {
	tell(t, 6, func(s *story) {
		if err := s.Partition([][]string{{"m1", "m2", "m3"}, {"m4", "m5", "m6"}}); err != nil {
			t.Fatal(err)
		}
		s.until("nobody leads", func() bool { return s.leaderName() == "" })
		err := s.put("k", "v")
		if failed, ok := err.(*client.Error); !ok || failed.Definite {
			t.Errorf("a put without quorum: %v; want an error whose outcome is not definite", err)
		}
		if err := s.Heal("", ""); err != nil {
			t.Fatal(err)
		}
		s.until("somebody leads", func() bool { return s.leaderName() != "" })
		if err := s.put("k", "w"); err != nil {
			t.Errorf("after the heal: %v", err)
		}
	})
}

func TestNeverStale(t *testing.T) {
	tell(t, 5, func(s *story) {
		if err := s.put("k", "old"); err != nil {
			t.Fatal(err)
		}
		old := s.leaderName()
		var rest []string
		for _, name := range s.names() {
			if name != old {
				rest = append(rest, name)
			}
		}
		if err := s.Partition([][]string{{old}, rest}); err != nil {
			t.Fatal(err)
		}
		s.until("the majority elects", func() bool {
			for _, name := range rest {
				if p := s.process(s.node(name)); p.Leads() {
					return true
				}
			}
			return false
		})
		if err := s.put("k", "new", rest[0]); err != nil {
			t.Fatal(err)
		}
		if got, err := s.get("k", false, old); err == nil {
			t.Errorf("the cut-off leader answered a linearizable read with %q", got)
		}
		if got, err := s.get("k", true, old); err != nil || got != "old" {
			t.Errorf("a serializable read of the cut-off leader: %q, %v; want the old value", got, err)
		}
	})
}

// Whoever judges sees an answer before the next command of the same line changes the world, also
// if it came in the instant in which a tick ended.
func TestCommandsWaitUntilAnAnswerIsJudged(t *testing.T) {
	tell(t, 1, func(s *story) {
		for _, late := range []time.Duration{0, time.Millisecond} {
			s.RunTick()
			judged, done := false, false
			s.AfterTick = func(int64) { judged = true }
			go func() {
				time.Sleep(late)
				s.Emit(event.Event{Type: event.Reply})
				s.letTickEnd()
				if !judged {
					t.Errorf("an answer %v after a tick's end was not judged", late)
				}
				done = true
			}()
			if late == 0 {
				synctest.Wait() // it comes before the next tick begins
			}
			for range 3 {
				s.RunTick()
			}
			if !done {
				t.Error("the command still waits")
			}
		}
	})
}
