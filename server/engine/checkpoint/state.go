// Package checkpoint saves a simulation between two calls, so that another instance of the lab can continue it.
//
// A checkpoint has two parts: the state, and all events so far. A host that restores one emits those events again, so
// its caller sees the same run as after a replay. static/src/core/checkpoint.ts uses the same format for the state.
package checkpoint

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// Header is everything in a state except the memory. Numbers that JavaScript would round are decimal strings.
type Header struct {
	Boot        string   `json:"boot"` // the JSON that the simulation booted from
	Ticks       int      `json:"ticks"`
	Events      int      `json:"events"`
	NowNanos    uint64   `json:"nowNanos"`
	Random      uint64   `json:"random,string"`
	Globals     []string `json:"globals"`
	MemoryBytes uint32   `json:"memoryBytes"`
}

// blockBytes is the unit in which memories are compared. It divides the size of a WebAssembly page.
const blockBytes = 256

var zeroBlock [blockBytes]byte

// WriteState writes the header as a line of JSON, and then each range in which memory differs from initial, the
// memory of a new instance. A range is its address and length, as 32-bit little-endian numbers, and its bytes.
func WriteState(w io.Writer, header Header, initial, memory []byte) error {
	header.MemoryBytes = uint32(len(memory))
	out := bufio.NewWriter(w) // it keeps the first error for Flush
	_ = json.NewEncoder(out).Encode(header)
	changed := func(at int) bool {
		before := zeroBlock[:]
		if at < len(initial) {
			before = initial[at:][:blockBytes]
		}
		return !bytes.Equal(before, memory[at:][:blockBytes])
	}
	for at := 0; at < len(memory); at += blockBytes {
		start := at
		for at < len(memory) && changed(at) {
			at += blockBytes
		}
		if at > start {
			_ = binary.Write(out, binary.LittleEndian, []uint32{uint32(start), uint32(at - start)})
			_, _ = out.Write(memory[start:at])
		}
	}
	return out.Flush()
}

// ReadState reads a state into the memory of a new instance. grow returns that memory, enlarged to the header's size.
func ReadState(r io.Reader, grow func(*Header) ([]byte, error)) error {
	in := bufio.NewReader(r)
	line, err := in.ReadBytes('\n')
	if err != nil {
		return err
	}
	var header Header
	if err := json.Unmarshal(line, &header); err != nil {
		return err
	}
	memory, err := grow(&header)
	for place := make([]uint32, 2); err == nil; {
		if err = binary.Read(in, binary.LittleEndian, place); errors.Is(err, io.EOF) {
			return nil
		}
		if end := uint64(place[0]) + uint64(place[1]); err == nil && end > uint64(len(memory)) {
			return fmt.Errorf("a range ends at %d, outside the memory", end)
		} else if err == nil {
			_, err = io.ReadFull(in, memory[place[0]:end])
		}
	}
	return err
}
