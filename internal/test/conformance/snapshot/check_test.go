package snapshot

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"go.etcd.io/bbolt"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	etcdutl "go.etcd.io/etcd/etcdutl/v3/snapshot"
	"go.uber.org/zap"

	"quorumlab/internal/backup"
	"quorumlab/internal/test/simtest"
)

func check(t *testing.T, file []byte) *backup.Report {
	return ok(backup.Check(t.Context(), bytes.NewReader(file), int64(len(file)), nil))
}

// agree requires a file to be intact, and to have the figures that etcdutl prints.
func agree(t *testing.T, file []byte) (*backup.Report, string) {
	t.Helper()
	r := check(t, file)
	if !r.Intact {
		t.Fatalf("%+v", r.Problems)
	}
	name := filepath.Join(t.TempDir(), "snapshot.db")
	ok(0, os.WriteFile(name, file, 0o600))
	s := ok(etcdutl.NewV3(zap.NewNop()).Status(name))
	got := fmt.Sprintln(r.Hash, r.Revision, r.Keys, r.Space.DatabaseBytes)
	if want := fmt.Sprintf("%x %d %d %d\n", s.Hash, s.Revision, s.TotalKey, s.TotalSize); got != want {
		t.Fatalf("got %swant %s", got, want)
	}
	return r, name
}

func save(t *testing.T, c *clientv3.Client) []byte {
	return ok(io.ReadAll(ok(c.SnapshotWithVersion(t.Context())).Snapshot))
}

func withSum(database []byte) []byte {
	sum := sha256.Sum256(database)
	return slices.Concat(database, sum[:])
}

// withFreelist returns a snapshot that stores its list of free pages, as etcd does on systems other than Linux.
func withFreelist(t *testing.T, snapshot []byte) []byte {
	name := filepath.Join(t.TempDir(), "db")
	ok(0, os.WriteFile(name, snapshot[:len(snapshot)-sha256.Size], 0o600))
	db := ok(bbolt.Open(name, 0o600, &bbolt.Options{NoSync: true}))
	defer db.Close()
	var out bytes.Buffer
	ok(0, db.View(func(tx *bbolt.Tx) error { return tx.Copy(&out) }))
	return withSum(out.Bytes())
}

// TestCheckGivesTrueAdvice follows the report's advice about Secrets and alarms on a real etcd.
func TestCheckGivesTrueAdvice(t *testing.T) {
	ctx, dir := t.Context(), filepath.Join(t.TempDir(), "etcd")
	c := startEtcd(t, dir, "", "")
	secrets := func() backup.Secrets {
		r, _ := agree(t, save(t, c))
		return r.Secrets
	}
	putAll := func(header string) (revision int64) {
		for i := range 20 {
			revision = ok(c.Put(ctx, fmt.Sprint("/registry/secrets/shop/", i), header+strings.Repeat("x", 3000))).Header.Revision
		}
		return revision
	}
	putAll("k8s\x00\n\x0c\n\x02v1\x12\x06Secret")
	revision := putAll("k8s:enc:aescbc:v1:key1:")
	if s := secrets(); s.Status != "encrypted" || s.UnencryptedInHistory != 20 {
		t.Errorf("after encrypting: %+v", s)
	}
	ok(c.Compact(ctx, revision, clientv3.WithCompactPhysical()))
	if s := secrets(); s.UnencryptedInHistory != 0 || s.UnencryptedInFreePages == 0 {
		t.Errorf("after compacting: %+v", s)
	}
	ok(c.Defragment(ctx, c.Endpoints()[0]))
	if s := secrets(); s.Encrypted != 20 || s.UnencryptedInFreePages != 0 {
		t.Errorf("after defragmenting: %+v", s)
	}

	member := ok(c.MemberList(ctx)).Members[0].ID
	alarm := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: member, Alarm: pb.AlarmType_NOSPACE}
	ok(pb.NewMaintenanceClient(c.ActiveConnection()).Alarm(ctx, alarm))
	r, name := agree(t, save(t, c))
	if want := []backup.Alarm{{Member: fmt.Sprintf("%x", member), Type: "NOSPACE"}}; !slices.Equal(r.Alarms, want) ||
		r.Members[0].ID != want[0].Member || r.CompactedRevision != revision {
		t.Errorf("%+v", r.Contents)
	}
	restored := startEtcd(t, restore(t, name), "", "")
	if _, err := restored.Put(ctx, "a", "1"); err == nil {
		t.Error("the restored cluster accepts writes")
	}
	ok(restored.AlarmDisarm(ctx, &clientv3.AlarmMember{}))
	ok(restored.Put(ctx, "a", "1"))

	bumped := filepath.Join(t.TempDir(), "bumped")
	ok(0, etcdutl.NewV3(zap.NewNop()).Restore(etcdutl.RestoreConfig{
		SnapshotPath: name, Name: "default", OutputDataDir: bumped, PeerURLs: []string{peerURL},
		InitialCluster: "default=" + peerURL, RevisionBump: 1000, MarkCompacted: true,
	}))
	for _, dir := range []string{dir, bumped} {
		if r, _ := agree(t, ok(os.ReadFile(filepath.Join(dir, "member/snap/db")))); r.Checksum != backup.ChecksumAbsent {
			t.Errorf("the database has the checksum %q", r.Checksum)
		}
	}
}

