package tunnel

import (
	"testing"

	"quorumlab/lab/etcd/api"
)

func TestWhatATrapCatches(t *testing.T) {
	put := func(key string) *api.PutRequest { return &api.PutRequest{Key: []byte(key)} }
	del := func(key, end string) *api.DeleteRangeRequest {
		return &api.DeleteRangeRequest{Key: []byte(key), RangeEnd: []byte(end)}
	}
	read := &api.RangeRequest{Key: []byte("/c/1")}
	txn := &api.TxnRequest{
		Success: []*api.RequestOp{{Txn: &api.TxnRequest{Success: []*api.RequestOp{{Put: put("/c/1")}}}}},
		Failure: []*api.RequestOp{{Range: read}},
	}
	for name, test := range map[string]struct {
		prefix            string
		request, response any
		want              bool
	}{
		"a put":                      {"/c/", put("/c/1"), nil, true},
		"another key":                {"/c/", put("/d"), nil, false},
		"a deletion":                 {"/c/", del("/c/1", ""), nil, true},
		"an earlier key":             {"/c/", del("/b", ""), nil, false},
		"an enclosing range":         {"/c/", del("/", "0"), nil, true},
		"an open range":              {"/c/", del("/b", "\x00"), nil, true},
		"a range that ends before":   {"/c/", del("/", "/c/"), nil, false},
		"a range that starts after":  {"/c/", del("/d", "\x00"), nil, false},
		"a read":                     {"/c/", read, nil, false},
		"a read, without a prefix":   {"", read, nil, true},
		"a lease, without a prefix":  {"", &api.LeaseGrantRequest{}, nil, false},
		"a transaction that may put": {"/c/", txn, nil, true},
		"one that did":               {"/c/", txn, &api.TxnResponse{Succeeded: true}, true},
		"one that did not":           {"/c/", txn, &api.TxnResponse{}, false},
	} {
		waiting := trap{prefix: []byte(test.prefix), response: test.response != nil}
		if got := waiting.catches(test.request, test.response); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
		if waiting.response = !waiting.response; waiting.catches(test.request, test.response) {
			t.Errorf("%s: caught at the wrong stage", name)
		}
	}
}
