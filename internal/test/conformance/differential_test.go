package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/metadata"

	"quorumlab/internal/test/simtest"
)

// TestSameResponsesAsEtcd sends each seed's requests to a new real etcd and a new lab. SEQUENCES sets how many seeds.
func TestSameResponsesAsEtcd(t *testing.T) {
	t.Parallel()
	const requests = 1200
	sequences, _ := strconv.Atoi(os.Getenv("SEQUENCES"))
	// Seeds 3 and 4 reach the permission checks of leases, and a put that overlaps an open-ended deletion.
	from, to := simtest.Seeds(3, 3+max(sequences, 2), max(sequences, 8))
	for seed := uint64(from); seed < uint64(to); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			etcd, lab := newSide(t, startEtcd(t, 1), seed), newSide(t, startUp(t, "--seed", fmt.Sprint(seed)), seed)
			failed := 0
			for i := range requests {
				request, want := etcd.next(i, requests)
				if _, got := lab.next(i, requests); got != want {
					t.Fatalf("request %d: %s\netcd: %.2000s\nlab:  %.2000s", i, request, want, got)
				}
				if strings.HasPrefix(want, "error") {
					failed++
				}
			}
			if failed < requests/20 || failed > requests*2/3 {
				t.Errorf("%d of %d requests failed, so the sequence tests too little", failed, requests)
			}
		})
	}
}

// side generates a sequence for one cluster. Both sides draw the same numbers while their responses are equal.
type side struct {
	*rand.Rand
	t        *testing.T
	client   *clientv3.Client
	revision int64
	tokens   map[string]string
	watches  []*openWatch
	// restricted is set while the caller is an authenticated user other than root.
	restricted bool
}

func newSide(t *testing.T, c *cluster, seed uint64) *side {
	// The client would send a request 100 times if it lacks a token.
	client := connect(t, clientv3.Config{Endpoints: c.endpoints[:1], MaxCallSendMsgSize: 8 << 20, MaxUnaryRetries: 1})
	return &side{Rand: rand.New(rand.NewPCG(seed, 0)), t: t, client: client, revision: 1, tokens: map[string]string{}}
}

func pick[T any](s *side, choices ...T) T { return choices[s.IntN(len(choices))] }

func (s *side) key() string {
	return pick(s, "a", "a", "a/1", "a/2", "a/3", "b", "b", "b/1", "c", "\xff")
}
func (s *side) end() string  { return pick(s, "", "", "", "a0", "b", "c", "z", "\x00") }
func (s *side) user() string { return pick(s, "root", "u1", "u1", "u2") }
func (s *side) lease() int64 { return pick[int64](s, 1, 2, 3) }
func (s *side) one(in int) bool {
	return s.IntN(in) == 0
}

// endFor avoids an empty range if permissions apply. Whether etcd permits one depends on the shape of its interval tree.
func (s *side) endFor(key string) string {
	end := s.end()
	if s.restricted && end != "\x00" && end <= key {
		return ""
	}
	return end
}

// nearRevision is sometimes compacted, and sometimes in the future.
func (s *side) nearRevision() int64 { return max(0, s.revision+2-s.Int64N(16)) }

// unstable matches what differs between any two clusters, or with time.
var unstable = regexp.MustCompile(`"(cluster_id|member_id|raft_term)":\d+,?|"ttl":[1-9]\d*,|"token":"[^"]*"`)

// next sends a request, and describes it and its result. Authentication is possible in the second half.
func (s *side) next(i, total int) (request, result string) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	caller, kind := pick(s, "root", "root", "root", "u1", "u1", "u2", ""), s.IntN(100)
	if token := s.tokens[caller]; token != "" {
		ctx = metadata.AppendToOutgoingContext(ctx, "token", token)
	}
	s.restricted = caller != "root" && s.tokens[caller] != ""
	var sent, response any
	var err error
	switch {
	case i >= total/2 && len(s.watches) > 0:
		sent, response = "close a watch", s.closeWatch()
	case i >= total/2 && kind < 35:
		sent, response, err = s.authRequest(ctx)
	case i < total/2 && kind < 8:
		sent, response = s.watchRequest()
	case kind < 85:
		sent, response, err = s.kvRequest(ctx)
	case kind < 98:
		sent, response, err = s.leaseRequest(ctx)
	default:
		for _, w := range s.watches {
			w.catchUp(s) // whether a slow watch survives a compaction is a race
		}
		revision := s.nearRevision()
		sent = fmt.Sprint("compact ", revision)
		response, err = s.client.Compact(ctx, revision, clientv3.WithCompactPhysical())
	}
	request = fmt.Sprintf("as %q: %T %v", caller, sent, sent)
	if err != nil {
		return request, "error: " + err.Error()
	}
	if r, ok := response.(interface{ GetHeader() *pb.ResponseHeader }); ok {
		s.revision = max(s.revision, r.GetHeader().GetRevision())
	}
	return request, unstable.ReplaceAllString(string(must(json.Marshal(response))), "")
}

