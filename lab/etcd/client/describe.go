package client

import (
	"bytes"
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/etcd/api"
	"quorumlab/lab/event"
)

// opsDescribed bounds what an event tells of a transaction.
const opsDescribed = 64

// Describe tells in a request's event what it asks beside its key and value:
// where a range ends, a revision, and what a transaction compares and may do.
func Describe(e *event.RequestEvent, request any) {
	switch r := request.(type) {
	case *api.RangeRequest:
		e.End, e.Rev = shown(r.RangeEnd, keyShown), r.Revision
		if r.KeysOnly || r.CountOnly {
			addTrait(e, "keys-only")
		}
	case *api.DeleteRangeRequest:
		e.End = shown(r.RangeEnd, keyShown)
	case *api.CompactionRequest:
		e.Rev = r.Revision
	case *api.MoveLeaderRequest:
		e.Value = strconv.FormatUint(r.TargetID, 16)
	case *api.TxnRequest:
		for _, c := range r.Compare {
			describe(&e.Ops, event.Op{Op: "compare", Key: shown(c.Key, keyShown), Value: describeTest(c)})
		}
		describeOps(e, r.Success, false)
		describeOps(e, r.Failure, true)
	}
}

// describeTest returns what a comparison requires of its key, such as `mod < 7`.
func describeTest(c *api.Compare) string {
	name := func(names []string, i int32) string {
		if i < 0 || int(i) >= len(names) {
			return strconv.Itoa(int(i))
		}
		return names[i]
	}
	operand := ""
	if c.Value != nil {
		operand = shown(*c.Value, valueShown)
	} else if n := cmp.Or(c.Version, c.CreateRevision, c.ModRevision, c.Lease); n != nil {
		operand = strconv.FormatInt(*n, 10)
	}
	target := name([]string{"version", "create", "mod", "value", "lease"}, c.Target)
	return target + " " + name([]string{"=", ">", "<", "!="}, c.Result) + " " + operand
}

// RequestEvent describes a request that a client outside the simulation has sent. The caller adds who sent it to whom.
func RequestEvent(request any) event.RequestEvent {
	e := event.RequestEvent{}
	switch r := request.(type) {
	case *api.RangeRequest:
		e.Key, e.Serializable = shown(r.Key, keyShown), r.Serializable
	case *api.PutRequest:
		e.Key, e.Value = shown(r.Key, keyShown), shown(r.Value, valueShown)
	case *api.DeleteRangeRequest:
		e.Key = shown(r.Key, keyShown)
	case *api.StatusRequest, *api.HashKVRequest, *api.SnapshotRequest:
		e.Serializable = true
	}
	Describe(&e, request)
	return e
}

// ReplyEvent describes a member's answer to the request of a [RequestEvent].
func ReplyEvent(asked *event.RequestEvent, response any, err error) event.ReplyEvent {
	e := event.ReplyEvent{
		ID: asked.ID, Client: asked.Client, Member: asked.Member, Method: asked.Method,
		OK: err == nil, Serializable: asked.Serializable,
	}
	if err != nil {
		failed := asError(err).(*Error)
		e.Error, e.Unknown, e.Cause = failed.Desc, !failed.Definite, string(failed.Cause())
		return e
	}
	e.Rev = revision(response)
	found(&e, response, what{key: []byte(asked.Key)})
	return e
}

// DescribeValues adds to a reply's event, for each read that returned keys, the first and the last of them.
func DescribeValues(e *event.ReplyEvent, response any) {
	switch r := response.(type) {
	case *api.RangeResponse:
		if r == nil || len(r.Kvs) == 0 {
			return
		}
		byKey := func(a, b *api.KeyValue) int { return bytes.Compare(a.Key, b.Key) } // a read may ask for another order
		first, last := slices.MinFunc(r.Kvs, byKey), slices.MaxFunc(r.Kvs, byKey)
		describe(&e.Ops, event.Op{Op: "get", Key: shown(first.Key, keyShown), End: shown(last.Key, keyShown)})
	case *api.TxnResponse:
		if r == nil {
			return
		}
		for _, op := range r.Responses {
			DescribeValues(e, op.Range)
			DescribeValues(e, op.Txn)
		}
	}
}

// DescribeTLS adds to a request's event whether the client presents a certificate, and whether it skips verification
// of the server's.
func DescribeTLS(e *event.RequestEvent, clientCert, insecure bool) {
	if clientCert {
		addTrait(e, "client-cert")
	}
	if insecure {
		addTrait(e, "insecure")
	}
}

func addTrait(e *event.RequestEvent, trait string) {
	if !strings.Contains(e.Traits, trait) {
		e.Traits = strings.TrimSpace(e.Traits + " " + trait)
	}
}

func describe(ops *[]event.Op, op event.Op) {
	if len(*ops) < opsDescribed {
		*ops = append(*ops, op)
	}
}

// describeOps tells of one branch; a transaction within counts as part of it.
func describeOps(e *event.RequestEvent, ops []*api.RequestOp, otherwise bool) {
	for _, op := range ops {
		switch {
		case op.Put != nil:
			describe(&e.Ops, event.Op{Op: "put", Key: shown(op.Put.Key, keyShown), Value: shown(op.Put.Value, valueShown), Else: otherwise})
		case op.Range != nil:
			if op.Range.KeysOnly || op.Range.CountOnly {
				addTrait(e, "keys-only")
			}
			describe(&e.Ops, event.Op{Op: "get", Key: shown(op.Range.Key, keyShown), End: shown(op.Range.RangeEnd, keyShown), Else: otherwise})
		case op.DeleteRange != nil:
			describe(&e.Ops, event.Op{Op: "delete", Key: shown(op.DeleteRange.Key, keyShown), End: shown(op.DeleteRange.RangeEnd, keyShown), Else: otherwise})
		case op.Txn != nil:
			describeOps(e, op.Txn.Success, otherwise)
		}
	}
}
