package backup

import (
	"archive/tar"
	"bytes"
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"quorumlab/lab/etcd/snapfile"
)

// checkTar checks the first entry of a tar file. Its arguments are pairs of a name and a content.
func checkTar(t *testing.T, entries ...string) *Report {
	t.Helper()
	var archive, snapshot bytes.Buffer
	w := tar.NewWriter(&archive)
	for i := 0; i < len(entries); i += 2 {
		_ = w.WriteHeader(&tar.Header{Name: entries[i], Size: int64(len(entries[i+1]))})
		_, _ = w.Write([]byte(entries[i+1]))
	}
	_ = w.Close()
	var others Others
	options := ExtractOptions{Limit: 1 << 20, Entry: entries[0], Inspect: others.Inspect}
	found, err := Extract(t.Context(), &snapshot, bytes.NewReader(archive.Bytes()), int64(archive.Len()), options)
	if err != nil {
		t.Fatal(err)
	}
	r := check(t, snapshot.Bytes())
	r.AddArchive(found, &others)
	return r
}

func encryptedSnapshot() string {
	return string(snapshotOf(snapfile.Meta{}, "/registry/secrets/n/a=k8s:enc:aescbc:v1:key1:0123456789abcdef"))
}

const encryptionConfig = `kind: EncryptionConfiguration
resources: [{resources: [secrets], providers: [{aescbc: {keys: [{name: key1, secret: hunter2}]}}]}]`

func TestOtherEntries(t *testing.T) {
	good := encryptedSnapshot()
	for _, test := range []struct{ name, content, warnings string }{
		{"README", "Restore with etcdutl", ""},
		{"backup.db.sha256", "0123  backup.db", ""},
		{"pki/ca.crt", "-----BEGIN CERTIFICATE-----", ""},
		{"issuer.yaml", "metadata: {name: a}\nref: {kind: Secret, name: b}", ""},
		{"older.db", good, ""},
		{"list.txt", "/registry/secrets/n/a\n\n/registry/secrets/n/b\nk8s:enc:aescbc:v1:", ""},
		{"dump.json", `{"kvs":[{"key":"L3JlZ2lzdHJ5L3NlY3JldHMvbi9h","version":1,"value":"azhzOmVuYzphZXNjYmM6djE6"}]}`, ""},
		{"__MACOSX/._backup.db", "\x00\x05\x16\x07", ""},
		{".metadata/etcd-snapshot-cp1-1790000000", "{}", ""},

		{"etcd-snapshot-cp1-1790043200", strings.Repeat("\x00", 40992), "archive"},
		{"on-demand-cp1.example.com-1790043200", "Error: context deadline exceeded", "archive"},
		{"Full-00000000-00000009-1790043200", "<Error>AccessDenied</Error>", "archive"},
		{"tuesday.db", "Error", "archive"},
		{"tuesday", good[:3*page], "archive"},
		{"tuesday", strings.Replace(good, "key1", "key2", 1), "archive"},
		{"key.txt", "aHVudGVyMg==", "archive"},
		{"enc.yaml", "\xff\xfek\x00i\x00n\x00d\x00", "archive"},

		{"member/wal/0-0.wal", "\x00", "wal"},
		{"member/snap/2-9.snap", "\x00", "wal"},
		{"member/wal/0-0.wal", strings.Repeat("\x00", 2*scanBytes) + protobufSecret + "hunter2", "wal unencrypted-secrets"},
		{"older.db", string(snapshotOf(snapfile.Meta{}, "/registry/secrets/n/a=hunter2")), "unencrypted-secrets"},
		{"all.yaml", "items:\n- data:\n    a: hunter2\n  kind: Secret\n", "unencrypted-secrets"},
		{"dump.json", `{"kvs":[{"key":"L3JlZ2lzdHJ5L3NlY3JldHMvbi9h","version":1,"value":"aHVudGVyMg=="}]}`, "unencrypted-secrets"},
		{"dump.txt", "/registry/secrets/n/a\nhunter2\n", "unencrypted-secrets"},
		{"all.json", `{"kind": "Secret", "stringData": {"a": "hunter2"}}`, "unencrypted-secrets"},

		{"enc.yaml", encryptionConfig, "encryption-key"},
		{"cluster.rkestate", fmt.Sprintf(`{"encryptionConfig": %q}`, encryptionConfig), "encryption-key"},
		{"server/token", "K10abcdef::server:hunter2\n", "encryption-key"},
		{"pki/ca.pem", "-----BEGIN RSA PRIVATE KEY-----\nhunter2", "private-key"},
		{"k3s/config.yaml", "token: K10abcdef::server:hunter2\n", "encryption-key"},
		{"talos.yaml", "secretboxEncryptionSecret: hunter2", "encryption-key"},
		{"a.yaml", "key: LS0tLS1CRUdJTiBFQyBQUklWQVRFIEtFWS0tLS0tCg==", "private-key"},
		{"b.yaml", "key: LS0tLS1CRUdJTiBSU0EgUFJJVkFURSBLRVktLS0tLQo=", "private-key"},
		{"c.yaml", "key: LS0tLS1CRUdJTiBFRDI1NTE5IFBSSVZBVEUgS0VZLS0tLS0K", "private-key"},
		{"admin.conf", "client-key-data: hunter2", "private-key"},
	} {
		r := checkTar(t, "backup.db", good, test.name, test.content)
		shown := fmt.Sprint(r.Sections())
		switch {
		case !r.Intact || kinds(r.Warnings) != test.warnings || r.Strict(nil).Passed != (test.warnings == ""):
			t.Errorf("%s: %+v", test.name, r.Warnings)
		case test.warnings != "" && !strings.Contains(shown, r.Warnings[0].Message):
			t.Errorf("%s: the warning is not shown: %s", test.name, shown)
		case test.warnings != "" && !strings.Contains(r.Warnings[0].Message, test.name):
			t.Errorf("%s is not named: %+v", test.name, r.Warnings)
		case test.warnings != "" && strings.Contains(shown, "All live Secrets"), strings.Contains(output(r), "hunter2"):
			t.Errorf("%s: %s", test.name, shown)
		}
	}
}

func TestTheNewestOfManyFailedBackupsIsNamed(t *testing.T) {
	entries := []string{"snapshot-100", encryptedSnapshot()}
	for i := range 3 * maxNames {
		entries = append(entries, fmt.Sprint("snapshot-", 101+i), "Error")
	}
	if message := checkTar(t, entries...).Warnings[0].Message; !strings.Contains(message, ": snapshot-130, ") ||
		!strings.HasSuffix(message, "and 20 more.") {
		t.Error(message)
	}
}

func FuzzOtherEntry(f *testing.F) {
	good := encryptedSnapshot()
	for _, content := range []string{encryptionConfig, "kind: Secret\ndata:", "/registry/secrets/a\x10\x01\x2a\x01a", good[:len(good)-sha256.Size]} {
		f.Add("a\x1b.yaml", content)
	}
	f.Fuzz(func(t *testing.T, name, content string) {
		var others Others
		for _, isSnapshot := range []bool{false, true} {
			others.Inspect(OtherFile{ArchiveEntry: ArchiveEntry{Name: name}, Snapshot: isSnapshot, Content: strings.NewReader(content)})
		}
	})
}
