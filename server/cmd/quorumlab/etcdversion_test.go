package main

import (
	"strings"
	"testing"

	"quorumlab/internal/test/testsnapshot"
)

// backupOf37 was saved from real etcd 3.7. Its key /app/1 has the value v1.
const backupOf37 = "testdata/etcd-3.7.db"

func TestABackupRunsOnItsVersion(t *testing.T) {
	script := strings.Join(testsnapshot.RestoreScript(1), "\n") + "\netcdctl get /app/1 --stream\n"
	out, errs, err := quorumlab(t, script, withLab(t, "play", "--strict", "--members", "1", "--snapshot", backupOf37)...)
	if err != nil || !strings.HasSuffix(out, "/app/1\nv1\n") {
		t.Errorf("error %v, output:\n%s%s", err, out, errs)
	}
	if out, _, err := quorumlab(t, "", "snapshot", "check", backupOf37); err != nil || strings.Contains(out, "formats") {
		t.Errorf("error %v, report:\n%s", err, out)
	}
}

func TestEtcdVersionIsRefused(t *testing.T) {
	needSite(t)
	for line, want := range map[string]string{
		"play --etcd-version 3.5":                                   "--etcd-version: expected 3.6 or",
		"play --etcd-version 3.7 --topology kubeadm":                "cannot be combined with a topology",
		"play --etcd-version 3.7 --exercise split-six":              "cannot be used with --exercise",
		"up --etcd-version latest -- go":                            "--etcd-version: expected 3.6 or",
		"up --etcd-version 3.7 --exercise exact-counter -- go":      "cannot be used with an exercise",
		"up --etcd-version 3.6 --snapshot " + backupOf37 + " -- go": "members of 3.6 cannot start with it",
	} {
		if _, _, err := quorumlab(t, "", strings.Fields(line)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", line, err, want)
		}
	}
}
