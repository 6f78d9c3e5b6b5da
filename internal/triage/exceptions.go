package triage

import (
	_ "embed"
	"fmt"
	"strings"
	"sync"
)

// Exceptions maps the name of each case that may fail natively to the cause.
type Exceptions map[string]string

//go:embed exceptions.txt
var exceptionsFile string

// Listed returns the contents of exceptions.txt. Callers must not modify them.
var Listed = sync.OnceValue(func() Exceptions {
	listed, err := parse(exceptionsFile)
	if err != nil {
		panic(err) // the file is embedded, and a test parses it
	}
	return listed
})

func parse(text string) (Exceptions, error) {
	listed := Exceptions{}
	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		name, cause, found := strings.Cut(line, ": ")
		if !found {
			return nil, fmt.Errorf("internal/triage/exceptions.txt:%d: expected `NAME: CAUSE`, not %q", i+1, line)
		}
		listed[name] = cause
	}
	return listed, nil
}
