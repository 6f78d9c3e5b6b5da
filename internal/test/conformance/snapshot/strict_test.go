package snapshot

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"golang.org/x/crypto/bcrypt"

	"quorumlab/internal/backup"
	"quorumlab/internal/test/simtest"
)

var le = binary.LittleEndian

const rootPassword = "made-up"

// source is a backup of a real member, and what that member served.
type source struct {
	name     string
	from     release
	snapshot []byte
	database []byte // a copy of member/snap/db
	data     string
}

func connect(ctx context.Context, endpoint string) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{
		Context: ctx, Endpoints: []string{endpoint}, Username: "root", Password: rootPassword, Logger: zap.NewNop(),
	})
}

// served returns everything that a client sees of the live keys.
func served(ctx context.Context, c *clientv3.Client) (string, error) {
	all, err := c.Get(ctx, "", clientv3.WithPrefix())
	if err != nil {
		return "", err
	}
	return fmt.Sprint(all.Kvs), nil
}

// sources takes one member through the states that matter to a restore. Sound ones are listed several times.
func sources(t *testing.T, r release) (all []source) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	dir := filepath.Join(t.TempDir(), "etcd")
	endpoint, stop, err := r.serve(ctx, dir)
	defer stop()
	c := ok(connect(ctx, ok(endpoint, err)))
	defer c.Close()
	// A new member may serve for 4 seconds before it has a cluster version, and a downgrade crashes it until then. It
	// reports the storage version 3.5 meanwhile, and its own only after it has the cluster version.
	for ok(c.Status(ctx, endpoint)).StorageVersion != r.series+".0" {
		time.Sleep(10 * time.Millisecond)
	}
	add := func(name string, weight int) {
		s := source{name: name, from: r, snapshot: save(t, c), data: ok(served(ctx, c))} // saving also commits
		s.database = ok(os.ReadFile(filepath.Join(dir, "member/snap/db")))
		all = append(all, slices.Repeat([]source{s}, weight)...)
	}
	for i := range 300 {
		ok(c.Put(ctx, fmt.Sprint("/k/", i%120), fmt.Sprint("value ", i)))
	}
	add("never compacted", 2)
	ok(c.Compact(ctx, 200, clientv3.WithCompactPhysical()))
	ok(c.Delete(ctx, "/k/1", clientv3.WithPrefix()))
	ok(c.Put(ctx, "/leased", strings.Repeat("v", 5000), clientv3.WithLease(ok(c.Grant(ctx, 3600)).ID)))
	ok(c.MemberRemove(ctx, ok(c.MemberAddAsLearner(ctx, []string{"http://127.0.0.2:0"})).Member.ID))
	ok(c.UserAdd(ctx, "root", rootPassword))
	ok(c.UserGrantRole(ctx, "root", "root"))
	ok(c.RoleAdd(ctx, "reader"))
	ok(c.RoleGrantPermission(ctx, "reader", "a", "b", clientv3.PermissionType(clientv3.PermRead)))
	ok(c.UserAdd(ctx, "jane", rootPassword))
	ok(c.UserGrantRole(ctx, "jane", "reader"))
	add("compacted", 6)
	member := ok(c.MemberList(ctx)).Members[0].ID
	for _, kind := range []pb.AlarmType{pb.AlarmType_NOSPACE, pb.AlarmType_CORRUPT} {
		data := all[len(all)-1].data // a member with a CORRUPT alarm serves no reads
		alarm := &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: member, Alarm: kind}
		ok(pb.NewMaintenanceClient(c.ActiveConnection()).Alarm(ctx, alarm))
		snapshot := save(t, c)
		all = append(all, source{kind.String(), r, snapshot, withoutSum(snapshot), data})
		ok(c.AlarmDisarm(ctx, &clientv3.AlarmMember{}))
	}
	ok(c.AuthEnable(ctx))
	c = ok(connect(ctx, endpoint))
	defer c.Close()
	add("authentication", 6)
	previous := map[string]string{"3.6": "3.5", "3.7": "3.6"}[r.series]
	ok(c.Downgrade(ctx, clientv3.DowngradeEnable, previous))
	add("downgrading", 2)
	return all
}

