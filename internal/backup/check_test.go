package backup

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"hash/fnv"
	"io"
	"math/rand/v2"
	"os"
	"runtime"
	"slices"
	"strings"
	"testing"
	"unicode"

	"quorumlab/internal/backup/bolt"
	"quorumlab/internal/test/simtest"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
)

const page = bolt.PageBytes

// kubernetesSnapshot is from etcd 3.6.16 under kube-apiserver 1.34.3. Its ten Secrets have made-up passwords.
func kubernetesSnapshot(t testing.TB) []byte { return fixture(t, "kubernetes") }

func fixture(t testing.TB, name string) []byte {
	compressed, err := os.ReadFile("testdata/" + name + ".db.gz")
	if err != nil {
		t.Fatal(err)
	}
	z, _ := gzip.NewReader(bytes.NewReader(compressed))
	file, _ := io.ReadAll(z)
	return file
}

// snapshotOf writes a revision for each "KEY=VALUE", and a tombstone for each "KEY".
func snapshotOf(meta snapfile.Meta, writes ...string) []byte {
	var out bytes.Buffer
	_, _ = snapfile.Stream(&out, meta, func(yield func(snapfile.Revision) bool) {
		for i, write := range writes {
			key, value, isPut := strings.Cut(write, "=")
			kv := &api.KeyValue{Key: []byte(key), Value: []byte(value), ModRevision: int64(i + 2)}
			yield(snapfile.Revision{Main: kv.ModRevision, Tombstone: !isPut, KV: kv})
		}
	})
	return out.Bytes()
}

