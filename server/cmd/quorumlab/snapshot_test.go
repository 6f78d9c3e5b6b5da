package main

import (
	"encoding/json"
	"os"
	"strings"
	"testing"

	"quorumlab/internal/backup"
	"quorumlab/internal/test/golden"
	"quorumlab/internal/test/testsnapshot"
)

const kubernetesBackup = "../../../internal/backup/testdata/kubernetes.db.gz"

func TestSnapshotCheckReport(t *testing.T) {
	out, _, err := quorumlab(t, "", "snapshot", "check", kubernetesBackup)
	if err == nil {
		t.Error("a backup with readable Secrets passes")
	}
	golden.Check(t, "testdata/snapshot-check.txt", strings.Replace(out, kubernetesBackup, "kubernetes.db.gz", 1))
}

func TestSnapshotCheckResults(t *testing.T) {
	compressed, err := os.ReadFile(kubernetesBackup)
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct{ stdin, result, kind string }{
		{string(compressed), "Passed: standard input (gzip)\n", ""},
		{string(compressed[:5000]), "Damaged: standard input\n  The snapshot cannot be unpacked, because the archive is truncated", "archive"},
		{string(testsnapshot.Zipped("b.db")), "Not an etcd database: standard input (b.db)\n", "not-a-database"},
		{"", "Damaged: standard input\n  The file is empty.", "truncated"},
	} {
		out, _, err := quorumlab(t, test.stdin, "snapshot", "check", "-", "--allow", "unencrypted-secrets")
		if !strings.HasPrefix(out, test.result) || (err == nil) != (test.kind == "") {
			t.Errorf("want %q: %v\n%s", test.result, err, out)
		}
		var report struct {
			Intact   bool
			Problems []struct{ Kind string }
		}
		out, _, err = quorumlab(t, test.stdin, "snapshot", "check", "-", "--allow", "unencrypted-secrets", "--json")
		if json.Unmarshal([]byte(out), &report) != nil || report.Intact != (err == nil) || err != nil && report.Problems[0].Kind != test.kind {
			t.Errorf("want %q: %v\n%s", test.kind, err, out)
		}
	}
}

func TestSnapshotCheckRefusals(t *testing.T) {
	for want, args := range map[string][]string{
		"expected one FILE":             {},
		"no such file":                  {"none.db"},
		"its file member/snap/db":       {"."},
		"compressed with xz":            {"../../../internal/backup/testdata/b.db.xz"},
		"the names are alarm, archive,": {"-", "--strict", "--allow", "alarms"},
		"used with --strict=false":      {"-", "--strict=false", "--allow", "alarm"},
		"select one with --entry NAME":  {"-"},
	} {
		out, _, err := quorumlab(t, string(testsnapshot.Zipped("a", "b")), append([]string{"snapshot", "check"}, args...)...)
		if err == nil || !strings.Contains(err.Error(), want) || out != "" {
			t.Errorf("%q: %v\n%s", args, err, out)
		}
		var report backup.Report
		out, _, err = quorumlab(t, string(testsnapshot.Zipped("a", "b")), append([]string{"snapshot", "check", "--json"}, args...)...)
		if err == nil || json.Unmarshal([]byte(out), &report) != nil || !strings.Contains(out, `"intact": false`) ||
			report.Problems[0].Kind != "unchecked" || !strings.Contains(report.Problems[0].Message, want) {
			t.Errorf("%q with --json: %v\n%s", args, err, out)
		}
	}
}
