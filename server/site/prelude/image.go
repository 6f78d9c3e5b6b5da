package prelude

import (
	"encoding/binary"
	"encoding/json"
	"strconv"

	"quorumlab/server/host"
	"quorumlab/server/wasmfile"
)

// gap is how many equal bytes end a segment of an image. Fewer would compress
// to less than the address of the next segment.
const gap = 256

// imageHeader is what a host keeps of a world beside its memory, which
// static/src/core/image.ts reads. Numbers that JavaScript would round are text.
type imageHeader struct {
	Lab      string   `json:"lab"`  // SHA-256 of its lab.wasm
	Boot     string   `json:"boot"` // what the world has booted from
	Ticks    int      `json:"ticks"`
	Events   int      `json:"events"`
	NowNanos uint64   `json:"nowNanos"`
	Random   string   `json:"random"`
	Globals  []string `json:"globals"`
	Pages    int      `json:"pages"` // of memory
}

// image makes a WebAssembly module of a world: instantiated with the memory of a
// fresh instance of the lab, it lays over it what differs. Browsers do that
// as fast as can be, and every host of files compresses such a module. What the
// world has emitted so far is in it too.
func image(lab string, fresh []byte, state *host.State, ticks int, lines [][]byte) ([]byte, error) {
	header := imageHeader{
		Lab: lab, Boot: string(state.Boot), Ticks: ticks, Events: len(lines), NowNanos: state.NowNanos,
		Random: strconv.FormatUint(state.Random, 10), Pages: len(state.Memory) / pageBytes,
	}
	for _, value := range state.Globals {
		header.Globals = append(header.Globals, strconv.FormatUint(value, 10))
	}
	text, err := json.Marshal(header)
	if err != nil {
		return nil, err
	}
	events := appendName(nil, "events")
	for _, line := range lines {
		events = append(append(events, line...), '\n')
	}
	memory := append(appendName(appendName([]byte{1}, "lab"), "memory"), kindMemory, 0)
	return wasmfile.Join(
		wasmfile.Section{ID: wasmfile.Custom, Content: append(appendName(nil, "world"), text...)},
		wasmfile.Section{ID: wasmfile.Custom, Content: events},
		wasmfile.Section{ID: wasmfile.Import, Content: binary.AppendUvarint(memory, uint64(header.Pages))},
		wasmfile.Section{ID: wasmfile.Data, Content: difference(fresh, state.Memory)},
	), nil
}

// difference gives the segments that make one memory of another. It may be
// longer: what was not there before was zero.
func difference(from, to []byte) []byte {
	from = append(from[:len(from):len(from)], make([]byte, len(to)-len(from))...)
	var segments []byte
	count := 0
	for at := 0; at < len(to); at++ {
		if from[at] == to[at] {
			continue
		}
		begin, end := at, at+1
		for next := end; next < len(to) && next-end < gap; next++ {
			if from[next] != to[next] {
				end = next + 1
			}
		}
		at = end
		segments = append(wasmfile.AppendSigned(append(segments, 0, opI32Const), int64(int32(begin))), opEnd)
		segments = append(binary.AppendUvarint(segments, uint64(end-begin)), to[begin:end]...)
		count++
	}
	return append(binary.AppendUvarint(nil, uint64(count)), segments...)
}
