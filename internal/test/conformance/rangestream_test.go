package conformance

import (
	"fmt"
	"io"
	"slices"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// This module has the client of 3.6, so the test opens the stream itself. A chunk is a RangeResponse in field 1.
func TestUpServesRangeStream(t *testing.T) {
	ctx, c := bounded(t), startUp(t, "--members", "1", "--etcd-version", "3.7")
	client := connect(t, clientv3.Config{Endpoints: c.endpoints})
	if version := must(client.Status(ctx, c.endpoints[0])).Version; version != "3.7.4" {
		t.Errorf("the member reports %s", version)
	}
	for i := range 35 {
		must(client.Put(ctx, fmt.Sprint("k", i), "v"))
	}
	stream := must(client.ActiveConnection().NewStream(ctx, &grpc.StreamDesc{ServerStreams: true}, "/etcdserverpb.KV/RangeStream"))
	if err := stream.SendMsg(&pb.RangeRequest{Key: []byte("k"), RangeEnd: []byte("l"), Limit: 33}); err != nil {
		t.Fatal(err)
	}
	var got []string
	for {
		var field wrapperspb.BytesValue
		var chunk pb.RangeResponse
		err := stream.RecvMsg(&field)
		if err == io.EOF {
			break
		}
		if err != nil || chunk.Unmarshal(field.Value) != nil {
			t.Fatalf("chunk %d: %v: %q", len(got), err, field.Value)
		}
		got = append(got, fmt.Sprint(len(chunk.Kvs), chunk.Header != nil, chunk.More, chunk.Count))
	}
	if want := []string{"10 false false 0", "20 false false 0", "3 true true 35"}; !slices.Equal(got, want) {
		t.Errorf("keys, header, more and count of the chunks: got %q, want %q", got, want)
	}
}
