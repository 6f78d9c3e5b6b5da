//go:build kubernetes

package conformance

import (
	"context"
	"strconv"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.uber.org/zap"
	"k8s.io/apimachinery/pkg/api/apitesting"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apiserver/pkg/apis/example"
	examplev1 "k8s.io/apiserver/pkg/apis/example/v1"
	"k8s.io/apiserver/pkg/storage"
	"k8s.io/apiserver/pkg/storage/etcd3"
	st "k8s.io/apiserver/pkg/storage/testing"
	"k8s.io/apiserver/pkg/storage/value"
	"k8s.io/utils/clock"
)

// storageTests are the tests of k8s.io/apiserver/pkg/storage/testing, longest first, except for WatchSemantics.
// These are left out:
//
//   - RunTestWatchWithUnsafeDelete needs an error type that package etcd3 does not export.
//   - RunTestOptionalWatchBookmarksWithCorrectResourceVersion tests the watch cache. Kubernetes does not run it
//     against etcd either.
var storageTests = []struct {
	name string
	run  storageTest
}{
	{"ListPaginationRareObject", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestListPaginationRareObject(ctx, t, s, nil)
	}},
	{"DelayedWatchDelivery", plain(st.RunTestDelayedWatchDelivery)},
	{"WatchDispatchBookmarkEvents", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestWatchDispatchBookmarkEvents(ctx, t, s, false)
	}},
	{"ProgressNotify", func(ctx context.Context, t *testing.T, s *store) {
		st.RunOptionalTestProgressNotify(ctx, t, s, s.increaseRevision)
	}},
	{"Create", func(ctx context.Context, t *testing.T, s *store) { st.RunTestCreate(ctx, t, s, s.checkStored) }},
	{"CreateWithTTL", plain(st.RunTestCreateWithTTL)},
	{"CreateWithKeyExist", plain(st.RunTestCreateWithKeyExist)},
	{"Get", plain(st.RunTestGet)},
	{"UnconditionalDelete", plain(st.RunTestUnconditionalDelete)},
	{"ConditionalDelete", plain(st.RunTestConditionalDelete)},
	{"DeleteWithSuggestion", plain(st.RunTestDeleteWithSuggestion)},
	{"DeleteWithSuggestionAndConflict", plain(st.RunTestDeleteWithSuggestionAndConflict)},
	{"DeleteWithConflict", plain(st.RunTestDeleteWithConflict)},
	{"DeleteWithSuggestionOfDeletedObject", plain(st.RunTestDeleteWithSuggestionOfDeletedObject)},
	{"ValidateDeletionWithSuggestion", plain(st.RunTestValidateDeletionWithSuggestion)},
	{"ValidateDeletionWithOnlySuggestionValid", plain(st.RunTestValidateDeletionWithOnlySuggestionValid)},
	{"PreconditionalDeleteWithSuggestion", plain(st.RunTestPreconditionalDeleteWithSuggestion)},
	{"PreconditionalDeleteWithOnlySuggestionPass", plain(st.RunTestPreconditionalDeleteWithOnlySuggestionPass)},
	{"List", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestList(ctx, t, s, s.compact, false, s.client.Kubernetes.(*st.KubernetesRecorder))
	}},
	{"ConsistentList", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestConsistentList(ctx, t, s, s.increaseRevision, false, true, false)
	}},
	{"GetListNonRecursive", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestGetListNonRecursive(ctx, t, s.increaseRevision, s)
	}},
	{"GetListRecursivePrefix", plain(st.RunTestGetListRecursivePrefix)},
	{"ListContinuation", func(ctx context.Context, t *testing.T, s *store) { st.RunTestListContinuation(ctx, t, s, nil) }},
	{"ListContinuationWithFilter", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestListContinuationWithFilter(ctx, t, s, nil)
	}},
	{"ListInconsistentContinuation", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestListInconsistentContinuation(ctx, t, s, s.compact)
	}},
	{"ListResourceVersionMatch", transforming(st.RunTestListResourceVersionMatch)},
	{"ListPaging", plain(st.RunTestListPaging)},
	{"NamespaceScopedList", plain(st.RunTestNamespaceScopedList)},
	{"GuaranteedUpdate", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestGuaranteedUpdate(ctx, t, s, s.checkStored)
	}},
	{"GuaranteedUpdateWithTTL", plain(st.RunTestGuaranteedUpdateWithTTL)},
	{"GuaranteedUpdateChecksStoredData", transforming(st.RunTestGuaranteedUpdateChecksStoredData)},
	{"GuaranteedUpdateWithConflict", plain(st.RunTestGuaranteedUpdateWithConflict)},
	{"GuaranteedUpdateWithSuggestionAndConflict", plain(st.RunTestGuaranteedUpdateWithSuggestionAndConflict)},
	{"TransformationFailure", transforming(st.RunTestTransformationFailure)},
	{"Stats", func(ctx context.Context, t *testing.T, s *store) { st.RunTestStats(ctx, t, s, codec, s, false) }},
	{"CompactRevision", func(ctx context.Context, t *testing.T, s *store) {
		st.RunTestCompactRevision(ctx, t, s, s.increaseRevision, s.compact)
	}},
	{"KeySchema", plain(st.RunTestKeySchema)},
	{"Watch", plain(st.RunTestWatch)},
	{"WatchFromZero", func(ctx context.Context, t *testing.T, s *store) { st.RunTestWatchFromZero(ctx, t, s, s.compact) }},
	{"DeleteTriggerWatch", plain(st.RunTestDeleteTriggerWatch)},
	{"WatchFromNonZero", plain(st.RunTestWatchFromNonZero)},
	{"WatchError", transforming(st.RunTestWatchError)},
	{"WatchContextCancel", plain(st.RunTestWatchContextCancel)},
	{"WatcherTimeout", plain(st.RunTestWatcherTimeout)},
	{"WatchDeleteEventObjectHaveLatestRV", plain(st.RunTestWatchDeleteEventObjectHaveLatestRV)},
	{"WatchInitializationSignal", plain(st.RunTestWatchInitializationSignal)},
	{"ClusterScopedWatch", plain(st.RunTestClusterScopedWatch)},
	{"NamespaceScopedWatch", plain(st.RunTestNamespaceScopedWatch)},
	{"SendInitialEventsBackwardCompatibility", plain(st.RunSendInitialEventsBackwardCompatibility)},
	{"WatchSemanticInitialEventsExtended", gated(st.RunWatchSemanticInitialEventsExtended)},
	{"WatchListMatchSingle", gated(st.RunWatchListMatchSingle)},
	{"WatchErrorIsBlockingFurtherEvents", transforming(st.RunWatchErrorIsBlockingFurtherEvents)},
}

