//go:build wasip1

// Command layoutwasm is internal/layout as a WebAssembly module, for the page that tests a layout. It has the exports of
// lab.wasm, so the same host runs it. Each input emits one line.
package main

import (
	"unsafe"

	"quorumlab/internal/layout"
)

func main() {}

// in is where the host writes a request.
var in []byte

//go:wasmimport lab emit
func emit(p unsafe.Pointer, n uint32)

//go:wasmexport buffer
func buffer(n uint32) unsafe.Pointer {
	in = make([]byte, n, n+1)
	return unsafe.Pointer(unsafe.SliceData(in))
}

//go:wasmexport boot
func boot(uint32) uint32 { return 0 }

//go:wasmexport tick
func tick() {}

//go:wasmexport input
func input(n uint32) uint32 {
	line, ok := layout.Respond(in[:n])
	emit(unsafe.Pointer(unsafe.SliceData(line)), uint32(len(line)))
	if !ok {
		return 1
	}
	return 0
}
