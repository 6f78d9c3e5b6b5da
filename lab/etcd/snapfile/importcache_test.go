package snapfile_test

import (
	"bytes"
	"testing"

	"quorumlab/internal/test/testsnapshot"
	"quorumlab/lab/etcd/snapfile"
)

func TestCacheTellsFilesApartByContent(t *testing.T) {
	var cache snapfile.ImportCache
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
