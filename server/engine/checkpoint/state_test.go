package checkpoint

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"testing"
)

func TestAStateRestoresAnyMemory(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 300 {
		initial := make([]byte, blockBytes*random.IntN(20))
		for i := range initial {
			initial[i] = byte(random.Uint32())
		}
		memory := append(bytes.Clone(initial), make([]byte, blockBytes*(1+random.IntN(10)))...)
		changes := random.IntN(30)
		for range changes {
			memory[random.IntN(len(memory))] = byte(random.IntN(3))
		}
		want := Header{Boot: "{\"a\":\"\\n<\"}", Random: random.Uint64(), Globals: []string{"7"}, MemoryBytes: uint32(len(memory))}
		var state bytes.Buffer
		must(t, WriteState(&state, want, initial, memory))
		if limit := 200 + changes*(blockBytes+8); state.Len() > limit {
			t.Fatalf("%d changed bytes take %d bytes, want at most %d", changes, state.Len(), limit)
		}
		var restored []byte
		grow := func(got *Header) ([]byte, error) {
			if !reflect.DeepEqual(*got, want) {
				t.Fatalf("the header is %+v, want %+v", *got, want)
			}
			restored = append(bytes.Clone(initial), make([]byte, int(got.MemoryBytes)-len(initial))...)
			return restored, nil
		}
		if ReadState(bytes.NewReader(state.Bytes()[:state.Len()-1]), grow) == nil {
			t.Fatal("a truncated state was read")
		}
		must(t, ReadState(&state, grow))
		if !bytes.Equal(restored, memory) {
			t.Fatal("the restored memory differs")
		}
	}
}
