package main

import (
	"bytes"
	"fmt"
	"regexp"

	"quorumlab/server/wasmfile"
)

// gofuncOffsets is the offset of the field gofunc in runtime.moduledata, by Go version. Before adding a version,
// compare runtime/symtab.go, runtime/runtime2.go and internal/abi/symtab.go with the constants in symbols.go.
var gofuncOffsets = map[string]int{
	"go1.26": 8 + 6*24 + 21*8,
	"go1.27": 8 + 6*24 + 24*8,
}

var goVersion = regexp.MustCompile(`go\d+\.\d+`)

// factsOffset returns the entry of gofuncOffsets for the Go version that linked a module.
func factsOffset(sections []wasmfile.Section) (int, error) {
	for _, s := range sections {
		if s.ID != wasmfile.Custom || !bytes.HasPrefix(s.Content, []byte("\x09producers")) {
			continue
		}
		version := goVersion.Find(s.Content)
		if offset, ok := gofuncOffsets[string(version)]; ok {
			return offset, nil
		}
		return 0, fmt.Errorf("the function table layout of %q is unknown", version)
	}
	return 0, errModule
}
