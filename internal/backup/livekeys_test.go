package backup

import (
	"math/rand/v2"
	"testing"
)

func TestLiveKeysAgreeWithAMap(t *testing.T) {
	var table liveKeys
	want, random := map[uint64]uint32{}, rand.New(rand.NewPCG(1, 0))
	for i := range uint64(50_000) {
		hash := (i/8 + 1 + random.Uint64N(2000)) * 0x9e3779b97f4a7c15
		slot := table.slot(hash)
		if slot.bytes != want[hash] {
			t.Fatalf("step %d: got %d, want %d", i, slot.bytes, want[hash])
		}
		slot.bytes = random.Uint32N(3)
		if want[hash] = slot.bytes; slot.bytes == 0 {
			delete(want, hash)
		}
	}
	if table.count() != len(want) || len(table.slots) > 4*len(want) {
		t.Errorf("%d keys in %d slots, want %d keys", table.count(), len(table.slots), len(want))
	}
}
