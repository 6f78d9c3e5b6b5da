package main

import (
	"bytes"
	"fmt"
	"regexp"

	"quorumlab/server/engine"
)

// linker is the Go version whose layout symbols.go describes. Before changing it, compare runtime/symtab.go,
// runtime/runtime2.go and internal/abi/symtab.go with the constants there.
const linker = "go1.27"

var goVersion = regexp.MustCompile(`go\d+\.\d+`)

// checkLinker fails unless the module has the layout that symbols.go expects.
func checkLinker(sections []engine.Section) error {
	for _, s := range sections {
		if s.ID != engine.Custom || !bytes.HasPrefix(s.Content, []byte("\x09producers")) {
			continue
		}
		if version := goVersion.Find(s.Content); string(version) != linker {
			return fmt.Errorf("the function table layout of %q is unknown", version)
		}
		return nil
	}
	return errModule
}
