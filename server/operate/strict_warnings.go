package operate

import (
	"fmt"
	"slices"
	"strings"
)

// StrictWarning is a kind of warning that fails a command, unless --allow names it.
type StrictWarning = struct{ Kind, Meaning string }

// StrictKinds returns the names of the warnings.
func StrictKinds(warnings []StrictWarning) (kinds []string) {
	for _, w := range warnings {
		kinds = append(kinds, w.Kind)
	}
	return kinds
}

// StrictHelp lists the warnings for the help of a command.
func StrictHelp(warnings []StrictWarning) string {
	var lines []string
	for _, w := range warnings {
		lines = append(lines, fmt.Sprintf("  %-20s %s", w.Kind, w.Meaning))
	}
	return strings.Join(lines, "\n")
}

// CheckAllowed trims the names that were given to --allow, in place, and refuses one that is not a known kind.
func CheckAllowed(allowed, kinds []string) error {
	for i, name := range allowed {
		allowed[i] = strings.TrimSpace(name)
		if !slices.Contains(kinds, allowed[i]) {
			return fmt.Errorf("--allow: no warning is named %.40q; the names are %s", name, strings.Join(kinds, ", "))
		}
	}
	return nil
}
