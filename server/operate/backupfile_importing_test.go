package operate

import (
	"archive/zip"
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/test/testsnapshot"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
)

func TestDamageIsRefusedUnlessItWasAskedFor(t *testing.T) {
	good := testsnapshot.Shape{Keys: 100, ValueBytes: 100}.File()
	altered := slices.Clone(good)
	altered[len(altered)-1]++
	var gap, failedJob bytes.Buffer
	third := snapfile.Revision{Main: 3, KV: &api.KeyValue{Key: []byte("a"), ModRevision: 3, Version: 1}}
	_, _ = snapfile.Stream(&gap, snapfile.Meta{}, slices.Values([]snapfile.Revision{third}))
	archive := zip.NewWriter(&failedJob)
	monday, _ := archive.Create("monday.db")
	_, _ = monday.Write(good)
	_, _ = archive.Create("tuesday.db")
	_ = archive.Close()

	skip, allow := BackupOptions{SkipHashCheck: true}, BackupOptions{Allowed: []string{"missing-data"}}
	for _, c := range []struct {
		file    []byte
		options BackupOptions
		want    string
	}{
		{good, BackupOptions{}, "<nil>"},
		{nil, skip, "The file is empty"},
		{good[:len(good)-5000], skip, "The file is truncated"},
		{[]byte("text"), skip, "not an etcd snapshot"},
		{altered, allow, "pass --skip-hash-check"},
		{altered, skip, "<nil>"},
		{gap.Bytes(), skip, "pass --allow missing-data"},
		{gap.Bytes(), allow, "<nil>"},
		{failedJob.Bytes(), skip, "pass --snapshot-entry monday.db"},
		{failedJob.Bytes(), BackupOptions{Entry: "monday.db"}, "<nil>"},
	} {
		name := filepath.Join(t.TempDir(), "backup")
		if err := os.WriteFile(name, c.file, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, _, err := c.options.Load(t.Context(), name); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("with %+v: got %v, want %s", c.options, err, c.want)
		}
	}
}