// damage changes a snapshot as a bad disk under etcd would, so the result has a correct checksum.
func damage(snapshot []byte, random *rand.Rand) []byte {
	const page = 4096
	b := bytes.Clone(snapshot[:len(snapshot)-sha256.Size])
	anyPage := func() []byte { return b[random.IntN(len(b)/page)*page:][:page] }
	flip := func(part []byte) { part[random.IntN(len(part))] ^= 1 << random.IntN(8) }
	switch random.IntN(8) {
	case 0:
		clear(anyPage()[random.IntN(8)*512:][:512])
	case 1:
		copy(anyPage()[8:], anyPage()[8:]) // with the right page number
	case 2, 3:
		flip(anyPage()[:64])
	case 4:
		flip(anyPage())
	default: // the root page, which includes the small buckets
		flip(bytes.TrimRight(b[binary.LittleEndian.Uint64(b[32:])*page:][:page], "\x00"))
	}
	return withSum(b)
}

// TestEtcdAcceptsWhatIsCalledIntact damages snapshots. If etcd crashes on one, run with -v to see the seed.
func TestEtcdAcceptsWhatIsCalledIntact(t *testing.T) {
	ctx, c := t.Context(), startEtcd(t, filepath.Join(t.TempDir(), "etcd"), "", "")
	for i := range 400 {
		ok(c.Put(ctx, fmt.Sprint("/k/", i%150), "v"))
	}
	ok(c.Compact(ctx, 100, clientv3.WithCompactPhysical()))
	ok(c.Delete(ctx, "/k/1", clientv3.WithPrefix()))
	ok(c.Put(ctx, "/leased", strings.Repeat("v", 5000), clientv3.WithLease(ok(c.Grant(ctx, 3600)).ID)))
	ok(c.UserAddWithOptions(ctx, "jane", "", &clientv3.UserAddOptions{NoPassword: true}))
	ok(c.RoleAdd(ctx, "reader"))
	ok(c.RoleGrantPermission(ctx, "reader", "a", "b", clientv3.PermissionType(clientv3.PermReadWrite)))
	ok(c.UserGrantRole(ctx, "jane", "reader"))
	originals := [][]byte{save(t, c)}
	originals = append(originals, withFreelist(t, originals[0]))
	original, _ := agree(t, originals[0])
	agree(t, originals[1])

	from, to := simtest.Seeds(0, 60, 1500)
	for seed := from; seed < to; seed++ {
		file := damage(originals[seed%2], rand.New(rand.NewPCG(uint64(seed), 0)))
		r := check(t, file)
		if !r.Intact || slices.ContainsFunc(r.Warnings, func(w backup.Finding) bool { return w.Kind == backup.KindVersion }) {
			continue // a file that claims to be from a later etcd is not for this one
		}
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			_, name := agree(t, file)
			if r.Hash == original.Hash { // the damage is in unused bytes
				return
			}
			t.Parallel()
			restored := startEtcd(t, restore(t, name), "", "")
			if keys := ok(restored.Get(t.Context(), "", clientv3.WithPrefix())).Count; keys != r.Keys {
				t.Errorf("etcd has %d keys, and the report %d", keys, r.Keys)
			}
			ok(restored.Compact(t.Context(), ok(restored.Put(t.Context(), "a", "1")).Header.Revision, clientv3.WithCompactPhysical()))
		})
	}
}
