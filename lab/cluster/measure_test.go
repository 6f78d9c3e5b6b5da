package cluster

import "testing"

func TestMeasure(t *testing.T) {
	tellOf(t, threeSites(), func(s *story) {
		s.expects(workstation,
			[]string{"lab measure --leader m5", "leader: m5", "cloud  yes     m5", "!could not"},
			[]string{"lab measure --leader m1", "leader: m1", "  5.1ms\n", "  85.1ms\n"},
			[]string{"lab site east west cut; lab measure --timeout 3s", "west   no ", "cloud  yes"},
			[]string{"lab heal; lab site east off; lab measure", "east   down", "west   yes", "!leader: m1"},
			[]string{"lab kill m5; lab measure --timeout 3s; echo $?", "leader: none", "not writable\n1"},
			[]string{"lab measure --leader m1 --timeout 1s", "could not make m1 the leader"},
			[]string{"lab measure --timeout 0", `--timeout must be a duration from 10ms to 24h, not "0"`},
		)
	})
}

// A write that follows another too soon would wait for the database commit, which takes two more fsyncs.
func TestMeasureLetsSlowDisksSettle(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.expects(workstation,
			[]string{"for m in m1 m2 m3; do lab disk $m slow 50ms; done; lab measure --leader m1", "  60.1ms\n"},
			[]string{"lab kill m3; lab measure", "  60.1ms\n"},
		)
	})
}

func TestMeasureWithoutSites(t *testing.T) {
	tell(t, 3, func(s *story) {
		s.expects(workstation, []string{"lab kill m1; lab measure", "-     yes     m"})
	})
}