type storageTest func(context.Context, *testing.T, *store)

func plain(run func(context.Context, *testing.T, storage.Interface)) storageTest {
	return func(ctx context.Context, t *testing.T, s *store) { run(ctx, t, s) }
}

var featureGates sync.Mutex

// gated is for a test that sets a feature gate of the process. Kubernetes fails two such tests that overlap.
func gated(run func(context.Context, *testing.T, storage.Interface)) storageTest {
	return func(ctx context.Context, t *testing.T, s *store) {
		featureGates.Lock()
		t.Cleanup(featureGates.Unlock) // after the cleanup that resets the gate
		run(ctx, t, s)
	}
}

func transforming(run func(context.Context, *testing.T, st.InterfaceWithPrefixTransformer)) storageTest {
	return func(ctx context.Context, t *testing.T, s *store) { run(ctx, t, s) }
}

// The tests mostly wait, so several clusters share them. Each test has a cluster to itself while it runs.
//
// It must not run in parallel with other tests. The subtests of Get read a key with a TTL of one second, and would
// first wait for those tests to free a slot.
func TestKubernetesStorage(t *testing.T) {
	const clusters = 3
	idle := make(chan *cluster, clusters)
	for range clusters {
		c := startUp(t)
		c.lab(t, "lab stop m1 && lab start m1 --watch-progress-notify-interval=1s && lab until 'leader and m1.healthy'")
		idle <- c
	}
	// This test needs a cluster without history, and allows each event only 150 ms of real time, so it runs first and
	// does not share the processors with the other clusters' tests.
	t.Run("WatchSemantics", func(t *testing.T) {
		c := <-idle
		t.Cleanup(func() { idle <- c })
		st.RunWatchSemantics(context.Background(), t, newStore(t, c.endpoints[0]))
	})
	var running sync.WaitGroup
	defer running.Wait()
	for _, test := range storageTests {
		c := <-idle
		running.Go(func() {
			defer func() { idle <- c }()
			t.Run(test.name, func(t *testing.T) { test.run(context.Background(), t, newStore(t, c.endpoints[0])) })
		})
	}
}

