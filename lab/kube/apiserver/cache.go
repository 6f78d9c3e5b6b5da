package apiserver

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/encryption"
)

// cache is the API server's copy of etcd, kept by a watch. Lists and watches are answered
// from it. It goes on at the revision that it has reached, whoever answers there: after a
// restore without a word to it, it holds a world that is gone.
type cache struct {
	etcd       client.Client
	encryption *encryption.Config
	prefix     string // of the keys that an override stores

	mu       sync.Mutex
	synced   bool // it holds everything up to revision
	revision int64
	objects  map[string]*stored
	keys     []string           // of objects, sorted
	expected map[string]*stored // what this server has written, until the watch tells of it
	rules    int                // changes whenever a role or a binding does
	watchers []*watcher
	past     []change // the latest, for watches that begin in the past
	begun    int64    // changes up to here are not in past
	advanced chan struct{}
}

// change is one of one key.
type change struct {
	*stored
	kind   string  // ADDED, MODIFIED or DELETED; of a deletion stored is what there was, at the revision at which it went
	before *stored // nil if there was nothing
}

// pastKept is how many changes a watch may begin behind.
const pastKept = 1000

// watcher hears of the changes below a prefix.
type watcher struct {
	prefix  string
	signal  chan struct{}
	pending []change // guarded by cache.mu
	lost    bool     // the cache began anew
}

func newCache(etcd client.Client, by *encryption.Config) *cache {
	return &cache{etcd: etcd, encryption: by, objects: map[string]*stored{}, expected: map[string]*stored{}, advanced: make(chan struct{})}
}

const registry = "/registry/"

// fill reads everything and gives the revision to go on at.
func (c *cache) fill(ctx context.Context) (int64, error) {
	r, err := c.etcd.Range(ctx, &api.RangeRequest{Key: []byte(registry), RangeEnd: []byte("/registry0")})
	if err != nil {
		return 0, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.objects, c.keys = make(map[string]*stored, len(r.Kvs)), c.keys[:0]
	for _, kv := range r.Kvs { // sorted by key
		key := string(kv.Key)
		c.objects[key] = opened(c.encryption, kv)
		c.keys = append(c.keys, key)
	}
	c.past, c.begun, c.expected = nil, r.Header.Revision, map[string]*stored{}
	c.rules++
	for _, w := range c.watchers { // they list again
		w.lost = true
		w.wake()
	}
	c.synced = true
	c.advance(r.Header.Revision)
	return r.Header.Revision + 1, nil
}

var errCompacted = errors.New("etcdserver: mvcc: required revision has been compacted")

// follow applies what happens. It watches every key there is, so that it hears of each
// revision.
func (c *cache) follow(ctx context.Context, from int64) error {
	return c.etcd.Watch(ctx, &api.WatchCreateRequest{Key: []byte{0}, RangeEnd: []byte{0}, StartRevision: from}, func(r *api.WatchResponse) error {
		if r.Canceled && r.CancelReason != "" && r.CompactRevision == 0 {
			return errors.New(r.CancelReason)
		}
		if r.Canceled {
			return errCompacted
		}
		c.mu.Lock()
		defer c.mu.Unlock()
		for _, e := range r.Events {
			c.apply(e)
		}
		if n := len(r.Events); n > 0 {
			c.advance(r.Events[n-1].Kv.ModRevision)
		}
		return nil
	})
}

// apply takes in one change; mu is held.
func (c *cache) apply(e *api.Event) {
	key := string(e.Kv.Key)
	if !strings.HasPrefix(key, registry) {
		return
	}
	was := c.objects[key]
	one := change{kind: "MODIFIED", before: was}
	switch {
	case e.Type == api.EventDelete && was == nil:
		return
	case e.Type == api.EventDelete:
		one.kind, one.stored = "DELETED", newStored(key, e.Kv.ModRevision, was.value)
		delete(c.objects, key)
		if at, has := slices.BinarySearch(c.keys, key); has {
			c.keys = slices.Delete(c.keys, at, at+1)
		}
	default:
		if own := c.expected[key]; own != nil && own.version == e.Kv.ModRevision {
			one.stored = own // it is decoded
		} else {
			one.stored = opened(c.encryption, e.Kv)
		}
		if was == nil {
			one.kind = "ADDED"
			at, _ := slices.BinarySearch(c.keys, key)
			c.keys = slices.Insert(c.keys, at, key)
		}
		c.objects[key] = one.stored
	}
	if own := c.expected[key]; own != nil && own.version <= e.Kv.ModRevision {
		delete(c.expected, key)
	}
	if isRule(key) {
		c.rules++
	}
	if len(c.past) >= 2*pastKept {
		c.begun = c.past[pastKept-1].version
		c.past = slices.Delete(c.past, 0, pastKept)
	}
	c.past = append(c.past, one)
	for _, w := range c.watchers {
		if strings.HasPrefix(key, w.prefix) {
			w.pending = append(w.pending, one)
			w.wake()
		}
	}
}

func (w *watcher) wake() {
	select {
	case w.signal <- struct{}{}:
	default:
	}
}

// advance tells those who wait for a revision; mu is held.
func (c *cache) advance(revision int64) {
	c.revision = revision
	close(c.advanced)
	c.advanced = make(chan struct{})
}

// expect notes what was written, so that the next change begins there.
func (c *cache) expect(one *stored) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if is := c.objects[one.key]; is == nil || is.version != one.version {
		c.expected[one.key] = one
	}
}