// strict checks a file as `snapshot check --strict` does. The report is nil if the file does not unpack.
func strict(ctx context.Context, file io.ReaderAt, size int64, allowed ...string) (*backup.Report, backup.Strict) {
	var unpacked bytes.Buffer
	var others backup.Others
	found, err := backup.Extract(ctx, &unpacked, file, size, backup.ExtractOptions{Limit: backup.MaxBytes, Inspect: others.Inspect})
	if err != nil {
		return nil, backup.Strict{Failed: []string{backup.KindArchive}}
	}
	if found.Format != "" {
		file = bytes.NewReader(unpacked.Bytes())
	}
	report := ok(backup.Check(ctx, file, found.Bytes, nil))
	report.AddArchive(found, &others)
	return report, report.Strict(allowed)
}

// use restores a file, reads every key, writes one and compacts.
func (r release) use(t *testing.T, file string, flags ...string) (data string, err error) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	dir := filepath.Join(t.TempDir(), "restored")
	if err := r.restore(ctx, file, dir, flags...); err != nil {
		return "", err
	}
	endpoint, stop, err := r.serve(ctx, dir)
	defer stop()
	if err != nil {
		return "", err
	}
	c, err := connect(ctx, endpoint)
	if err != nil {
		return "", fmt.Errorf("login: %w", err)
	}
	defer c.Close()
	if data, err = served(ctx, c); err != nil {
		return "", fmt.Errorf("read: %w", err)
	}
	put, err := c.Put(ctx, "/new", strings.Repeat("v", 1<<20))
	if err != nil {
		return "", fmt.Errorf("write: %w", err)
	}
	if _, err := c.Compact(ctx, put.Header.Revision, clientv3.WithCompactPhysical()); err != nil {
		return "", fmt.Errorf("compact: %w", err)
	}
	return data, nil
}

// hasOtherPassword reports whether root's hash is well-formed, but of another password. That is changed data.
func hasOtherPassword(file string) bool {
	db := ok(bbolt.Open(file, 0o600, &bbolt.Options{ReadOnly: true}))
	defer db.Close()
	var root authpb.User
	ok(0, db.View(func(tx *bbolt.Tx) error {
		if users := tx.Bucket([]byte("authUsers")); users != nil {
			return root.Unmarshal(users.Get([]byte("root")))
		}
		return nil
	}))
	return bcrypt.CompareHashAndPassword(root.Password, []byte(rootPassword)) == bcrypt.ErrMismatchedHashAndPassword
}

// trial is one backup, as its seed determines it.
type trial struct {
	source  source
	packing packing
	packed  []byte
	isCopy  bool // of member/snap/db, checked with --allow no-checksum and restored with --skip-hash-check
	// unsigned means that no checksum covers the change. A changed value is then as good as any other to a check.
	unsigned bool
}

func newTrial(t *testing.T, all []source, seed int) trial {
	random := rand.New(rand.NewPCG(uint64(seed), 1))
	c := trial{source: pick(random, all...), packing: pick(random, packings...), isCopy: random.IntN(8) == 0}
	m := mutations[seed%len(mutations)]
	c.unsigned = m.atSource || c.isCopy
	file := c.source.snapshot
	if c.isCopy && !m.atSource {
		file = c.source.database
	}
	file = m.apply(t, file, random)
	if c.isCopy && m.atSource {
		file = slices.Concat(withoutSum(file), make([]byte, 8*4096))
	}
	c.packed = c.packing.pack(file)
	if m.name == "none" && random.IntN(2) == 0 {
		c.packed = pick(random, flipBit(c.packed, random), c.packed[:random.IntN(len(c.packed))])
		m.name = "damaged archive"
	}
	t.Logf("%s from %s; %s; %s; copy: %t", c.source.name, c.source.from.series, m.name, c.packing.name, c.isCopy)
	return c
}

