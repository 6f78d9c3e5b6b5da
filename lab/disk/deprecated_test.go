package disk

import (
	"encoding/hex"
	"testing"
)

func TestEncodeLog(t *testing.T) {
	dir := DirOf(&Content{Log: []Record{{Index: 7, Term: 2, Type: 1, Data: []byte("hi")}}}, nil)
	const want = "0000000000000007" + "0000000000000002" + "01" + "00000002" + "6869"
	if got := hex.EncodeToString(dir.EncodeLog()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
