package grading

import (
	"testing"

	"github.com/KimMachineGun/automemlimit/memlimit"
)

func TestMemoryOfTheMachine(t *testing.T) {
	unknown := func() (uint64, error) { return 0, memlimit.ErrNoLimit }
	for _, test := range []struct {
		name            string
		cgroup, machine memlimit.Provider
		want            int64
	}{
		{"a container on a larger machine", memlimit.Limit(1 << 30), memlimit.Limit(24 << 30), 1 << 30},
		{"a limit above physical memory", memlimit.Limit(1 << 63), memlimit.Limit(4 << 30), 4 << 30},
		{"a system without control groups", unknown, memlimit.Limit(16 << 30), 16 << 30},
		{"a system that reports nothing", unknown, unknown, assumeMemory},
	} {
		if got := lowestLimit(test.cgroup, test.machine); got != test.want {
			t.Errorf("%s: got %d, want %d", test.name, got, test.want)
		}
	}
}

func TestASmallMachineDoesNotChooseNode(t *testing.T) {
	options := VerifierOptions{Replays: 2}
	for machineMB, want := range map[int64]bool{1024: true, 2048: false} {
		if got := options.use(machineMB<<20 - ownMemory).NoRoomForNode; got != want {
			t.Errorf("%d MB: got %t", machineMB, got)
		}
	}
}
