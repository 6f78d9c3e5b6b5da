package snapfile

import (
	"runtime/debug"
	"strings"
	"testing"
)

func TestWhatFits(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for name, c := range map[string]struct {
		file    File
		tooMany int
		advice  string
	}{
		"700,000 keys":    {file: File{Entries: 700_000, StoredKeys: 700_000}},
		"a long history":  {file: File{Entries: 2_500_000, StoredKeys: 1000}},
		"too many keys":   {File{Entries: 2_800_000, StoredKeys: 2_800_000}, 1, "for them: compact and defragment"},
		"a lease per key": {leased(300_000), 4, "a cluster of at most 3, or compact"},
	} {
		const fileBytes = 128 << 20
		if got := tooMany(&c.file, fileBytes); got != c.tooMany {
			t.Errorf("%s: %d members are too many, want %d", name, got, c.tooMany)
		}
		for members := 1; members <= 12; members++ {
			err := ReserveMemory(&c.file, fileBytes, members)
			if fits := c.tooMany == 0 || members < c.tooMany; fits != (err == nil) {
				t.Errorf("%s, %d members: %v", name, members, err)
			} else if !fits && !strings.Contains(err.Error(), c.advice) {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func leased(n int) File {
	return File{Entries: n, StoredKeys: int64(n), LeasedKeys: int64(n), Meta: Meta{Leases: make([]Lease, n)}}
}
