package snapfile

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/etcd/api"
)

// history is the revisions of puts and deletions, one a transaction, from
// revision 2 on: "key=value" puts, "-key" deletes.
func history(ops ...string) []Revision {
	var revs []Revision
	live := map[string]*api.KeyValue{}
	for i, op := range ops {
		rev := int64(i + 2)
		if key, ok := strings.CutPrefix(op, "-"); ok {
			delete(live, key)
			revs = append(revs, Revision{Main: rev, Tombstone: true, KV: &api.KeyValue{Key: []byte(key)}})
			continue
		}
		key, value, _ := strings.Cut(op, "=")
		kv := &api.KeyValue{Key: []byte(key), CreateRevision: rev, ModRevision: rev, Version: 1, Value: []byte(value)}
		if old := live[key]; old != nil {
			kv.CreateRevision, kv.Version = old.CreateRevision, old.Version+1
		}
		live[key] = kv
		revs = append(revs, Revision{Main: rev, KV: kv})
	}
	return revs
}

func puts(format string, n int) (ops []string) {
	for i := 1; i <= n; i++ {
		ops = append(ops, fmt.Sprintf(format, i, i))
	}
	return ops
}

// Hashes that a real etcd 3.6.16 printed for the same history.
func TestHashKVRecorded(t *testing.T) {
	bump := int64(1000000004)
	for _, c := range []struct {
		name      string
		revs      []Revision
		rev, comp int64
		want      uint32
	}{
		{"disaster-recovery", history(append(puts("app/%d=v%d", 5), "app/1=v1b")...), 0, -1, 1374133480},
		{"snapshot-save-status", history(append(puts("snap/%d=value-%d", 5), "-snap/2")...), 0, -1, 2870167836},
		{"snapshot-save-status --rev=3", history(append(puts("snap/%d=value-%d", 5), "-snap/2")...), 3, -1, 3335308774},
		{"restore-bump-revision", append(history(puts("b/%d=v%d", 3)...),
			Revision{Main: bump, KV: &api.KeyValue{}},
			Revision{Main: bump + 1, KV: &api.KeyValue{Key: []byte("b/5"), CreateRevision: bump + 1, ModRevision: bump + 1, Version: 1, Value: []byte("x")}},
		), 0, bump, 1365524877},
	} {
		if got := HashKV(slices.Values(c.revs), c.rev, c.comp); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}

// A compacted store and one that is not yet have the same hash.
func TestHashKVIgnoresWhatCompactionRemoves(t *testing.T) {
	all := history("a=1", "a=2", "b=1", "-b", "a=3", "c=1")
	compacted := []Revision{all[1], all[4], all[5]} // at revision 5
	if x, y := HashKV(slices.Values(all), 0, 5), HashKV(slices.Values(compacted), 0, 5); x != y {
		t.Errorf("%d before, %d after", x, y)
	}
}

func sample() (Meta, []Revision) {
	return Meta{
		Version: "3.6.0", CompactRevision: 3, Index: 11, Term: 2,
		Members: []*api.Member{{ID: 6, Name: "m1", PeerURLs: []string{"http://10.0.0.11:2380"}, ClientURLs: []string{"http://10.0.0.11:2379"}}, {ID: 7, PeerURLs: []string{"x"}, IsLearner: true}},
		Removed: []uint64{9},
		Leases:  []Lease{{ID: 5, TTL: 60}},
		Auth: api.AuthState{
			Enabled: true, Revision: 4,
			Users: []*api.AuthUser{{Name: "alice", Password: []byte("hash"), Roles: []string{"r"}, Options: &api.UserAddOptions{}}},
			Roles: []*api.AuthRole{{Name: "r", Permissions: []*api.Permission{{PermType: api.PermReadWrite, Key: []byte("a"), RangeEnd: []byte{0}}}}},
		},
		Alarms: []*api.AlarmMember{{MemberID: 7, Alarm: 1}},
	}, history("a=1", "b=2", "a=3", "-b")
}

func write(t testing.TB, m Meta, revs []Revision) ([]byte, Info) {
	t.Helper()
	var b bytes.Buffer
	info, err := Write(&b, m, slices.Values(revs))
	if err != nil {
		t.Fatal(err)
	}
	return b.Bytes(), info
}

func TestRoundTrip(t *testing.T) {
	meta, revs := sample()
	b, info := write(t, meta, revs)
	if len(b) != 20480+32 || info.Bytes != int64(len(b)) || info.Revision != 5 {
		t.Errorf("%d bytes, %+v", len(b), info)
	}
	if err := Verify(b); err != nil {
		t.Error(err)
	}
	f, err := Read(b)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(f.Meta, meta) {
		t.Errorf("got  %+v\nwant %+v", f.Meta, meta)
	}
	if f.Size != 20480 || f.Revision != 5 || f.Keys != 1 || f.Entries != 4 || f.Latest() != 5 {
		t.Errorf("%+v", f)
	}
	if got := slices.Collect(f.Revisions()); !reflect.DeepEqual(got, revs) {
		t.Errorf("got  %+v\nwant %+v", got, revs)
	}
	if again, _ := write(t, f.Meta, slices.Collect(f.Revisions())); !bytes.Equal(again, b) {
		t.Error("written again, the file differs")
	}
}

func TestWriteIteratesOnce(t *testing.T) {
	meta, revs := sample()
	want, _ := write(t, meta, revs)
	var got bytes.Buffer
	var reused api.KeyValue
	_, err := Write(&got, meta, func(yield func(Revision) bool) {
		for ; len(revs) > 0; revs = revs[1:] {
			r, key, value := revs[0], reused.Key[:0], reused.Value[:0]
			reused = *r.KV
			reused.Key, reused.Value = append(key, r.KV.Key...), append(value, r.KV.Value...)
			r.KV = &reused
			yield(r)
		}
	})
	if err != nil || !bytes.Equal(got.Bytes(), want) {
		t.Errorf("the file differs, or %v", err)
	}
}

// legacySample is what the Write of release 77b16443 makes of sample.
func legacySample(t testing.TB) []byte {
	packed, err := os.ReadFile("testdata/77b16443.db.gz")
	if err != nil {
		t.Fatal(err)
	}
	r, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	b, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestDownloadOf13b49b9a(t *testing.T) {
	b, err := os.ReadFile("testdata/13b49b9a.db")
	if err != nil {
		t.Fatal(err)
	}
	f, err := Read(b)
	if err != nil {
		t.Fatal(err)
	}
	revs := slices.Collect(f.Revisions())
	if len(revs) != 1 || string(revs[0].KV.Key) != "/a" || string(revs[0].KV.Value) != "1" || len(f.Members) != 3 {
		t.Errorf("%+v has %+v", f, revs)
	}
}

func TestLegacyFormat(t *testing.T) {
	meta, revs := sample()
	b := legacySample(t)
	f, err := Read(b)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(f.Meta, meta) || !reflect.DeepEqual(slices.Collect(f.Revisions()), revs) ||
		f.Size != 20480 || f.Keys != 1 || f.Hash != 2015536281 {
		t.Errorf("%+v", f)
	}
	if _, err := Read(b[:4*PageBytes+50]); err != ErrDamaged {
		t.Errorf("truncated: %v", err)
	}
	if Verify(b) != nil || !Touch(b) || Verify(b) == nil || CheckPages(b) != nil {
		t.Error("Touch must change the checksum, and nothing else")
	}
	if b[PageBytes] = 7; CheckPages(b) == nil {
		t.Error("a meta page has the wrong number")
	}
}

func TestEmptyStore(t *testing.T) {
	b, _ := write(t, Meta{}, nil)
	f, err := Read(b)
	if err != nil || f.Revision != 0 || f.Keys != 0 || f.Latest() != 1 || len(slices.Collect(f.Revisions())) != 0 {
		t.Errorf("%+v, %v", f, err)
	}
}

func TestSizesAreWholePages(t *testing.T) {
	value := strings.Repeat("x", 1000)
	for n := range 40 {
		b, _ := write(t, Meta{}, history(puts("k%d="+value+"%d", n)...))
		if len(b)%PageBytes != SumBytes || Verify(b) != nil {
			t.Errorf("%d keys: %d bytes, %v", n, len(b), Verify(b))
		}
	}
}

// Each damage as the recorded scenario does it.
func TestDamage(t *testing.T) {
	meta, revs := sample()
	good, _ := write(t, meta, revs)
	want, _ := Read(good)
	for _, c := range []struct {
		name         string
		edit         func(b []byte) []byte
		verify, read error
	}{
		{"a byte of the last page", func(b []byte) []byte { b[len(b)-100] ^= 0xff; return b }, &SumError{}, nil},
		{"the last byte", func(b []byte) []byte { b[len(b)-1] ^= 0xff; return b }, &SumError{}, nil},
		{"no checksum", func(b []byte) []byte { return b[:len(b)-32] }, ErrMissingHash, nil},
		{"half", func(b []byte) []byte { return b[:len(b)-12000] }, ErrMissingHash, ErrDamaged},
		{"text", func([]byte) []byte { return []byte("this is not a snapshot\n") }, ErrShort, ErrInvalid},
		{"empty", func([]byte) []byte { return nil }, ErrShort, ErrInvalid},
		{"opened", func(b []byte) []byte { Touch(b); return b }, &SumError{}, nil},
	} {
		b := c.edit(bytes.Clone(good))
		err := Verify(b)
		if sum := (&SumError{}); errors.As(err, &sum) != errors.As(c.verify, &sum) || !errors.As(err, &sum) && err != c.verify {
			t.Errorf("%s: verify: %v", c.name, err)
		}
		f, err := Read(b)
		if err != c.read {
			t.Errorf("%s: read: %v", c.name, err)
		}
		if err == nil && f.Hash != want.Hash {
			t.Errorf("%s: another hash", c.name)
		}
	}
	if Touch([]byte("text")) {
		t.Error("text was touched")
	}
}

func TestSumErrorText(t *testing.T) {
	e := &SumError{}
	e.Want[0], e.Got[31] = 7, 8
	want := "expected sha256 [7 " + strings.TrimSpace(strings.Repeat("0 ", 31)) + "], got [" + strings.Repeat("0 ", 31) + "8]"
	if e.Error() != want {
		t.Error(e)
	}
}

type broken struct{}

func (broken) Write([]byte) (int, error) { return 0, io.ErrShortWrite }

func TestWriteError(t *testing.T) {
	if _, err := Write(broken{}, Meta{}, func(func(Revision) bool) {}); err != io.ErrShortWrite {
		t.Error(err)
	}
}

func TestKeysOnly(t *testing.T) {
	meta, _ := sample()
	meta.Auth.Users[0].Password = []byte("SECRET")
	b, _ := write(t, meta, history("a=SECRET", "SECRET=1", "a=SECRET2", "-SECRET"))
	copy(b[3*PageBytes+100:], "SECRET") // a free page
	f, err := Read(b)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := f.WriteKeysOnly(&out); err != nil || bytes.Contains(out.Bytes(), []byte("SECRET")) {
		t.Errorf("a value remains, or %v", err)
	}
	if f, err = Read(out.Bytes()); err != nil || f.Keys != 1 || f.Latest() != 5 || f.Auth.Users[0].Name != "alice" {
		t.Errorf("%+v, %v", f, err)
	}
}

// FuzzRead overwrites a part of a file that has branch, overflow and inline pages, and of one in the legacy format.
func FuzzRead(f *testing.F) {
	meta, _ := sample()
	b, _ := write(f, meta, history(append(puts("key%d=value%d", 200), "big="+strings.Repeat("x", 5000))...))
	for at := 0; at < len(b); at += PageBytes {
		for _, field := range []int{0, 8, 10, 12, 20, 24, 28} {
			f.Add([]byte{2}, uint16(at+field))
			f.Add([]byte{255, 255}, uint16(at+field))
		}
	}
	legacy := legacySample(f)
	f.Fuzz(func(t *testing.T, patch []byte, at uint16) {
		read := func(b []byte) *File {
			x, err := Read(b)
			if err != nil && !errors.Is(err, ErrInvalid) && !errors.Is(err, ErrDamaged) {
				t.Errorf("%v is neither ErrInvalid nor ErrDamaged", err)
			}
			return x
		}
		patched := func(b []byte) *File {
			c := bytes.Clone(b)
			copy(c[min(int(at), len(c)):], patch)
			read(b[:min(int(at), len(b))])
			return read(c)
		}
		read(patch)
		patched(legacy)
		x := patched(b)
		if x == nil {
			return
		}
		again, _ := write(t, x.Meta, slices.Collect(x.Revisions()))
		if y, err := Read(again); err != nil || y.Keys != x.Keys {
			t.Errorf("written again: %+v, %v", y, err)
		}
	})
}

func BenchmarkStream(b *testing.B) {
	var seq iter.Seq[Revision] = func(yield func(Revision) bool) {
		kv := &api.KeyValue{Value: make([]byte, 100)}
		for i := range int64(100_000) {
			kv.Key = fmt.Appendf(kv.Key[:0], "key-%08d", i)
			if !yield(Revision{Main: i + 2, KV: kv}) {
				return
			}
		}
	}
	for b.Loop() {
		if _, err := Stream(io.Discard, Meta{}, seq); err != nil {
			b.Fatal(err)
		}
	}
}

func TestFreePagesAreInTheFileButNotInTheDatabase(t *testing.T) {
	var file bytes.Buffer
	free := bytes.Repeat([]byte("hunter2"), 1000)
	_, _ = Write(&file, Meta{Free: free}, slices.Values(history("k=v")))
	f, err := Read(file.Bytes())
	if err = errors.Join(err, CheckPages(file.Bytes()), Verify(file.Bytes())); err != nil {
		t.Fatal(err)
	}
	if found := bytes.Contains(file.Bytes(), free); !found || f.Latest() != 2 {
		t.Errorf("found the free pages: %v; revision %d, want 2", found, f.Latest())
	}
}

func TestHasFreePages(t *testing.T) {
	for _, free := range []string{"", "deleted"} {
		var file bytes.Buffer
		_, _ = Write(&file, Meta{Free: []byte(free)}, slices.Values(history("k=v")))
		if f, err := Read(file.Bytes()); err != nil || f.HasFreePages() != (free != "") {
			t.Errorf("wrong result for the free content %q; error: %v", free, err)
		}
	}
}
