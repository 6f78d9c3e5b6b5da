package condition

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"
)

// dataWords are the names and functions that say something about keys, files or requests, and nothing about a member.
var dataWords = strings.Fields(`revision acked_count writes reads compacted leases watches snapshots restores committed keys acked
	outcome saved verified called refused exits watched read version mod create lease_of succeeded before asked retried
	missing was intact leased_at ttl_of object ran now elapsed unmet count
	compacted_watches times_written expired_after first_saved_at first_verified_at`)

// IsAboutData reports whether the first clause that is false depends only on keys, files or requests. Then a member that
// is down has no bearing on it, as long as the cluster works.
func (c *Condition) IsAboutData(m *Model) bool {
	onlyData := true
	syntax.Walk(operands(c.expr, syntax.AND)[c.Progress(m)], func(n syntax.Node) bool {
		if ident, ok := n.(*syntax.Ident); ok {
			_, isFunction := functions()[ident.Name]
			known := isFunction || isValueName(ident.Name)
			onlyData = onlyData && (!known || slices.Contains(dataWords, ident.Name))
		}
		return onlyData
	})
	return onlyData
}
