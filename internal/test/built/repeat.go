package built

import (
	"regexp"
	"strings"
)

// This file writes the command that repeats a Go test.

// RepeatLabel starts the line in which a failed test gives its own command. The summary of `make test` shows that one.
const RepeatLabel = "reproduce with: "

// Repeat returns the command for a test, or for the whole package if test is empty. It has the flags of the Makefile,
// so that it compiles nothing again.
func Repeat(importPath, test string) string {
	const goTest = "test -trimpath -gcflags=all=-dwarf=false ."
	command := "go " + goTest + strings.TrimPrefix(importPath, "quorumlab")
	if dir, ok := strings.CutPrefix(importPath, "quorumlab/internal/test/conformance"); ok { // a separate module
		command = "go -C internal/test/conformance " + goTest + dir
	}
	if test == "" {
		return command
	}
	pattern := "^" + strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^") + "$"
	return command + " -run '" + strings.ReplaceAll(pattern, "'", `'\''`) + "'"
}