func check(t *testing.T, file []byte) *Report {
	t.Helper()
	r, err := Check(t.Context(), bytes.NewReader(file), int64(len(file)), nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func kinds(findings []Finding) string {
	var all []string
	for _, f := range findings {
		all = append(all, f.Kind)
	}
	return strings.Join(all, " ")
}

// output is everything that a user can see of a report.
func output(r *Report) string {
	asJSON, _ := json.Marshal(r)
	return fmt.Sprint(string(asJSON), r.Sections())
}

// The figures are those of `etcdutl snapshot status`.
func TestKubernetesSnapshot(t *testing.T) {
	r := check(t, kubernetesSnapshot(t))
	got := fmt.Sprintln(r.Intact, r.Checksum, r.Hash, r.Revision, r.Keys, r.Space.DatabaseBytes, len(r.Members), r.Secrets)
	if want := "true valid 1eb09a81 239 223 278528 3 {unencrypted 10 0 [] 0 0}\n"; got != want {
		t.Errorf("got  %swant %s", got, want)
	}
	i := slices.IndexFunc(r.Space.Groups, func(g Group) bool { return g.Resource == "configmaps" })
	if g := r.Space.Groups[i]; g.Keys != 10 || g.HistoryRevisions != 2 { // one was deleted
		t.Errorf("%+v", g)
	}
}

// Each file was saved after a compaction, a deletion, a lease, a removed learner and `auth enable`. The hash, the
// revision and the number of keys are those of `etcdutl snapshot status`.
func TestSnapshotsOfEarlierVersions(t *testing.T) {
	for version, hash := range map[string]string{"3.4.23": "f0c6914d", "3.5.21": "d154a38a"} {
		r := check(t, fixture(t, "etcd-"+version))
		if !r.Intact || len(r.Warnings) > 0 {
			t.Fatalf("%s: %+v %+v", version, r.Problems, r.Warnings)
		}
		got := fmt.Sprintln(r.Hash, r.Revision, r.Keys, r.CompactedRevision, r.Leases, len(r.Members), r.AuthEnabled)
		if want := hash + " 23 8 10 1 1 true\n"; got != want || !strings.Contains(output(r), "etcd version "+version[:3]) {
			t.Errorf("%s: want %s%s", version, want, output(r))
		}
	}
}

func TestDamage(t *testing.T) {
	good := kubernetesSnapshot(t)
	copied, le := good[:len(good)-sha256.Size], binary.LittleEndian
	root := int(le.Uint64(good[32:])) * page
	branch := int(le.Uint64(good[root+bytes.Index(good[root:], []byte("3.6.0key"))+8:])) * page
	leaf := int(le.Uint64(good[branch+16+16+8:])) * page // the second
	with := func(file []byte, at int, b ...byte) []byte { return slices.Concat(file[:at], b, file[at+len(b):]) }
	inRoot := func(old, new string) []byte {
		return with(copied, root+bytes.Index(good[root:], []byte(old)), []byte(new)...)
	}
	firstKey := leaf + 16 + int(le.Uint32(good[leaf+16+4:]))
	separator := branch + 32 + int(le.Uint32(good[branch+32:]))
	var other bytes.Buffer
	_, _ = bolt.Write(&other, []bolt.Bucket{{Name: "v1", Pairs: func(func(_, _ []byte) bool) {}}}, nil)
	for _, test := range []struct {
		name           string
		file           []byte
		problems, text string
	}{
		{"copy of member/snap/db", slices.Concat(copied, make([]byte, 8*page)), "", "no checksum"},
		{"one meta page", with(copied, 40, 1), "", "One of the two meta pages"},
		{"later version", inRoot("3.6.0", "3.9"), "", "from etcd 3.9"},
		{"empty", nil, "truncated", "is empty"},
		{"one page", good[:page], "truncated", "only 4,096 bytes"},
		{"half", good[:140_000], "truncated", "it has 140,000 bytes, but its database has 278,528"},
		{"half a checksum", good[:len(good)-16], "length", "The data is unchanged, so `--skip-hash-check`"},
		{"little of a checksum", good[:len(good)-30], "length", "As a last resort, `--skip-hash-check`"},
		{"appended text", slices.Concat(good, []byte("Snapshot saved\n")), "length", "`head -c 278560`"},
		{"appended sector", slices.Concat(good, make([]byte, 512)), "length", "512 bytes after its checksum"},
		{"appended and changed", slices.Concat(with(good, len(good)-1, 0), []byte("\n")), "length", "As a last resort"},
		{"padded", padded(good, 64<<10), "", "padded after its checksum"},
		{"padded and changed", padded(with(good, len(good)-1, 0), 64<<10), "checksum", `"checksum":"mismatch"`},
		{"padded to a sector and changed", padded(with(good, len(good)-1, 0), 512), "length checksum", `"checksum":"mismatch"`},
		{"padded within the checksum", padded(good[:len(good)-16], page), "checksum", "does not match"},
		{"banner", slices.Concat([]byte("Welcome\n"), good), "length", "`tail -c +9`"},
		{"checksum", with(good, len(good)-1, 0), "checksum", "--skip-hash-check"},
		{"text", []byte("Error: context deadline exceeded"), "not-a-database", "not an etcd snapshot"},
		{"SQLite", []byte("SQLite format 3\x00"), "not-a-database", "k3s"},
		{"another program", other.Bytes(), "not-a-database", "another program"},
		{"zeros", make([]byte, 8*page), "pages", "starts with zeros"},
		{"both meta pages", with(with(copied, 40, 1), page+40, 1), "pages", "both of its meta pages"},
		{"zeroed page", with(good, leaf, make([]byte, page)...), "checksum pages", fmt.Sprintf("page %d contains only zeros", leaf/page)},
		{"overflow", with(copied, leaf+15, 0x7f), "pages", "invalid header"},
		{"lost key", with(copied, leaf+10, good[leaf+10]-1), "pages", "invalid list of keys"},
		{"nested bucket", with(copied, leaf+16, 1), "pages", "invalid list of keys"},
		{"index too high", with(copied, separator+16, 1), "pages", "do not match the index"},
		{"index too low", with(copied, separator+7, good[separator+7]-1), "pages", "do not match the index"},
		{"first key of the index too low", with(copied, branch+16+int(le.Uint32(good[branch+16:]))+7, 0), "", `"kind":"index"`},
		{"value", with(copied, firstKey+17, 0xff), "records", "1 invalid record, starting with the one after revision"},
		{"member", inRoot(`"peerURLs":[`, `"peerURLs":{`), "records", "in the bucket `members`"},
		{"version", inRoot("3.6.0", "3.6,"), "records", "in the bucket `cluster`"},
		{"bucket name", inRoot("3.6.0key", "3.6.0kex"), "records", "lacks the bucket"},
	} {
		r := check(t, test.file)
		if kinds(r.Problems) != test.problems || r.Intact != (test.problems == "") || !strings.Contains(output(r), test.text) {
			t.Errorf("%s: %+v %+v", test.name, r.Problems, r.Warnings)
		}
	}
}

func TestTruncatedSnapshotIsNotSaidToLackAChecksum(t *testing.T) {
	if r := check(t, kubernetesSnapshot(t)[:10*page]); r.Checksum != ChecksumUnknown || len(r.Warnings) > 0 {
		t.Errorf("%+v", r)
	}
}

func TestSnapshotWithoutKeysHasAWarning(t *testing.T) {
	if r := check(t, snapshotOf(snapfile.Meta{})); !r.Intact || kinds(r.Warnings) != "no-keys" {
		t.Errorf("%+v", r)
	}
}

func TestGroups(t *testing.T) {
	many := func(n int, format string) (writes []string) {
		for i := range n {
			writes = append(writes, fmt.Sprintf(format, i))
		}
		return writes
	}
	for _, test := range []struct {
		writes []string
		want   string // NAME:KEYS+HISTORY for each group
	}{
		{[]string{"/app/a/1=", "/app/a/1=", "/app/a/2=", "/app/a/2", "/app/b=", "cache:x=", "plain="},
			"(no prefix):1+0 /app/:1+0 /app/a/:1+3 cache::1+0"},
		{many(maxSubgroups+1, "/users/%d/name="), "/users/:101+0"},
		{[]string{"/registry/web/1=10.1.2.3"}, "/registry/web/:1+0"},
		{[]string{"/\x1b[2J\xff/a="}, `/\x1b[2J\xff/:1+0`},
		{[]string{"/registry/minions/n=k8s\x00", "/registry/services/specs/a/b=", "/registry/services/endpoints/a/b=",
			"/registry/cert-manager.io/issuers/a/b=", "/registry/clusterroles/system:a=", "/registry/health="},
			"/registry/:1+0 clusterroles:1+0 endpoints:1+0 issuers.cert-manager.io:1+0 nodes:1+0 services:1+0"},
		{[]string{`/kubernetes.io/pods/a/b={"apiVersion":"v1"}`, "/openshift.io/routes/a/b="}, "pods:1+0 routes:1+0"},
	} {
		var got []string
		for _, g := range check(t, snapshotOf(snapfile.Meta{}, test.writes...)).Space.Groups {
			if g.Resource != "" {
				g.Prefix = g.Resource
			}
			got = append(got, fmt.Sprintf("%s:%d+%d", g.Prefix, g.Keys, g.HistoryRevisions))
		}
		if slices.Sort(got); strings.Join(got, " ") != test.want {
			t.Errorf("got  %s\nwant %s", got, test.want)
		}
	}
	r := check(t, snapshotOf(snapfile.Meta{}, many(maxGroups+500, "/%d/a=")...))
	if g := r.Space.Groups[0]; g.Prefix != otherPrefixes || g.Keys != 500 || !strings.Contains(output(r), "(4,987 more) 4,987") {
		t.Errorf("%+v, %v", g, r.Sections())
	}
}

func TestSecrets(t *testing.T) {
	const a, b, aes = "/registry/secrets/n/a=", "/kubernetes.io/secrets/n/b=", "k8s:enc:aescbc:v1:key1:"
	const plain = protobufSecret + "hunter2"
	for _, test := range []struct {
		writes   []string
		free     string
		want     string
		warnings int
	}{
		{[]string{"/registry/configmaps/secrets/a=" + aes, "/registry/a.io/secrets/n/a=" + aes, "/app/secrets/n/a=1"}, "", "{none 0 0 [] 0 0}", 0},
		{[]string{a + plain, a + plain, b + `{"data":"hunter2"}`}, "", "{unencrypted 2 0 [] 1 0}", 1},
		{[]string{a + plain, b + aes + "hunter2"}, "", "{mixed 1 1 [{aescbc key1 1}] 0 0}", 1},
		{[]string{a + aes, a + "k8s:enc:kms:v2:vault:", b + "k8s:enc:hunter2:v1:hunter2:"}, "", "{encrypted 0 2 [{kms v2 vault 1} {unknown  1}] 0 0}", 0},
		{[]string{a + plain, a + aes}, "", "{encrypted 0 1 [{aescbc key1 1}] 1 0}", 1},
		{[]string{a + plain, strings.TrimSuffix(a, "=")}, "", "{none 0 0 [] 1 0}", 2},
		{[]string{a + aes}, plain + plain, "{encrypted 0 1 [{aescbc key1 1}] 0 2}", 1},
		{[]string{"/tenant/secrets/n/a=" + plain, "/tenant/secrets/n/b=" + aes}, "", "{mixed 1 1 [{aescbc key1 1}] 0 0}", 1},
	} {
		r := check(t, snapshotOf(snapfile.Meta{Free: []byte(test.free)}, test.writes...))
		if got := fmt.Sprint(r.Secrets); got != test.want || len(r.Warnings) != test.warnings || strings.Contains(output(r), "hunter2") {
			t.Errorf("%q: %s, %v", test.writes, got, r.Warnings)
		}
	}
}

func TestScanForPlainSecrets(t *testing.T) {
	const key, revisions = "/registry/secrets/n/a", "\x10\x02\x18\x83\x01\x20\x01"
	for text, want := range map[string]int64{
		protobufSecret: 1,
		jsonSecret:     1,
		key + revisions + "\x2a\x20" + protobufSecret:       1,
		key + revisions + "\x2a\x07hunter2":                 1,
		key + "\x12\x07hunter2":                             1, // in the WAL
		key + revisions + "\x2a\x20k8s:enc:aescbc:v1:key1:": 0,
		key + "\x12\x20k8s:enc:aescbc:v1:key1:":             0,
		key + "\x12\x15/registry/secrets/n/b\x00":           0, // the end of a range
		key + "\x00":                             0, // a tombstone
		"/app/secrets/n/a\x12\x07hunter2":        0,
		`{"kind":"Secret","name":"a reference"}`: 0,
	} {
		var scan scanner
		copies := int64(3 * scanBytes / len(text)) // so that some cross the end of the buffer
		if found := scan.plainSecrets(strings.NewReader(strings.Repeat(text+"\x00", int(copies)))); found != want*copies {
			t.Errorf("%q: found %d in %d copies", text, found, copies)
		}
	}
}

func TestSecretsOutsideTheRecords(t *testing.T) {
	empty := snapshotOf(snapfile.Meta{}, "a=1")
	laterPage := binary.LittleEndian.AppendUint64(nil, uint64(len(empty)/page))
	for name, file := range map[string][]byte{
		"all objects deleted": snapshotOf(snapfile.Meta{Free: []byte(jsonSecret)}, "a=1"),
		"after the last page": padded(slices.Concat(empty[:len(empty)-sha256.Size], laterPage, []byte(protobufSecret)), page),
	} {
		if r := check(t, file); !r.Intact || !strings.Contains(fmt.Sprint(r.Sections()), "1 unencrypted revision") {
			t.Errorf("%s: %s", name, output(r))
		}
	}
}

func TestKeyNames(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	for provider, names := range map[string][]string{
		"aescbc:v1": {"key1", "aescbckey", "aescbckey-2027-01-01T10:05:00Z", "aescbckey-2027-01-01T10:35:00Z",
			"aescbckey-2027-01-01T10:05:00+01:00", "key:2", "a:b:c", "key T10"},
		"secretbox:v1": {"key1", "secretboxkey-2027-01-01T10:05:00Z", "secretboxkey-2027-01-01T10:05:00-07:00", "prod:2027-01"},
		"kms:v1":       {"vault", "arn:aws:kms:eu-west-1:123456789012:key/1234abcd"},
	} {
		for _, name := range names {
			for range 3000 { // about one ciphertext in 200 starts with text and a colon
				ciphertext := make([]byte, 64)
				_, _ = random.Read(ciphertext)
				if _, got := providerOf(append([]byte(provider+":"+name+":"), ciphertext...)); string(got) != name {
					t.Fatalf("%s: got %q, want %q", provider, got, name)
				}
			}
		}
	}
}

// withPages adds free pages to a copy of member/snap/db, and returns it as a sparse file.
func withPages(database []byte, pages int64) io.ReaderAt {
	database = bytes.Clone(database)
	for _, meta := range [][]byte{database, database[page:]} {
		binary.LittleEndian.PutUint64(meta[56:], uint64(pages))
		sum := fnv.New64a()
		_, _ = sum.Write(meta[16:72])
		binary.LittleEndian.PutUint64(meta[72:], sum.Sum64())
	}
	return sparse(database)
}

type sparse []byte

func (s sparse) ReadAt(p []byte, at int64) (int, error) {
	clear(p[copy(p, s[min(at, int64(len(s))):]):])
	return len(p), nil
}

func TestQuota(t *testing.T) {
	file := snapshotOf(snapfile.Meta{}, "a=1")
	for size, want := range map[int64]string{2000 << 20: "no-checksum", 540_000 * page: "no-checksum quota"} {
		r, err := Check(t.Context(), withPages(file[:len(file)-sha256.Size], size/page), size, nil)
		if err != nil || !r.Intact || kinds(r.Warnings) != want {
			t.Errorf("%d bytes: %+v, %v", size, r, err)
		}
	}
}

func padded(file []byte, block int) []byte {
	return slices.Concat(file, make([]byte, block-len(file)%block))
}

func smallSnapshot() []byte {
	meta := snapfile.Meta{
		Version: "3.6.0", CompactRevision: 2, Leases: []snapfile.Lease{{ID: 1, TTL: 5}}, Removed: []uint64{2},
		Members: []*api.Member{{ID: 1, Name: "\x1b[2J", PeerURLs: []string{"\a"}}}, Alarms: []*api.AlarmMember{{MemberID: 1, Alarm: 1}},
		Auth: api.AuthState{Enabled: true, Users: []*api.AuthUser{{Name: "root", Password: []byte("hunter2")}}},
	}
	var writes []string
	for i := range 60 {
		writes = append(writes, fmt.Sprintf("/registry/secrets/n/%d=%s", i%40, strings.Repeat("hunter2/", 8)))
	}
	return snapshotOf(meta, writes...)
}

// requireSafe checks what must hold for the report of any file.
func requireSafe(t *testing.T, r *Report) {
	text := output(r)
	if strings.ContainsFunc(text, unicode.IsControl) || r.Intact != (len(r.Problems) == 0) || r.Intact && !r.Readable() ||
		r.Contents != nil && r.Space.OverheadBytes < 0 {
		t.Fatalf("%q", text)
	}
}

func TestDamageRevealsNoValue(t *testing.T) {
	good := smallSnapshot()
	if r := check(t, good); !r.Intact || kinds(r.Warnings) != "auth alarm unencrypted-secrets" || !r.AuthEnabled || r.Users != 1 {
		t.Fatal(output(r))
	}
	from, to := simtest.Seeds(0, 500, 20_000)
	for seed := from; seed < to; seed++ {
		file, random := bytes.Clone(good[:len(good)-sha256.Size]), rand.New(rand.NewPCG(uint64(seed), 0))
		file[2*page+random.IntN(len(file)-2*page)] = byte(random.Uint32())
		r := check(t, file)
		requireSafe(t, r)
		if text := output(r); strings.Contains(text, "hunter2") || strings.Contains(text, fmt.Sprintf("%x", "hunter2")) {
			t.Fatalf("seed %d: %s", seed, text)
		}
	}
}

func FuzzCheck(f *testing.F) {
	file := smallSnapshot()
	f.Add(file[:len(file)-sha256.Size])
	f.Fuzz(func(t *testing.T, file []byte) { requireSafe(t, check(t, file)) })
}

func TestMemoryDoesNotGrowWithValues(t *testing.T) {
	file := snapshotOf(snapfile.Meta{}, slices.Repeat([]string{"/a/b=" + strings.Repeat("v", 100_000)}, 160)...)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	r := check(t, file)
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; !r.Intact || allocated > 3<<20 {
		t.Errorf("allocated %d bytes for a file of %d; %v", allocated, len(file), r.Problems)
	}
}

func TestFailureToReadIsNotDamage(t *testing.T) {
	file := kubernetesSnapshot(t)
	if r, err := Check(t.Context(), bytes.NewReader(file[:200_000]), int64(len(file)), nil); err == nil {
		t.Errorf("a file that shrank: %+v", r)
	}
	for _, percent := range []int64{10, 60, 90} {
		ctx, cancel := context.WithCancel(t.Context())
		_, err := Check(ctx, bytes.NewReader(file), int64(len(file)), func(done, total int64) {
			if 100*done/total >= percent {
				cancel()
			}
		})
		if cancel(); err != context.Canceled {
			t.Errorf("canceled at %d%%: %v", percent, err)
		}
	}
}