func (s *side) kvRequest(ctx context.Context) (sent, response any, err error) {
	kv := clientv3.RetryKVClient(s.client)
	switch op := s.op(0).Request.(type) {
	case *pb.RequestOp_RequestRange:
		response, err = kv.Range(ctx, op.RequestRange)
		return op.RequestRange, response, err
	case *pb.RequestOp_RequestPut:
		if s.one(100) {
			op.RequestPut.Value = make([]byte, pick(s, 1600<<10, 2100<<10))
			response, err = kv.Put(ctx, op.RequestPut)
			return fmt.Sprint("put ", len(op.RequestPut.Value), " bytes"), response, err
		}
		response, err = kv.Put(ctx, op.RequestPut)
		return op.RequestPut, response, err
	case *pb.RequestOp_RequestDeleteRange:
		response, err = kv.DeleteRange(ctx, op.RequestDeleteRange)
		return op.RequestDeleteRange, response, err
	case *pb.RequestOp_RequestTxn:
		response, err = kv.Txn(ctx, op.RequestTxn)
		return op.RequestTxn, response, err
	}
	panic("unreachable")
}

func (s *side) op(depth int) *pb.RequestOp {
	key := []byte(s.key())
	end := []byte(s.endFor(string(key)))
	if s.one(60) {
		key = nil
	}
	switch kind := s.IntN(10); {
	case kind < 4:
		put := &pb.PutRequest{Key: key, Value: []byte(pick(s, "", "1", "2", "3")), PrevKv: s.one(2)}
		if put.IgnoreValue, put.IgnoreLease = s.one(12), s.one(12); s.one(4) {
			put.Lease = s.lease()
		}
		return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}}
	case kind < 5:
		return &pb.RequestOp{Request: &pb.RequestOp_RequestDeleteRange{
			RequestDeleteRange: &pb.DeleteRangeRequest{Key: key, RangeEnd: end, PrevKv: s.one(2)},
		}}
	case kind < 8 || depth == 2:
		get := &pb.RangeRequest{
			Key: key, RangeEnd: end, Limit: pick[int64](s, 0, 0, 1, 3), KeysOnly: s.one(5), CountOnly: s.one(8),
			SortOrder: pb.RangeRequest_SortOrder(s.IntN(3)), SortTarget: pb.RangeRequest_SortTarget(s.IntN(5)),
			Serializable: s.one(4),
		}
		for _, field := range []*int64{
			&get.Revision, &get.MinModRevision, &get.MaxModRevision, &get.MinCreateRevision, &get.MaxCreateRevision,
		} {
			if s.one(6) {
				*field = s.nearRevision()
			}
		}
		return &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: get}}
	}
	txn := &pb.TxnRequest{}
	for range s.IntN(3) {
		key, is := s.key(), pick(s, "=", "!=", "<", ">")
		compare := pb.Compare(pick(s,
			clientv3.Compare(clientv3.Value(key), is, "2"),
			clientv3.Compare(clientv3.Version(key), is, s.IntN(3)),
			clientv3.Compare(clientv3.CreateRevision(key), is, pick(s, 0, s.nearRevision())),
			clientv3.Compare(clientv3.ModRevision(key), is, s.nearRevision()),
			clientv3.Compare(clientv3.LeaseValue(key), is, s.lease()),
		).WithRange(s.endFor(key)))
		txn.Compare = append(txn.Compare, &compare)
	}
	for _, branch := range []*[]*pb.RequestOp{&txn.Success, &txn.Failure} {
		for range s.IntN(3) {
			*branch = append(*branch, s.op(depth+1))
		}
	}
	return &pb.RequestOp{Request: &pb.RequestOp_RequestTxn{RequestTxn: txn}}
}

func (s *side) leaseRequest(ctx context.Context) (sent, response any, err error) {
	id, kind := s.lease(), pick(s, "grant", "grant", "revoke", "ttl", "keep-alive", "list")
	leases := clientv3.RetryLeaseClient(s.client)
	switch kind {
	case "grant":
		response, err = leases.LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: id, TTL: pick[int64](s, 3600, 7200, 1e10)})
	case "revoke":
		response, err = leases.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: id})
	case "keep-alive":
		response, err = s.client.KeepAliveOnce(ctx, clientv3.LeaseID(id))
	case "ttl":
		var r *clientv3.LeaseTimeToLiveResponse
		if r, err = s.client.TimeToLive(ctx, clientv3.LeaseID(id), clientv3.WithAttachedKeys()); err == nil {
			slices.SortFunc(r.Keys, slices.Compare) // etcd iterates over a map
		}
		response = r
	case "list":
		var r *clientv3.LeaseLeasesResponse
		if r, err = s.client.Leases(ctx); err == nil {
			slices.SortFunc(r.Leases, func(a, b clientv3.LeaseStatus) int { return int(a.ID - b.ID) })
		}
		response = r
	}
	return fmt.Sprint("lease ", kind, " ", id), response, err
}

