package shell

import (
	"fmt"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// These bound how often a long command is parsed in vain.
const (
	sectionBytes = 4 << 10 // the least size of a section
	cutsPerStep  = 4
)

// section is a run of complete commands. Its source is preceded by empty lines, so that line numbers are the script's.
type section struct {
	source string
	file   *syntax.File
}

// parseScript cuts a script at empty lines between commands. The bounds of parse keep a syntax tree shallow, so they
// must hold for each section, but need not for the whole script.
func parseScript(script string) (sections []section, _ error) {
	if len(script) > MaxScriptBytes {
		return nil, fmt.Errorf("the script is longer than %d KiB", MaxScriptBytes>>10)
	}
	for start, end, lines, misses := 0, 0, 0, 0; start < len(script) || sections == nil; {
		// A cut inside a command is usually followed by one after it, so several are tried before the next long step.
		if misses%cutsPerStep == 0 {
			end += sectionBytes
		}
		end = nextCut(script, end)
		source := strings.Repeat("\n", lines) + script[start:end]
		file, err := parse(source, end < len(script))
		if isIncomplete(err) {
			misses++
			continue
		}
		if err != nil {
			return nil, err
		}
		sections = append(sections, section{source, file})
		lines += strings.Count(script[start:end], "\n")
		start = end
		misses = 0
	}
	return sections, nil
}

// nextCut returns the start of the first line from an offset on that follows an empty one, and is not indented.
func nextCut(script string, from int) int {
	for from < len(script) {
		at := strings.Index(script[from:], "\n\n")
		if at < 0 {
			break
		}
		from += at + 2
		if from < len(script) && script[from] != ' ' && script[from] != '\t' {
			return from
		}
	}
	return len(script)
}