func (c *cache) forget(key string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.expected, key)
}

// latest is the newest that this server knows of a key, perhaps not what etcd has; nil if it
// knows of nothing.
func (c *cache) latest(key string) *stored {
	c.mu.Lock()
	defer c.mu.Unlock()
	if own := c.expected[key]; own != nil {
		return own
	}
	return c.objects[key]
}

// reach waits until the cache is as new as etcd: it asks for the revision there.
func (c *cache) reach(ctx context.Context) error {
	r, err := c.etcd.Range(ctx, &api.RangeRequest{Key: []byte(healthKey), CountOnly: true})
	if err != nil {
		return err
	}
	return c.reached(ctx, r.Header.Revision)
}

func (c *cache) reached(ctx context.Context, revision int64) error {
	for {
		c.mu.Lock()
		synced, done, advanced := c.synced, c.synced && c.revision >= revision, c.advanced
		c.mu.Unlock()
		if done {
			return nil
		}
		if client.DirectFrom(ctx) != nil { // a check cannot wait, and runs again when the cache has caught up
			if !synced {
				return errors.New("storage is (re)initializing")
			}
			return nil
		}
		select {
		case <-advanced:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Cached returns the revision that the cache of --etcd-servers has reached, and calls each with every key in it, in
// order, and the revision that wrote it. each must not call the server.
func (s *Server) Cached(each func(key string, revision int64)) int64 {
	c := s.cache[0]
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, key := range c.keys {
		each(key, c.objects[key].version)
	}
	return c.revision
}

// below gives what lies below a prefix, by its keys, and the revision at which it did.
func (c *cache) below(prefix string) ([]*stored, int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.list(prefix), c.revision
}

func (c *cache) list(prefix string) (all []*stored) {
	from, _ := slices.BinarySearch(c.keys, prefix)
	for _, key := range c.keys[from:] {
		if !strings.HasPrefix(key, prefix) {
			break
		}
		all = append(all, c.objects[key])
	}
	return all
}

// watch begins to hear of changes after a revision, or, if that is 0, of all that is there
// first. It gives no watcher if the revision is too long ago, but that of the oldest change
// that it knows.
func (c *cache) watch(prefix string, after int64) (w *watcher, oldest int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	w = &watcher{prefix: prefix, signal: make(chan struct{}, 1)}
	switch {
	case after == 0:
		for _, s := range c.list(prefix) {
			w.pending = append(w.pending, change{stored: s, kind: "ADDED"})
		}
	case after < c.begun:
		return nil, c.begun
	default:
		for _, one := range c.past {
			if one.version > after && strings.HasPrefix(one.key, prefix) {
				w.pending = append(w.pending, one)
			}
		}
	}
	if len(w.pending) > 0 {
		w.wake()
	}
	c.watchers = append(c.watchers, w)
	return w, c.begun
}

func (c *cache) leave(w *watcher) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.watchers = slices.DeleteFunc(c.watchers, func(one *watcher) bool { return one == w })
}

// take gives what a watcher has heard; lost tells that the cache has begun anew.
func (c *cache) take(w *watcher) (changes []change, lost bool, revision int64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	changes, w.pending = w.pending, nil
	return changes, w.lost, c.revision
}
