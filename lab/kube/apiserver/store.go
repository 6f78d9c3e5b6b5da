package apiserver

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"maps"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/kube/encryption"
	"quorumlab/lab/kube/object"
)

// How long the API server waits for etcd (1.35): what reads has a minute, what writes a
// little more than half of one.
const (
	readPatience  = 60 * time.Second
	writePatience = 34 * time.Second
)

// stored is an object as it lies in etcd. It does not change, and is shared by all who ask.
type stored struct {
	key     string
	version int64 // the revision that wrote it
	value   []byte
	stale   bool  // etcd has it encrypted otherwise than it would be today
	closed  error // why it cannot be decrypted
	decoded atomic.Pointer[object.Object]
}

func newStored(key string, version int64, value []byte) *stored {
	return &stored{key: key, version: version, value: value}
}

// opened is what etcd has told.
func opened(by *encryption.Config, kv *api.KeyValue) *stored {
	one := &stored{key: string(kv.Key), version: kv.ModRevision}
	one.value, one.stale, one.closed = by.Open(one.key, kv.Value)
	return one
}

// object decodes it, once. Who gets it clones it before changing it.
func (s *stored) object() (object.Object, error) {
	if o := s.decoded.Load(); o != nil {
		return *o, nil
	}
	if s.closed != nil {
		return nil, object.Refuse(500, "InternalError", "Internal error occurred: %v", s.closed)
	}
	o, err := object.Parse(s.value)
	if err != nil {
		if _, other := base64.StdEncoding.DecodeString(string(s.value)); other != nil {
			err = other // the last thing that the real one tries with a value that is no object
		}
		return nil, err
	}
	o.Set(strconv.FormatInt(s.version, 10), "metadata", "resourceVersion")
	s.decoded.Store(&o)
	return o, nil
}

// check finds out whether it is an object at all.
func (s *stored) check() error {
	if _, at := s.places(); at > 0 {
		return nil
	}
	_, err := s.object()
	return err
}

// encoded is the object as clients get it. The resourceVersion is not among the bytes in etcd;
// it is put in after the uid, so that nobody has to decode them. Within a list, an object does
// not say its kind.
func (s *stored) encoded(within bool) []byte {
	from, at := s.places()
	if at == 0 { // somebody else has written it
		o, err := s.object()
		if err != nil {
			return []byte("{}")
		}
		if within {
			o = maps.Clone(o)
			delete(o, "kind")
			delete(o, "apiVersion")
		}
		return o.Encode()
	}
	b := make([]byte, 0, len(s.value)+40)
	if within {
		b = append(b, '{')
	} else {
		from = 0
	}
	b = append(append(b, s.value[from:at]...), `,"resourceVersion":"`...)
	b = append(strconv.AppendInt(b, s.version, 10), '"')
	return append(b, s.value[at:]...)
}

// places finds where metadata begins and its uid ends, if the object begins as Encode writes
// it.
func (s *stored) places() (metadata, uid int) {
	b := s.value
	at := 0
	field := func(name string) bool {
		if !bytes.HasPrefix(b[at:], []byte(name)) {
			return false
		}
		end := bytes.IndexByte(b[at+len(name):], '"')
		at += len(name) + end + 1
		return end >= 0
	}
	if !field(`{"kind":"`) || !field(`,"apiVersion":"`) || !bytes.HasPrefix(b[at:], []byte(`,"metadata":{"name":"`)) {
		return 0, 0
	}
	metadata = at + 1
	at += len(`,"metadata":{`)
	field(`"name":"`)
	field(`,"generateName":"`)
	field(`,"namespace":"`)
	if !field(`,"uid":"`) || bytes.HasPrefix(b[at:], []byte(`,"resourceVersion"`)) {
		return 0, 0
	}
	return metadata, at
}

// read gets an object from etcd, past the cache; nil if there is none.
func (s *Server) read(ctx context.Context, key string) (*stored, error) {
	began := time.Now()
	r, err := s.cache.of(key).etcd.Range(ctx, &api.RangeRequest{Key: []byte(key)})
	if client.DirectFrom(ctx) == nil {
		s.measured.request("get", key, began, err)
	}
	if err != nil || len(r.Kvs) == 0 {
		return nil, err
	}
	return opened(s.Encryption, r.Kvs[0]), nil
}

// value is what an object looks like in etcd: without its resourceVersion, which o loses.
func valueOf(o object.Object) []byte {
	o.Remove("metadata", "resourceVersion")
	return o.Encode()
}

// write puts a value where the version there is still the one given; 0: where there is none.
// It tells whether that was so, and gives what is there otherwise. o is the value decoded,
// which nobody changes from then on.
func (s *Server) write(ctx context.Context, key string, version int64, o object.Object, value []byte, lease int64) (*stored, bool, error) {
	operation, began := "update", time.Now()
	if version == 0 {
		operation = "create"
	}
	r, err := s.cache.of(key).etcd.Txn(ctx, &api.TxnRequest{
		Compare: []*api.Compare{{Target: 2, Key: []byte(key), ModRevision: &version}},
		Success: []*api.RequestOp{{Put: &api.PutRequest{Key: []byte(key), Value: s.Encryption.Seal(key, value), Lease: lease}}},
		Failure: []*api.RequestOp{{Range: &api.RangeRequest{Key: []byte(key)}}},
	})
	s.measured.request(operation, key, began, err)
	if err != nil {
		return nil, false, err
	}
	if !r.Succeeded {
		return s.found(r), false, nil
	}
	one := newStored(key, r.Header.Revision, value)
	o.Set(strconv.FormatInt(one.version, 10), "metadata", "resourceVersion")
	one.decoded.Store(&o)
	s.cache.of(key).expect(one)
	return one, true, nil
}

// remove deletes what has this version.
func (s *Server) remove(ctx context.Context, key string, version int64) (*stored, bool, error) {
	began := time.Now()
	r, err := s.cache.of(key).etcd.Txn(ctx, &api.TxnRequest{
		Compare: []*api.Compare{{Target: 2, Key: []byte(key), ModRevision: &version}},
		Success: []*api.RequestOp{{DeleteRange: &api.DeleteRangeRequest{Key: []byte(key)}}},
		Failure: []*api.RequestOp{{Range: &api.RangeRequest{Key: []byte(key)}}},
	})
	s.measured.request("delete", key, began, err)
	if err != nil {
		return nil, false, err
	}
	if r.Succeeded {
		s.cache.of(key).forget(key)
	}
	return s.found(r), r.Succeeded, nil
}

// found is what a transaction that failed has read.
func (s *Server) found(r *api.TxnResponse) *stored {
	if r.Succeeded || len(r.Responses) == 0 || r.Responses[0].Range == nil || len(r.Responses[0].Range.Kvs) == 0 {
		return nil
	}
	return opened(s.Encryption, r.Responses[0].Range.Kvs[0])
}

// refusal is what a client reads when etcd did not answer, or refused.
func refusal(ctx context.Context, err error, writes bool, t target) *object.Status {
	var status *object.Status
	var failed *client.Error
	switch {
	case errors.As(err, &status):
		return status
	case ctx.Err() != nil && writes:
		return object.Refuse(504, "Timeout", "Timeout: request did not complete within requested timeout - context deadline exceeded")
	case ctx.Err() != nil:
		s := object.Refuse(504, "Timeout", "the server was unable to return a response in the time allotted, but may still be processing the request (get %s)", strings.TrimSpace(t.Name()+" "+t.name))
		s.Details = t.details()
		return s
	case errors.As(err, &failed):
		return object.Refuse(500, "", "%s", failed.Desc)
	}
	return object.Refuse(500, "", "%s", err)
}
