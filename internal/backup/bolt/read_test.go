package bolt

import (
	"bytes"
	"fmt"
	"testing"
)

// The texts have the formats of bbolt 1.4's tx_check.go.
func TestDamagedTreesGetBboltsText(t *testing.T) {
	var sound bytes.Buffer
	_, _ = Write(&sound, []Bucket{{Name: "b", Pairs: func(yield func(key, value []byte) bool) {
		for i := 0; i < 6 && yield([]byte{byte(i + 1)}, make([]byte, 1000)); i++ {
		}
	}}}, nil)
	const leaf, branch = 2 * PageBytes, 4 * PageBytes
	const second = headerBytes + elementBytes
	secondKey := leaf + second + int(le.Uint32(sound.Bytes()[leaf+second+4:]))
	const order = "key[1]=(hex)%s on leaf page(2) needs to be > (found %s) than previous element (hex)01. Stack: [4 2]"
	for _, test := range []struct {
		at    int
		value byte
		want  string
	}{
		{leaf + 8, metaPage, "page 2: invalid type: meta (stack: [4 2])"},
		{leaf + 8, freelistPage, "page 2: invalid type: freelist (stack: [4 2])"},
		{branch + second + 8, 2, "page 2: multiple references (stack: [4 2])"},
		{secondKey, 0, fmt.Sprintf(order, "00", "<")},
		{secondKey, 1, fmt.Sprintf(order, "01", "=")},
	} {
		file := bytes.Clone(sound.Bytes())
		file[test.at] = test.value
		db, err := Open(file)
		if err == nil {
			err = db.Walk(func([]byte) Visit { return func(_, _ []byte) error { return nil } })
		}
		if want := Panic("freepages: failed to get all reachable pages (" + test.want + ")"); err != want {
			t.Errorf("got  %v\nwant %v", err, want)
		}
	}
}