func (s *side) authRequest(ctx context.Context) (sent, response any, err error) {
	c, user, role, key, end := s.client, s.user(), pick(s, "root", "r1", "r1", "r2"), s.key(), s.end()
	password, permission := pick(s, "p", "p", "p", "p", "q"), clientv3.PermissionType(s.IntN(3))
	requests := []struct {
		weight int
		name   string
		send   func() (any, error)
	}{
		{6, "user add", func() (any, error) { return c.UserAdd(ctx, user, "p") }},
		{5, "role add", func() (any, error) { return c.RoleAdd(ctx, role) }},
		{8, "grant role", func() (any, error) { return c.UserGrantRole(ctx, user, pick(s, role, "root")) }},
		{8, "grant permission", func() (any, error) { return c.RoleGrantPermission(ctx, role, key, end, permission) }},
		{3, "revoke role", func() (any, error) { return c.UserRevokeRole(ctx, user, role) }},
		{2, "revoke permission", func() (any, error) { return c.RoleRevokePermission(ctx, role, key, end) }},
		{1, "user delete", func() (any, error) { return c.UserDelete(ctx, user) }},
		{1, "role delete", func() (any, error) { return c.RoleDelete(ctx, role) }},
		{1, "passwd", func() (any, error) { return c.UserChangePassword(ctx, user, "p") }},
		{2, "user get", func() (any, error) { return c.UserGet(ctx, user) }},
		{2, "role get", func() (any, error) { return c.RoleGet(ctx, role) }},
		{1, "user list", func() (any, error) { return c.UserList(ctx) }},
		{1, "role list", func() (any, error) { return c.RoleList(ctx) }},
		{2, "auth status", func() (any, error) { return c.AuthStatus(ctx) }},
		{4, "auth enable", func() (any, error) { return c.AuthEnable(ctx) }},
		{1, "auth disable", func() (any, error) { return c.AuthDisable(ctx) }},
		{14, "authenticate", func() (any, error) {
			r, err := c.Authenticate(context.Background(), user, password)
			if err == nil {
				s.tokens[user] = r.Token
			}
			return r, err
		}},
	}
	var weighted []int
	for i, r := range requests {
		weighted = append(weighted, slices.Repeat([]int{i}, r.weight)...)
	}
	chosen := requests[pick(s, weighted...)]
	response, err = chosen.send()
	return fmt.Sprintf("%s (%s %s %q %q)", chosen.name, user, role, key, end), response, err
}

// openWatch has a stream of its own. How etcd batches events into responses depends on timing, so only the events count.
type openWatch struct {
	clientv3.Watcher
	responses clientv3.WatchChan
	seen      []any
	over      bool
}

func (s *side) watchRequest() (sent, response any) {
	if len(s.watches) > 3 {
		return "close a watch", s.closeWatch()
	}
	key, end, from := s.key(), s.end(), pick(s, 0, min(s.nearRevision(), s.revision))
	options := []clientv3.OpOption{clientv3.WithRange(end), clientv3.WithRev(from), clientv3.WithCreatedNotify()}
	for _, option := range []clientv3.OpOption{
		clientv3.WithPrevKV(), clientv3.WithFilterPut(), clientv3.WithFilterDelete(), clientv3.WithFragment(),
	} {
		if s.one(3) {
			options = append(options, option)
		}
	}
	w := &openWatch{Watcher: clientv3.NewWatcher(s.client)}
	w.responses = w.Watch(context.Background(), key, options...)
	w.take(<-w.responses)
	s.watches = append(s.watches, w)
	return fmt.Sprintf("watch %q %q from %d", key, end, from), w.seen
}

func (s *side) closeWatch() any {
	w := s.watches[0]
	s.watches = s.watches[1:]
	defer w.Close()
	w.catchUp(s)
	return w.seen
}

func (w *openWatch) take(r clientv3.WatchResponse) {
	for _, e := range r.Events {
		w.seen = append(w.seen, e)
	}
	if r.Created {
		w.seen = append(w.seen, fmt.Sprint("created at ", r.Header.Revision))
	}
	if w.over = r.Err() != nil; w.over {
		w.seen = append(w.seen, fmt.Sprint(r.Err(), " ", r.CompactRevision))
	}
}

// catchUp relies on a progress notification coming after all earlier events. etcd ignores the request while a watch is
// behind, so it is repeated.
func (w *openWatch) catchUp(s *side) {
	for deadline := time.Now().Add(patience); !w.over; {
		if time.Now().After(deadline) {
			s.t.Fatal("a watch did not report its progress")
		}
		_ = w.RequestProgress(context.Background())
		for waiting := true; waiting && !w.over; {
			select {
			case r := <-w.responses:
				if w.take(r); r.IsProgressNotify() && r.Header.Revision >= s.revision {
					return
				}
			case <-time.After(50 * time.Millisecond):
				waiting = false
			}
		}
	}
}
