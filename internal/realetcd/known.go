package realetcd

import (
	"slices"
	"strings"
)

// knownToDiffer lists the scripts on which the lab, or a lesson's expected output, is still wrong. It only shrinks.
const knownToDiffer = `
lessons/elections
`

// KnownToDiffer reports whether tests skip the comparison of a script with its record.
func KnownToDiffer(name string) bool { return slices.Contains(strings.Fields(knownToDiffer), name) }
