package transfer

import (
	"bytes"
	"runtime/debug"
	"strings"
	"testing"

	"quorumlab/internal/test/testsnapshot"
	"quorumlab/lab/snapfile"
)

func TestWhatFits(t *testing.T) {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(-1))
	for name, c := range map[string]struct {
		file    snapfile.File
		tooMany int
		advice  string
	}{
		"700,000 keys":    {file: snapfile.File{Entries: 700_000, StoredKeys: 700_000}},
		"a long history":  {file: snapfile.File{Entries: 2_500_000, StoredKeys: 1000}},
		"too many keys":   {snapfile.File{Entries: 2_800_000, StoredKeys: 2_800_000}, 1, "for them: compact and defragment"},
		"a lease per key": {leased(300_000), 4, "a cluster of at most 3, or compact"},
	} {
		const fileBytes = 128 << 20
		if got := tooMany(&c.file, fileBytes); got != c.tooMany {
			t.Errorf("%s: %d members are too many, want %d", name, got, c.tooMany)
		}
		for members := 1; members <= 12; members++ {
			err := Reserve(&c.file, fileBytes, members)
			if fits := c.tooMany == 0 || members < c.tooMany; fits != (err == nil) {
				t.Errorf("%s, %d members: %v", name, members, err)
			} else if !fits && !strings.Contains(err.Error(), c.advice) {
				t.Errorf("%s: %v", name, err)
			}
		}
	}
}

func leased(n int) snapfile.File {
	return snapfile.File{Entries: n, StoredKeys: int64(n), LeasedKeys: int64(n), Meta: snapfile.Meta{Leases: make([]snapfile.Lease, n)}}
}

func TestCacheTellsFilesApartByContent(t *testing.T) {
	var cache Cache
	file := testsnapshot.Shape{Keys: 3, Updates: 4, Leases: 2}.File()
	first, err := cache.Read(file)
	if err != nil || cache.Verify(file) != nil {
		t.Fatal(err)
	}
	if first.StoredKeys != 3 || first.LeasedKeys != 3 || first.LeasedKeyBytes != int64(3*len(testsnapshot.Key(0))) {
		t.Errorf("counted %d keys, %d with a lease, of %d bytes", first.StoredKeys, first.LeasedKeys, first.LeasedKeyBytes)
	}
	altered := bytes.Clone(file)
	if again, _ := cache.Read(bytes.Clone(file)); again != first {
		t.Error("a copy was read again")
	}
	altered[len(altered)-1]++
	if other, _ := cache.Read(altered); other == first || cache.Verify(altered) == nil {
		t.Error("an altered file was taken for the original")
	}
}
