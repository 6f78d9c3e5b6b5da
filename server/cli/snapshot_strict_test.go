package cli

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/backup"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
)

// secretWith returns a snapshot in which a Secret has had the values.
func secretWith(meta snapfile.Meta, values ...string) []byte {
	var out bytes.Buffer
	_, _ = snapfile.Stream(&out, meta, func(yield func(snapfile.Revision) bool) {
		for i, value := range values {
			kv := &api.KeyValue{Key: []byte("/registry/secrets/shop/db"), Value: []byte(value), ModRevision: int64(i + 2)}
			yield(snapfile.Revision{Main: kv.ModRevision, KV: kv})
		}
	})
	return out.Bytes()
}

func zipped(snapshot []byte, otherName, other string) []byte {
	var out bytes.Buffer
	w := zip.NewWriter(&out)
	entry, _ := w.Create("snapshots/etcd-snapshot-cp1-1790000000")
	_, _ = entry.Write(snapshot)
	entry, _ = w.Create(otherName)
	_, _ = io.WriteString(entry, other)
	_ = w.Close()
	return out.Bytes()
}

func run(file []byte, flags ...string) (string, error) {
	var out strings.Builder
	cmd := snapshotCheckCommand()
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	cmd.SetIn(bytes.NewReader(file))
	cmd.SetOut(&out)
	cmd.SetArgs(append([]string{"-"}, flags...))
	err := cmd.Execute()
	return out.String(), err
}

func TestEveryFormOfTheReportAgreesWithTheExitStatus(t *testing.T) {
	const encrypted = "k8s:enc:aescbc:v1:key1:0123456789abcdef"
	good := secretWith(snapfile.Meta{}, encrypted)
	padding := make([]byte, 64<<10-len(good))
	for name, test := range map[string]struct {
		file     []byte
		warnings string
	}{
		"good":             {good, ""},
		"with notes":       {zipped(good, "README", "text"), ""},
		"history":          {secretWith(snapfile.Meta{}, "made-up-password", encrypted), "unencrypted-secrets"},
		"CORRUPT":          {secretWith(snapfile.Meta{Alarms: []*api.AlarmMember{{MemberID: 1, Alarm: 2}}}, encrypted), "alarm"},
		"without checksum": {good[:len(good)-32], "no-checksum"},
		"padded":           {slices.Concat(good, padding), "no-checksum"},
		"empty":            {secretWith(snapfile.Meta{}), "no-keys"},
		"failed backup":    {zipped(good, "snapshots/etcd-snapshot-cp1-1790043200", "\x00\x00"), "archive"},
		"WAL":              {zipped(good, "member/wal/0.wal", "\x00/registry/secrets/shop/db\x12\x02pw"), "wal,unencrypted-secrets"},
	} {
		for _, c := range []struct {
			flags  []string
			failed string
		}{
			{nil, test.warnings},
			{[]string{"--strict", "--allow", "quota"}, test.warnings},
			{[]string{"--allow", test.warnings}, ""},
			{[]string{"--strict=false"}, ""},
		} {
			passes, title := c.failed == "", "Failed: "
			if passes {
				title = "Passed: "
			}
			if out, err := run(test.file, c.flags...); (err == nil) != passes || !strings.HasPrefix(out, title) {
				t.Errorf("%s with %q: %v\n%s", name, c.flags, err, out)
			}
			var report struct {
				Intact bool
				Strict backup.Strict
			}
			out, err := run(test.file, append(c.flags, "--json")...)
			if json.Unmarshal([]byte(out), &report) != nil || !report.Intact || (err == nil) != passes ||
				report.Strict.Passed != passes || strings.Join(report.Strict.Failed, ",") != c.failed {
				t.Errorf("%s with %q and --json: %v\n%s", name, c.flags, err, out)
			}
		}
	}
}

func TestDamageCannotBeAllowed(t *testing.T) {
	good := secretWith(snapfile.Meta{}, "AAAA1111")
	changed := bytes.Replace(good, []byte("AAAA"), []byte("BAAA"), 1)
	var all []string
	for _, w := range backup.WarningKinds {
		all = append(all, w.Kind)
	}
	for _, file := range [][]byte{slices.Concat(changed, make([]byte, 64<<10-len(good))), zipped(good, "a", "b")[:100]} {
		if _, err := run(file, "--strict=false"); err == nil {
			t.Error("it passes with --strict=false")
		}
		if out, err := run(file, "--strict", "--json", "--allow", strings.Join(all, ",")); err == nil ||
			!strings.Contains(out, `"passed": false`) {
			t.Errorf("%v\n%s", err, out)
		}
	}
}
