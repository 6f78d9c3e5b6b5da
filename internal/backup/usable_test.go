package backup

import (
	"bytes"
	"crypto/sha256"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
)

func TestGapsInTheHistory(t *testing.T) {
	put := func(main, sub int64, key string, version int64) snapfile.Revision {
		return snapfile.Revision{Main: main, Sub: sub, KV: &api.KeyValue{Key: []byte(key), ModRevision: main, Version: version}}
	}
	del := func(main int64, key string) snapfile.Revision {
		return snapfile.Revision{Main: main, Tombstone: true, KV: &api.KeyValue{Key: []byte(key)}}
	}
	for name, test := range map[string]struct {
		history []snapfile.Revision
		gap     int64
	}{
		"complete":              {[]snapfile.Revision{put(2, 0, "a", 1), put(2, 1, "b", 1), del(3, "a"), put(4, 0, "a", 1)}, 0},
		"first revision lost":   {[]snapfile.Revision{put(3, 0, "a", 1)}, 2},
		"revision lost":         {[]snapfile.Revision{put(2, 0, "a", 1), put(5, 0, "b", 1)}, 4},
		"transaction, start":    {[]snapfile.Revision{put(2, 1, "a", 1)}, 2},
		"transaction, middle":   {[]snapfile.Revision{put(2, 0, "a", 1), put(2, 2, "b", 1)}, 2},
		"version lost":          {[]snapfile.Revision{put(2, 0, "a", 1), put(3, 0, "a", 3)}, 3},
		"name changed":          {[]snapfile.Revision{put(2, 0, "a", 1), put(3, 0, "b", 2)}, 3},
		"deleted, name changed": {[]snapfile.Revision{put(2, 0, "a", 1), del(3, "b")}, 3},
		"emptied record":        {[]snapfile.Revision{put(2, 0, "a", 1), {Main: 3, KV: &api.KeyValue{}}}, 3},
	} {
		for _, compacted := range []int64{test.gap - 1, test.gap} {
			var file bytes.Buffer
			_, _ = snapfile.Stream(&file, snapfile.Meta{CompactRevision: compacted}, slices.Values(test.history))
			want := ""
			if test.gap > max(compacted, 0) {
				want = KindMissingData
			}
			if r := check(t, file.Bytes()); !r.Intact || kinds(r.Warnings) != want {
				t.Errorf("%s, compacted at %d: %+v %+v", name, compacted, r.Problems, r.Warnings)
			}
		}
	}
}

func TestMissingBucket(t *testing.T) {
	file := snapshotOf(snapfile.Meta{}, "a=1")
	r := check(t, bytes.Replace(file[:len(file)-sha256.Size], []byte("lease"), []byte("least"), 1))
	if !r.Intact || kinds(r.Warnings) != "no-checksum unknown-bucket missing-data" {
		t.Errorf("%+v", r.Warnings)
	}
}

func TestRootMustBeAbleToLogIn(t *testing.T) {
	hash, root := "$2a$10$"+strings.Repeat("a", 53), []string{"root"}
	for _, test := range []struct {
		user     api.AuthUser
		warnings string
	}{
		{api.AuthUser{Name: "root", Password: []byte(hash), Roles: root}, ""},
		{api.AuthUser{Name: "root", Options: &api.UserAddOptions{NoPassword: true}, Roles: root}, ""},
		{api.AuthUser{Name: "root", Password: []byte(hash), Roles: []string{"root", "\xff"}}, "auth"},
		{api.AuthUser{Name: "jane", Password: []byte(hash), Roles: root}, "auth"},
		{api.AuthUser{Name: "root", Password: []byte(hash)}, "auth"},
		{api.AuthUser{Name: "root", Roles: root}, "auth"},
		{api.AuthUser{Name: "root", Password: []byte(strings.Replace(hash, "10", "30", 1)), Roles: root}, "auth"},
		{api.AuthUser{Name: "root", Password: []byte(strings.Replace(hash, "aa", "a!", 1)), Roles: root}, "auth"},
	} {
		meta := snapfile.Meta{Auth: api.AuthState{Enabled: true, Users: []*api.AuthUser{&test.user}}}
		if r := check(t, snapshotOf(meta, "a=1")); kinds(r.Warnings) != test.warnings {
			t.Errorf("%+v: %+v", test.user, r.Warnings)
		}
	}
}

func TestTheNewerVersionDecides(t *testing.T) {
	for _, c := range []Contents{{StorageVersion: "3.6.0", ClusterVersion: "3.7.0"}, {StorageVersion: "3.7.0", ClusterVersion: "3.6.0"}} {
		if needed := (&Report{Contents: &c}).NeedsEtcd().Series(); needed != "3.7" {
			t.Errorf("%+v needs %s", c, needed)
		}
	}
}
