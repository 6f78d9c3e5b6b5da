package condition

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"
)

// historyWords are the names and functions that say what has happened, and nothing about the present.
var historyWords = strings.Fields(`succeeded failed unserved asked called refused exits fault wiped stale watched watches_on
	compacted_watches retried rebooted lost_database times_written elections faults ran reads writes watches stale_reads
	split_votes restores first_saved_at first_verified_at acked_count first was before count unmet`)

// IsAboutHistory reports whether the condition describes only what was done, and no state that could be undone.
func (c *Condition) IsAboutHistory() bool {
	onlyHistory := true
	var visit func(syntax.Node) bool
	visit = func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.DotExpr: // its field is not a name of the vocabulary
			owner, isName := n.X.(*syntax.Ident)
			onlyHistory = onlyHistory && !(isName && slices.Contains(c.uses, owner.Name))
			syntax.Walk(n.X, visit)
			return false
		case *syntax.Ident:
			_, isFunction := functions()[n.Name]
			isState := (isFunction || isValueName(n.Name)) && !slices.Contains(historyWords, n.Name)
			onlyHistory = onlyHistory && (!isState || slices.Contains(c.uses, n.Name))
		}
		return onlyHistory
	}
	syntax.Walk(c.expr, visit)
	return onlyHistory
}
