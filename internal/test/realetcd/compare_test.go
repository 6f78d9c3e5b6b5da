package realetcd

import (
	"slices"
	"strings"
	"testing"
)

func TestRuleForScenarios(t *testing.T) {
	for _, test := range []struct {
		etcd, lab  Tally
		difference string
	}{
		{Tally{"a=1 b=2": 5}, Tally{"a=1 b=2": 5}, ""},
		{Tally{"a=1": 8, "a=2": 4}, Tally{"a=1": 9, "a=2": 11}, ""},
		{Tally{"a=1 b=2": 5}, Tally{"a=1 b=3": 5}, "differs in b"},
		{Tally{"a=no leader": 5}, Tally{"a=no space": 5}, "differs in a"},
		{Tally{"a=1": 11, "a=2": 1}, Tally{"a=1": 2, "a=2": 18}, "differs in a"},
		{Tally{"a=1": 5}, Tally{"a=1": 10, "a=2": 10}, "differs in a"},
		{Tally{"a=1": 5}, Tally{NoResult: 5}, "differs in the result, a"},
		{Tally{"a=1": 7, "a=2 b=1": 5}, Tally{"a=1": 9, "a=2 b=1": 11}, ""},
		{Tally{"a=1": 5}, Tally{"a=1": 1, "a=1 b=1": 19}, "differs in b"},
		{Tally{"a=1 b=1": 6, "a=2 b=2": 6}, Tally{"a=1 b=2": 10, "a=2 b=1": 10}, "has no result in common"},
	} {
		if c := compareResults("test", test.etcd, test.lab); c.Difference != test.difference {
			t.Errorf("want %q, got %v", test.difference, c)
		}
	}
}

func TestRuleForCommands(t *testing.T) {
	status := func(first, second string) Reply {
		return Reply{Output: "m1:2379 leader: " + first + "\nm2:2379 leader: " + second + "\n"}
	}
	for _, test := range []struct {
		etcd, lab Reply
		agree     bool
	}{
		{Reply{Output: "lease 6b2da2c0b262d303 took 3.1ms"}, Reply{Output: "lease 4b43a20846fe0003 took 1s"}, true},
		{status("true term: 2", "false"), status("false", "true term: 3"), true},
		{status("true", "false"), status("true", "true"), false},
		{Reply{Exit: 1}, Reply{}, false},
		{Reply{Output: "100"}, Reply{Output: "101"}, false},
		{Reply{Output: "a\nb"}, Reply{Output: "b\na"}, false},
		{Reply{Output: `"Revision" : 2`}, Reply{Output: `"Revision" : 3`}, false},
		{Reply{Output: "Error: context deadline exceeded"}, Reply{Output: "Error: etcdserver: no leader"}, false},
	} {
		s := must(Parse("a.sh", "etcdctl\n"))
		differences := Differences(NewRecord(s, "3", []Transcript{{test.etcd}}).Compare(s, Transcript{test.lab}))
		if (len(differences) == 0) != test.agree {
			t.Errorf("%+v and %+v: want agreement to be %t", test.etcd, test.lab, test.agree)
		}
	}
}

func TestWrongSettingsNameTheLine(t *testing.T) {
	for _, setting := range []string{"members=0", "members=x", "tls=maybe", "helper=true", "topology=ring"} {
		if _, err := Parse("a.sh", "# "+setting+"\n"); err == nil || !strings.HasPrefix(err.Error(), "a.sh:1: "+setting) {
			t.Errorf("%s: %v", setting, err)
		}
	}
}

func TestABatchHasEveryFaultAndRequest(t *testing.T) {
	var text string
	for _, s := range Batch(0) {
		text += strings.Replace(s.Blocks[0].Text, generatedPrelude, "", 1)
	}
	for word := range strings.FieldsSeq(`members=3 members=5 kill stop pause partition --one-way --inbound 400ms 4s latency
		move-leader out/add out/remove out/promote out/update --learner
		put txn get serializable out/http grant revoke renew ttl watching holding`) {
		if !strings.Contains(text, word) {
			t.Errorf("no scenario has %q", word)
		}
	}
}

func TestAScriptSavedOnWindowsIsTheSame(t *testing.T) {
	if s := must(Parse("a.sh", "\ufeff# members=5\r\ndate\r\n")); s.World.Members != 5 || s.Blocks[0].Lines()[1] != "date" {
		t.Errorf("got %+v", s)
	}
}

func TestTheHeaderDeclaresALayout(t *testing.T) {
	const want = "# members=3 tls=false site=a=m1,m2 site=b=m3 rtt=80ms rtt=a,a=0.2ms fsync=9ms election-timeout=2000"
	s := must(Parse("a.sh", "# site=a=2 site=b=1 rtt=80ms rtt=a,a=200us fsync=9ms election-timeout=2000\necho RESULT a\n"))
	if got := s.Header(); got != want || must(Parse("a.sh", got)).Header() != want {
		t.Errorf("got %s", got)
	}
	if slices.Equal(s.hashes(), must(Parse("a.sh", "echo RESULT a\n")).hashes()) {
		t.Error("a scenario keeps its record when its layout changes")
	}
	for _, setting := range []string{"site=a=0", "rtt=80ms", "fsync=9", "election-timeout=2s"} {
		name, _, _ := strings.Cut(setting, "=")
		if _, err := Parse("a.sh", "# "+setting); err == nil || !strings.HasPrefix(err.Error(), "a.sh:1: "+name) {
			t.Errorf("%s: %v", setting, err)
		}
	}
}

func TestFailedFaultsNameTheirLines(t *testing.T) {
	s := must(Parse("a.sh", "lab kill m1\nlab kill m\n"))
	got := s.FailedFaults(Transcript{{Output: "m1 is killed\n"}, {Output: "lab kill: no member\n"}})
	if len(got) != 1 || got[0] != "a.sh:2: lab kill: no member" {
		t.Errorf("got %q", got)
	}
}

func TestASampleGrowsOnlyWhileItsResultIsInDoubt(t *testing.T) {
	s := must(Parse("a.sh", "echo RESULT a=1\n"))
	record := &Record{Results: Tally{"a=1": 5}}
	for _, test := range []struct {
		name     string
		differs  func(run uint64) bool
		quickly  bool
		wantRuns int
		agrees   bool
	}{
		{"all agree", func(uint64) bool { return false }, false, FirstRuns, true},
		{"all agree, quickly", func(uint64) bool { return false }, true, 1, true},
		{"the first differs", func(run uint64) bool { return run == 1 }, true, LabRuns, true},
		{"all differ", func(uint64) bool { return true }, true, FirstRuns, false},
		{"an unlucky start", func(run uint64) bool { return run > 1 && run < 13 }, false, MostLabRuns, true},
		{"two thirds differ", func(run uint64) bool { return run%3 != 0 }, true, MostLabRuns, false},
	} {
		comparisons := must(record.sample(s, func(run uint64) (Transcript, error) {
			if test.differs(run) {
				return Transcript{{Output: "RESULT a=2\n"}}, nil
			}
			return Transcript{{Output: "RESULT a=1\n"}}, nil
		}, test.quickly))
		if c := comparisons[0]; c.Lab.Runs() != test.wantRuns || (c.Difference == "") != test.agrees {
			t.Errorf("%s: %v", test.name, c)
		}
	}
}
