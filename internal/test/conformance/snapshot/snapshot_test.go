// Package snapshot exchanges snapshot files between lab.wasm and a real etcd on loopback.
package snapshot

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	etcdutl "go.etcd.io/etcd/etcdutl/v3/snapshot"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"

	"quorumlab/internal/test/testlab"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// peerURL is never dialed, because the real cluster has one member.
const peerURL = "http://127.0.0.1:0"

// ok returns a value, and panics on an error, which fails the test with the caller's line.
func ok[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// startEtcd starts a real member on a data directory, and connects to it.
func startEtcd(t *testing.T, dir, user, password string) *clientv3.Client {
	config, loopback := embed.NewConfig(), []url.URL{*ok(url.Parse(peerURL))}
	config.Dir, config.UnsafeNoFsync, config.InitialCluster = dir, true, "default="+peerURL
	config.ListenPeerUrls, config.AdvertisePeerUrls = loopback, loopback
	config.ListenClientUrls, config.AdvertiseClientUrls = loopback, loopback
	config.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
	etcd := ok(embed.StartEtcd(config))
	t.Cleanup(etcd.Close)
	select {
	case <-etcd.Server.ReadyNotify():
	case <-time.After(time.Minute):
		t.Fatal("etcd did not start")
	}
	client := ok(clientv3.New(clientv3.Config{
		Endpoints: []string{etcd.Clients[0].Addr().String()}, Username: user, Password: password, Logger: zap.NewNop(),
	}))
	t.Cleanup(func() { client.Close() })
	return client
}

// fill writes 5,000 keys with history, a 1 MB value, a lease and a user.
func fill(t *testing.T, c *clientv3.Client) {
	ctx := t.Context()
	for i := range 50 {
		var puts []clientv3.Op
		for j := range 100 {
			puts = append(puts, clientv3.OpPut(fmt.Sprintf("/key/%d/%d", i, j), fmt.Sprintf("k8s\x00\xffSECRET%d", j)))
		}
		ok(c.Txn(ctx).Then(puts...).Commit())
	}
	ok(c.Put(ctx, "/gone", "SECRET"))
	ok(c.Compact(ctx, ok(c.Delete(ctx, "/gone")).Header.Revision, clientv3.WithCompactPhysical()))
	ok(c.Put(ctx, "/large", strings.Repeat("SECRET..", 125_000)))
	ok(c.Put(ctx, "/leased", "SECRET", clientv3.WithLease(ok(c.Grant(ctx, 3600)).ID)))
	ok(c.Delete(ctx, "/key/0/0"))
	ok(c.UserAdd(ctx, "root", "real"))
	ok(c.UserGrantRole(ctx, "root", "root"))
}

// lab is a simulated member with an imported snapshot.
type lab struct {
	*testing.T
	player     *engine.Player
	last       engine.Command
	downloaded []byte
}

func startLab(t *testing.T, snapshot []byte) *lab {
	l := &lab{T: t}
	options := engine.PlayOptions{World: recording.World{Members: 1}, Seed: 1, Snapshot: snapshot}
	options.OnCommand = func(c engine.Command) { l.last = c }
	options.Host.OnEvent = func(line []byte) {
		if e := ok(event.Decode(line)); e.Type == event.Download {
			l.downloaded = ok(base64.StdEncoding.AppendDecode(l.downloaded[:e.First], []byte(e.Text)))
		}
	}
	l.player = ok(engine.StartPlayer(t.Context(), testlab.Module(t), options))
	t.Cleanup(func() { l.player.Close() })
	return l
}

// want runs a line, which must succeed and print the text.
func (l *lab) want(line, text string) {
	l.Helper()
	if err := l.player.Line(line); err != nil || l.last.Exit != 0 || !strings.Contains(l.last.Stdout, text) {
		l.Fatalf("want %q: %v, %+v", text, err, l.last)
	}
}

// status runs the real `etcdutl snapshot status`, which includes bbolt's integrity check.
func status(t *testing.T, snapshot []byte) (file, json string) {
	file = filepath.Join(t.TempDir(), "snapshot.db")
	ok(0, os.WriteFile(file, snapshot, 0o600))
	s := ok(etcdutl.NewV3(zap.NewNop()).Status(file))
	return file, fmt.Sprintf(`{"hash":%d,"revision":%d,"totalKey":%d,"totalSize":%d`, s.Hash, s.Revision, s.TotalKey, s.TotalSize)
}

// restore replaces the snapshot's simulated member addresses with loopback.
func restore(t *testing.T, file string) (dir string) {
	dir = filepath.Join(t.TempDir(), "restored")
	ok(0, etcdutl.NewV3(zap.NewNop()).Restore(etcdutl.RestoreConfig{
		SnapshotPath: file, Name: "default", OutputDataDir: dir, PeerURLs: []string{peerURL},
		InitialCluster: "default=" + peerURL, InitialClusterToken: "test",
	}))
	return dir
}

func hashKV(t *testing.T, c *clientv3.Client) string {
	return fmt.Sprintf(", %d, ", ok(c.HashKV(t.Context(), c.Endpoints()[0], 0)).Hash)
}

func TestRoundTrip(t *testing.T) {
	ctx, dir := t.Context(), filepath.Join(t.TempDir(), "etcd")
	first := startEtcd(t, dir, "", "")
	fill(t, first)
	hash := hashKV(t, first)
	ok(first.AuthEnable(ctx))
	root := ok(clientv3.New(clientv3.Config{Endpoints: first.Endpoints(), Username: "root", Password: "real"}))
	defer root.Close()
	snapshot := ok(io.ReadAll(ok(root.SnapshotWithVersion(ctx)).Snapshot))
	_, realStatus := status(t, snapshot)

	l := startLab(t, snapshot)
	l.want("etcdutl snapshot status snapshot.db -w json", realStatus)
	l.want("lab stop all && lab wipe all && etcdutl snapshot restore snapshot.db --name m1 --data-dir m1.etcd "+
		"--initial-cluster m1=http://10.0.0.11:2380 --initial-advertise-peer-urls http://10.0.0.11:2380 && "+
		"lab start all && lab until leader && export ETCDCTL_USER=root:real", "")
	l.want("etcdctl endpoint hashkv", hash)
	l.want("etcdctl lease list", "found 1 leases")

	l.want("etcdctl user add jane:simulated && etcdctl user grant-role jane root", "")
	l.want("etcdctl put /new 1 --lease $(etcdctl lease grant 3600 | cut -d' ' -f2) && etcdctl del /key/1/ --prefix", "100")
	l.want("etcdctl snapshot save back.db && lab download back.db", "")
	file, realStatus := status(t, l.downloaded)
	l.want("etcdutl snapshot status back.db -w json", realStatus)
	second := startEtcd(t, restore(t, file), "jane", "simulated")
	l.want("etcdctl endpoint hashkv", hashKV(t, second))
	if leases, value := ok(second.Leases(ctx)).Leases, ok(second.Get(ctx, "/large")).Kvs[0].Value; len(leases) != 2 || len(value) != 1e6 {
		t.Errorf("%d leases, and a value of %d bytes", len(leases), len(value))
	}
	// bbolt must be able to rebalance the lab's pages.
	ok(second.Compact(ctx, ok(second.Delete(ctx, "/", clientv3.WithPrefix())).Header.Revision, clientv3.WithCompactPhysical()))

	l.want("lab download --keys-only snapshot.db", "")
	if bytes.Contains(l.downloaded, []byte("SECRET")) || bytes.Contains(l.downloaded, []byte("$2a$")) {
		t.Error("the copy without values has a value or a password hash")
	}
	file, _ = status(t, l.downloaded)
	third := startEtcd(t, restore(t, file), "", "")
	if keys := ok(third.Get(ctx, "/", clientv3.WithPrefix(), clientv3.WithCountOnly())).Count; keys != 5001 {
		t.Errorf("the copy without values has %d keys", keys)
	}

	copied := startLab(t, ok(os.ReadFile(filepath.Join(dir, "member/snap/db"))))
	copied.want("etcdutl snapshot restore snapshot.db 2>&1 | tail -n 1", "snapshot missing hash")
	// A member computes the hash, because etcdutl 3.6 cannot hash a file with a leased key.
	copied.want("lab stop all && lab wipe all && etcdutl snapshot restore snapshot.db --skip-hash-check --name m1 "+
		"--data-dir m1.etcd --initial-cluster m1=http://10.0.0.11:2380 --initial-advertise-peer-urls http://10.0.0.11:2380 && "+
		"lab start all && lab until leader && export ETCDCTL_USER=root:real", "")
	copied.want("etcdctl endpoint hashkv", hash)
}
