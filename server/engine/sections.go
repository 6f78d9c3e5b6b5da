package engine

import (
	"encoding/binary"
	"errors"
	"slices"
)

// The code in sections*.go reads and writes WebAssembly modules section by section.

// Sections by their numbers in the binary format.
const (
	Custom = 0
	Import = 2
	Memory = 5
	Global = 6
	Export = 7
	Code   = 10
	Data   = 11
)

var header = []byte("\x00asm\x01\x00\x00\x00")

// Section is a part of a module.
type Section struct {
	ID      byte
	Content []byte
}

// Sections gives those of a module, in their order. They share its bytes.
func Sections(wasm []byte) ([]Section, error) {
	if len(wasm) < len(header) || string(wasm[:len(header)]) != string(header) {
		return nil, errors.New("not a WebAssembly module")
	}
	var all []Section
	for rest := wasm[len(header):]; len(rest) > 0; {
		length, n := binary.Uvarint(rest[1:])
		if n <= 0 || uint64(len(rest)-1-n) < length {
			return nil, errors.New("truncated WebAssembly module")
		}
		end := 1 + n + int(length)
		all = append(all, Section{rest[0], rest[1+n : end : end]})
		rest = rest[end:]
	}
	return all, nil
}

// JoinSections makes a module of sections.
func JoinSections(all ...Section) []byte {
	size := len(header)
	for _, s := range all {
		size += 1 + binary.MaxVarintLen32 + len(s.Content)
	}
	wasm := append(slices.Grow([]byte(nil), size), header...)
	for _, s := range all {
		wasm = binary.AppendUvarint(append(wasm, s.ID), uint64(len(s.Content)))
		wasm = append(wasm, s.Content...)
	}
	return wasm
}
