package cluster

import (
	"slices"
	"testing"
	"time"
)

// An idle leader's sender sleeps until it is woken (pipeline.AppendEntries in raftnode). Each case starts from that sleep.
func TestAnIdleLeaderWakesUp(t *testing.T) {
	const idle = 10 * time.Second
	replicates := func(s *story, value string) {
		s.t.Helper()
		start := time.Now()
		if err := s.put("k", value, s.leaderName()); err != nil || time.Since(start) > 100*time.Millisecond {
			s.t.Fatalf("the write took %s: %v", time.Since(start), err)
		}
		s.ticks(100 * time.Millisecond)
		for _, name := range s.names() {
			if got, err := s.get("k", true, name); err != nil || got != value {
				s.t.Errorf("%s reads %q (%v), want %q", name, got, err, value)
			}
		}
	}
	for name, happen := range map[string]func(s *story, leader, follower string){
		"a write": func(*story, string, string) {},
		"a follower restarts": func(s *story, _, follower string) {
			s.on(workstation, "lab kill "+follower+"; lab start "+follower)
			if s.ticks(3 * time.Second); !s.process(s.node(follower)).Joined() {
				s.t.Errorf("%s is not up 3 s after its start", follower)
			}
		},
		"it is deposed and elected again": func(s *story, leader, _ string) {
			s.on(workstation, "lab partition "+leader+"; sleep 5; lab heal; sleep 10")
			id := "$(etcdctl member list | grep ', " + leader + ",' | cut -d, -f1)"
			s.on(workstation, "etcdctl move-leader "+id)
			s.until("it leads again", func() bool { return s.leaderName() == leader })
		},
	} {
		t.Run(name, func(t *testing.T) {
			tell(t, 3, func(s *story) {
				replicates(s, "before")
				s.ticks(idle)
				leader := s.leaderName()
				happen(s, leader, slices.DeleteFunc(s.names(), func(name string) bool { return name == leader })[0])
				s.ticks(idle)
				replicates(s, "after")
			})
		})
	}
}