var codec = func() runtime.Codec {
	scheme := runtime.NewScheme()
	metav1.AddToGroupVersion(scheme, metav1.SchemeGroupVersion)
	must(0, example.AddToScheme(scheme))
	must(0, examplev1.AddToScheme(scheme))
	return apitesting.TestCodec(serializer.NewCodecFactory(scheme), examplev1.SchemeGroupVersion)
}()

const storedPrefix = "test!"

// store is Kubernetes' etcd3 storage. It is also its own transformer, so that a test can replace that.
type store struct {
	storage.Interface
	client *kubernetes.Client

	mu          sync.Mutex
	transformer value.Transformer
}

func newStore(t *testing.T, endpoint string) *store {
	client := must(kubernetes.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()}))
	t.Cleanup(func() { client.Close() })
	must(client.KV.Delete(bounded(t), "", clientv3.WithPrefix()))
	client.Kubernetes = st.NewKubernetesRecorder(client.Kubernetes)
	compactor := etcd3.NewCompactor(client.Client, 0, clock.RealClock{}, nil)
	t.Cleanup(compactor.Stop)
	s := &store{client: client, transformer: st.NewPrefixTransformer([]byte(storedPrefix), false)}
	leases, versioner := etcd3.NewDefaultLeaseManagerConfig(), storage.APIObjectVersioner{}
	leases.ReuseDurationSeconds = 1
	backend := must(etcd3.New(client, compactor, codec,
		func() runtime.Object { return &example.Pod{} }, func() runtime.Object { return &example.PodList{} },
		"", "/pods/", schema.GroupResource{Resource: "pods"}, s, leases, etcd3.NewDefaultDecoder(codec, versioner), versioner))
	t.Cleanup(backend.Close)
	s.Interface = backend
	return s
}

func (s *store) current() value.Transformer {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.transformer
}

func (s *store) TransformFromStorage(ctx context.Context, data []byte, c value.Context) ([]byte, bool, error) {
	return s.current().TransformFromStorage(ctx, data, c)
}

func (s *store) TransformToStorage(ctx context.Context, data []byte, c value.Context) ([]byte, error) {
	return s.current().TransformToStorage(ctx, data, c)
}

func (s *store) UpdatePrefixTransformer(modify st.PrefixTransformerModifier) func() {
	s.mu.Lock()
	defer s.mu.Unlock()
	before := s.transformer
	s.transformer = modify(st.NewPrefixTransformer([]byte(storedPrefix), false))
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.transformer = before
	}
}

func (s *store) increaseRevision(ctx context.Context, _ *testing.T) int64 {
	return must(s.client.KV.Put(ctx, "unrelated", "")).Header.Revision
}

func (s *store) compact(ctx context.Context, t *testing.T, resourceVersion string) {
	revision := must(strconv.ParseInt(resourceVersion, 10, 64))
	var version int64
	for _, kv := range must(s.client.KV.Get(ctx, "compact_rev_key")).Kvs {
		version = kv.Version
	}
	if _, _, _, err := etcd3.Compact(ctx, s.client.Client, version, revision); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(patience); s.CompactRevision() != revision; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("the store has not seen the compaction at revision %d", revision)
		}
	}
}

func (s *store) checkStored(ctx context.Context, t *testing.T, key string) {
	stored := must(s.client.KV.Get(ctx, key)).Kvs
	if len(stored) != 1 {
		t.Fatalf("%s is not stored", key)
	}
	if pod := must(runtime.Decode(codec, stored[0].Value[len(storedPrefix):])).(*example.Pod); pod.ResourceVersion != "" {
		t.Errorf("%s is stored with resource version %s", key, pod.ResourceVersion)
	}
}