// run returns what --strict and etcd say, and fails the test if the former is wrong.
func (c trial) run(t *testing.T, judge release) string {
	var allowed, flags []string
	if c.isCopy {
		allowed, flags = []string{backup.KindNoChecksum}, []string{"--skip-hash-check"}
	}
	report, result := strict(t.Context(), bytes.NewReader(c.packed), int64(len(c.packed)), allowed...)
	if report != nil && report.NeedsEtcd().Series() == etcd37.series { // the version that the report tells its reader
		if simtest.Round() == 0 {
			t.Skip("only `make prove` builds etcd 3.7")
		}
		judge = etcd37
	}
	name := filepath.Join(t.TempDir(), "backup.db")
	var data string
	file, err := c.packing.unpack(c.packed)
	if err == nil {
		ok(0, os.WriteFile(name, file, 0o600))
		data, err = judge.use(t, name, flags...)
	}
	t.Logf("--strict: %v; etcd %s: %v", result.Failed, judge.series, err)
	switch {
	case !result.Passed && err != nil:
		return "fails, unusable"
	case !result.Passed && data != c.source.data:
		return "fails, other data"
	case !result.Passed && bytes.Equal(file, c.source.snapshot) && bytes.Equal(c.packed, c.packing.pack(file)):
		t.Errorf("an unchanged snapshot that etcd can use fails: %+v", report.Warnings)
		return "FAILS, UNCHANGED"
	case !result.Passed:
		return "fails, same data"
	case c.unsigned && errors.Is(err, rpctypes.ErrAuthFailed) && hasOtherPassword(name):
		return "passes, other data that no checksum covers"
	case err != nil:
		t.Errorf("it passes, but etcd cannot use it: %v", err)
		return "PASSES, UNUSABLE"
	case data == c.source.data:
		return "passes, same data"
	case c.unsigned:
		return "passes, other data that no checksum covers"
	}
	t.Error("it passes, but etcd serves other data")
	return "PASSES, OTHER DATA"
}

// TestStrictPassesOnlyWhatEtcdCanUse prints its counts with -v. `make prove` adds etcd 3.7, also for files from 3.6.
func TestStrictPassesOnlyWhatEtcdCanUse(t *testing.T) {
	all := sources(t, etcd36)
	if simtest.Round() > 0 {
		all = append(all, sources(t, etcd37)...)
	}
	var mu sync.Mutex
	counts := map[string]int{}
	t.Cleanup(func() {
		for _, outcome := range slices.Sorted(maps.Keys(counts)) {
			t.Logf("%5d %s", counts[outcome], outcome)
		}
	})
	from, to := simtest.Seeds(0, 2*len(mutations), 600)
	for seed := from; seed < to; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			t.Parallel()
			c := newTrial(t, all, seed)
			judge := c.source.from
			if simtest.Round() > 0 && seed/len(mutations)%4 == 0 {
				judge = etcd37
			}
			outcome := c.run(t, judge)
			mu.Lock()
			defer mu.Unlock()
			counts[outcome]++
		})
	}
}

func sealMeta(meta []byte) {
	sum := fnv.New64a()
	ok(sum.Write(meta[16:72]))
	le.PutUint64(meta[72:], sum.Sum64())
}

// TestStrictKnowsTheQuota adds free pages to a snapshot. Each restore writes 2 GiB, so only `make prove` runs it.
func TestStrictKnowsTheQuota(t *testing.T) {
	if simtest.Round() == 0 {
		t.Skip("set PROVE")
	}
	for _, r := range []release{etcd36, etcd37} {
		database := withoutSum(sources(t, r)[0].snapshot)
		for size, usable := range map[int64]bool{2<<30 - 8<<20 - 4096: true, 2 << 30: false} {
			t.Run(fmt.Sprint(r.series, "/", size), func(t *testing.T) {
				for _, meta := range [][]byte{database, database[4096:]} {
					le.PutUint64(meta[56:], uint64(size/4096))
					sealMeta(meta)
				}
				file := ok(os.Create(filepath.Join(t.TempDir(), "large.db")))
				defer file.Close()
				ok(file.Write(database))
				ok(0, file.Truncate(size))
				sum := sha256.New()
				ok(io.Copy(sum, io.NewSectionReader(file, 0, size)))
				ok(file.WriteAt(sum.Sum(nil), size))
				_, result := strict(t.Context(), file, size+sha256.Size)
				if _, err := r.use(t, file.Name()); result.Passed != usable || (err == nil) != usable {
					t.Errorf("--strict: %v; etcd: %v", result.Failed, err)
				}
			})
		}
	}
}
