package raftnet

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

// fill sets every field to a non-zero value, so a field that a new version of raft adds fails the round trip.
func fill(v reflect.Value, random *rand.Rand) {
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), random)
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			return // AppendedAt is not sent
		}
		for i := range v.NumField() {
			fill(v.Field(i), random)
		}
	case reflect.Slice:
		n := 1 + random.IntN(6)
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			fill(v.Index(i), random)
		}
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int64:
		v.SetInt(random.Int64() | 1)
	default:
		v.SetUint(random.Uint64()>>random.IntN(64) | 1)
	}
}

func TestCodecRoundTrip(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, message := range []any{
		&raft.AppendEntriesRequest{}, &raft.AppendEntriesResponse{},
		&raft.RequestVoteRequest{}, &raft.RequestVoteResponse{},
		&raft.RequestPreVoteRequest{}, &raft.RequestPreVoteResponse{},
		&raft.InstallSnapshotRequest{}, &raft.InstallSnapshotResponse{},
		&raft.TimeoutNowRequest{}, &raft.TimeoutNowResponse{},
	} {
		t.Run(fmt.Sprintf("%T", message), func(t *testing.T) {
			decode := func(encoded []byte) (any, error) {
				into := reflect.New(reflect.TypeOf(message).Elem()).Interface()
				c := codec{buf: encoded, decoding: true}
				c.message(into)
				return into, c.err
			}
			for range 20 { // the first round uses the zero value
				var c codec
				c.message(message)
				if got, err := decode(c.buf); err != nil || !reflect.DeepEqual(got, message) {
					t.Fatalf("decoded %+v (%v), want %+v", got, err, message)
				}
				for n := range len(c.buf) {
					if _, err := decode(c.buf[:n]); err == nil {
						t.Fatalf("decoded %d of %d bytes without an error", n, len(c.buf))
					}
				}
				fill(reflect.ValueOf(message).Elem(), random)
			}
		})
	}
}
