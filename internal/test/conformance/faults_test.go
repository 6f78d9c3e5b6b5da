package conformance

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
)

// operation is a get if value is empty, and otherwise a put, which is conditional if swap is set.
type operation struct {
	key, value, expected string
	swap                 bool
}

type outcome struct {
	value     string
	succeeded bool
	revision  int64
}

var registers = porcupine.Model{
	Partition: func(history []porcupine.Operation) (parts [][]porcupine.Operation) {
		byKey := map[string][]porcupine.Operation{}
		for _, op := range history {
			byKey[op.Input.(operation).key] = append(byKey[op.Input.(operation).key], op)
		}
		for _, part := range byKey {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return "initial" },
	Step: func(state, input, output any) (bool, any) {
		op, result := input.(operation), output.(outcome)
		switch {
		case op.value == "":
			return result.value == state, state
		case op.swap && op.expected != state:
			return !result.succeeded, state
		}
		return result.succeeded, op.value
	},
}

func send(ctx context.Context, client *clientv3.Client, op operation) (outcome, error) {
	ctx, cancel := context.WithTimeout(ctx, 700*time.Millisecond)
	defer cancel()
	if op.value == "" {
		r, err := client.Get(ctx, op.key)
		if err != nil {
			return outcome{}, err
		}
		return outcome{value: string(r.Kvs[0].Value)}, nil
	}
	txn := client.Txn(ctx)
	if op.swap {
		txn = txn.If(clientv3.Compare(clientv3.Value(op.key), "=", op.expected))
	}
	r, err := txn.Then(clientv3.OpPut(op.key, op.value)).Commit()
	if err != nil {
		return outcome{}, err
	}
	return outcome{succeeded: r.Succeeded, revision: r.Header.Revision}, nil
}

// watchAll returns the value of each revision up to the key "end". It fails on a gap, a duplicate, or a progress
// notification that is not at the last event's revision.
func watchAll(t *testing.T, client *clientv3.Client) (values []string) {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	values = []string{"", ""}
	for r := range client.Watch(ctx, "", clientv3.WithPrefix(), clientv3.WithRev(2)) {
		if r.IsProgressNotify() && r.Header.Revision != int64(len(values)-1) {
			t.Errorf("progress at revision %d, after the event of revision %d", r.Header.Revision, len(values)-1)
		}
		for _, e := range r.Events {
			if e.Kv.ModRevision != int64(len(values)) {
				t.Errorf("revision %d follows revision %d", e.Kv.ModRevision, len(values)-1)
				return values
			}
			if values = append(values, string(e.Kv.Value)); string(e.Kv.Key) == "end" {
				return values
			}
			if len(values)%10 == 0 {
				go client.RequestProgress(ctx)
			}
		}
	}
	t.Error("a watch ended early")
	return values
}

func TestClientsUnderFaults(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "run.json")
	c := startUp(t, "--record", file)
	all, keys := connect(t, clientv3.Config{Endpoints: c.endpoints}), []string{"a", "b", "c"}
	for _, key := range keys {
		must(all.Put(bounded(t), key, "initial"))
	}
	var watchers, workers sync.WaitGroup
	watched := make([][]string, len(c.endpoints))
	for i, endpoint := range c.endpoints {
		client := connect(t, clientv3.Config{Endpoints: []string{endpoint}})
		watchers.Go(func() {
			watched[i] = watchAll(t, client)
			client.Close() // a late progress request leaves a stream open
		})
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	histories, start := make([][]porcupine.Operation, 6), time.Now()
	for id := range histories {
		client := all
		if id < len(c.endpoints) { // these stay with a member that is cut off
			client = connect(t, clientv3.Config{Endpoints: c.endpoints[id : id+1]})
		}
		workers.Go(func() {
			random, read := rand.New(rand.NewPCG(uint64(id), 0)), map[string]string{}
			for n := 0; ctx.Err() == nil; n++ {
				op := operation{key: keys[random.IntN(len(keys))]}
				if random.IntN(2) == 0 {
					op.value, op.expected, op.swap = fmt.Sprint(id, "-", n), read[op.key], random.IntN(2) == 0
				}
				entry := porcupine.Operation{ClientId: id, Input: op, Call: int64(time.Since(start))}
				if result, err := send(ctx, client, op); err == nil {
					entry.Output, entry.Return, read[op.key] = result, int64(time.Since(start)), result.value
				}
				histories[id] = append(histories[id], entry)
				time.Sleep(10 * time.Millisecond)
			}
		})
	}
	for _, fault := range []string{
		"lab kill leader; sleep 3; lab start all", "lab pause leader; sleep 3; lab resume all",
		"lab partition leader; sleep 3; lab heal", "lab kill all; sleep 1; lab start all",
	} {
		c.lab(t, "sleep 1; "+fault+"; lab until 'leader and all([m.healthy for m in members])'")
	}
	c.lab(t, "sleep 2")
	stop()
	workers.Wait()
	must(all.Put(bounded(t), "end", ""))
	watchers.Wait()
	for _, values := range watched[1:] {
		if fmt.Sprint(values) != fmt.Sprint(watched[0]) {
			t.Error("two members reported different events")
		}
	}
	checkHistory(t, histories, watched[0], int64(time.Since(start)))

	c.stop()
	hash := regexp.MustCompile(`[0-9a-f]{64}`).FindString(c.await(t, "Saved the session"))
	if replayed := must(exec.Command(binary, "replay", file).Output()); !strings.Contains(string(replayed), `"sha256":"`+hash) {
		t.Errorf("the session's events have the hash %s, but its replay gives %s", hash, replayed)
	}
}

// checkHistory learns from the watch whether each write with an unknown outcome happened.
func checkHistory(t *testing.T, histories [][]porcupine.Operation, values []string, end int64) {
	revisions := map[string]int64{}
	for revision, value := range values {
		revisions[value] = int64(revision)
	}
	var history []porcupine.Operation
	failed := 0
	for _, entries := range histories {
		for _, entry := range entries {
			op := entry.Input.(operation)
			result, known := entry.Output.(outcome)
			switch {
			case !known && (op.value == "" || revisions[op.value] == 0):
				failed++
				continue
			case !known:
				entry.Output, entry.Return = outcome{succeeded: true}, end
			case result.succeeded && revisions[op.value] != result.revision:
				t.Errorf("%+v was acknowledged at revision %d, but watched at %d", op, result.revision, revisions[op.value])
			}
			history = append(history, entry)
		}
	}
	if len(history) < 200 || failed < 5 {
		t.Errorf("%d operations completed and %d failed, which tests too little", len(history), failed)
	}
	if result := porcupine.CheckOperationsTimeout(registers, history, patience); result != porcupine.Ok {
		t.Errorf("the linearizability check of %d operations returned %s", len(history), result)
	}
}

func TestConnectionsWithTLS(t *testing.T) {
	t.Parallel()
	c, ctx := startUp(t, "--tls"), bounded(t)
	files := transport.TLSInfo{
		TrustedCAFile: c.env["ETCDCTL_CACERT"], CertFile: c.env["ETCDCTL_CERT"], KeyFile: c.env["ETCDCTL_KEY"],
	}
	config := clientv3.Config{Endpoints: c.endpoints[:1], TLS: must(files.ClientConfig())}
	m1 := connect(t, config)
	briefly := func() context.Context {
		ctx, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
		t.Cleanup(cancel)
		return ctx
	}

	t.Run("members have loopback addresses", func(t *testing.T) {
		for _, member := range must(m1.MemberList(ctx)).Members {
			if want := c.endpoints[member.Name[1]-'1']; fmt.Sprint(member.ClientURLs) != "["+want+"]" {
				t.Errorf("%s is listed at %v, not %s", member.Name, member.ClientURLs, want)
			}
		}
	})
	t.Run("health service", func(t *testing.T) {
		health := must(healthpb.NewHealthClient(m1.ActiveConnection()).Check(ctx, &healthpb.HealthCheckRequest{}))
		if health.Status != healthpb.HealthCheckResponse_SERVING {
			t.Errorf("the status is %s", health.Status)
		}
	})
	t.Run("large values arrive in fragments", func(t *testing.T) {
		value := strings.Repeat("x", 1<<20)
		first := must(m1.Put(ctx, "large", value)).Header.Revision
		must(m1.Put(ctx, "large", value))
		small := config
		small.MaxCallSendMsgSize, small.MaxCallRecvMsgSize = 1500<<10, 1500<<10
		r := <-connect(t, small).Watch(ctx, "large", clientv3.WithRev(first), clientv3.WithFragment())
		if len(r.Events) != 2 || string(r.Events[1].Kv.Value) != value {
			t.Errorf("%d events, error %v", len(r.Events), r.Err())
		}
	})
	t.Run("a session keeps its lease", func(t *testing.T) {
		session := must(concurrency.NewSession(m1, concurrency.WithTTL(3)))
		defer session.Close()
		c.lab(t, "sleep 4")
		if ttl := must(m1.TimeToLive(ctx, session.Lease())).TTL; ttl < 0 {
			t.Error("the lease has expired")
		}
	})
	t.Run("a paused member is silent", func(t *testing.T) {
		c.lab(t, "lab pause m1")
		if _, err := m1.Status(briefly(), c.endpoints[0]); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the error is %v", err)
		}
		c.lab(t, "lab resume m1")
		must(m1.Get(ctx, "any"))
	})
	t.Run("a dead member refuses connections, and a watch that requires a leader ends", func(t *testing.T) {
		watch := m1.Watch(clientv3.WithRequireLeader(ctx), "any", clientv3.WithCreatedNotify())
		<-watch
		c.lab(t, "lab kill m2 m3; sleep 0.1")
		if _, err := net.Dial("tcp", strings.TrimPrefix(c.endpoints[1], "https://")); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("dialing m2: %v", err)
		}
		if r := <-watch; !errors.Is(r.Err(), rpctypes.ErrNoLeader) {
			t.Errorf("the watch ended with %v", r.Err())
		}
		if _, err := m1.Put(clientv3.WithRequireLeader(ctx), "any", ""); !errors.Is(err, rpctypes.ErrNoLeader) {
			t.Errorf("a put failed with %v", err)
		}
		c.lab(t, "lab start m2")
		must(m1.Status(ctx, c.endpoints[1]))
	})
}
