package raftnet

import (
	"reflect"
	"testing"

	"github.com/hashicorp/raft"
)

func TestCodec(t *testing.T) {
	want := Message{
		Kind: Append, From: 1 << 63, Term: 2, Index: 3, LogTerm: 4, Commit: 5, Hint: 6, Context: 7,
		Reject: true, Transfer: true, Data: []byte("data"),
		Entries: []*raft.Log{{Index: 4, Term: 2, Type: raft.LogNoop}, {Index: 5, Term: 2, Data: []byte("put")}},
	}
	var encoder codec
	encoder.message(&want)
	decode := func(b []byte) (m Message, err error) {
		decoder := codec{buf: b, decoding: true}
		decoder.message(&m)
		return m, decoder.err
	}
	if got, err := decode(encoder.buf); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, %v", got, err)
	}
	for size := range encoder.buf {
		if _, err := decode(encoder.buf[:size]); err == nil {
			t.Errorf("the first %d bytes were accepted", size)
		}
	}
	encoder.buf[0] = byte(len(kindNames))
	if _, err := decode(encoder.buf); err == nil {
		t.Error("an unknown kind was accepted")
	}
}
