package prelude

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"testing"

	"quorumlab/server/wasmfile"
)

// TestSegmentsMakeOneMemoryOfAnother wherever and however near to each other the
// changes are.
func TestSegmentsMakeOneMemoryOfAnother(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 500 {
		from := make([]byte, 2000+random.IntN(1000))
		to := make([]byte, len(from)+random.IntN(500))
		for i := range from {
			from[i] = byte(random.Uint32())
		}
		copy(to, from)
		for range random.IntN(60) {
			to[random.IntN(len(to))] = byte(random.IntN(3))
		}
		is := make([]byte, len(to))
		copy(is, from)
		segments := difference(from, to)
		if err := fill(is, segments); err != nil || !bytes.Equal(is, to) {
			t.Fatalf("%d segments make another memory: %v", segments[0], err)
		}
	}
}

func TestAddressesAreSigned(t *testing.T) {
	for _, want := range []int32{0, 1, 63, 64, 127, 128, 8191, 8192, 1 << 20, 1<<31 - 1, -1, -64, -65, -1 << 31} {
		text := wasmfile.AppendSigned(nil, int64(want))
		if is, n := wasmfile.Signed(text); is != int64(want) || n != len(text) {
			t.Errorf("%d is written %x and read %d", want, text, is)
		}
	}
}

func TestSectionsAreReadAndWritten(t *testing.T) {
	wasm := wasmfile.Join(
		wasmfile.Section{ID: wasmfile.Global, Content: append(binary.AppendUvarint(nil, 2), "globals"...)},
		wasmfile.Section{ID: wasmfile.Export, Content: append(binary.AppendUvarint(nil, 1), "export"...)},
	)
	open, err := exportGlobals(wasm)
	if err != nil {
		t.Fatal(err)
	}
	all, err := wasmfile.Sections(open)
	want := "\x03export\x07global0\x03\x00\x07global1\x03\x01"
	if err != nil || len(all) != 2 || string(all[1].Content) != want {
		t.Errorf("the exports are %q, %v; want %q", all[1].Content, err, want)
	}
	for _, bad := range [][]byte{nil, []byte("<html>"), wasm[:len(wasm)-1], wasmfile.Join()} {
		if _, err := exportGlobals(bad); err == nil {
			t.Errorf("%q has exported its globals", bad)
		}
	}
}
