package condition

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"
)

// The names and member attributes whose values an operator could also get from real tools. A new name is hidden until
// it is listed here.
var (
	observableNames = strings.Fields(`leader leaders members voters learners machines quorum elections term revision
		compacted alarms leases split_votes snapshots ran sites api api_down now elapsed unavailable first
		up committed keys version mod create lease_of ttl_of saved verified restored machine process object pods count`)
	observableAttributes = strings.Fields(`name address site voter learner up healthy leader term index commit applied
		rev hash data_dir starts started_at`)
)

// Revealing returns a word of the goal whose value no real tool shows, such as a fault or a key's value before the
// setup changed it. It returns "" if there is none.
func (g Goal) Revealing() (word string) {
	var visit func(syntax.Node) bool
	visit = func(node syntax.Node) bool {
		switch node := node.(type) {
		case *syntax.DotExpr:
			_, ofMember := memberAttributes()[node.Name.Name]
			if ofMember && !isObservableAttribute(node) {
				word = node.Name.Name
			}
			syntax.Walk(node.X, visit)
			return false
		case *syntax.Ident:
			_, isName := names()[node.Name]
			_, isFunction := functions()[node.Name]
			if (isName || isFunction) && !slices.Contains(observableNames, node.Name) {
				word = node.Name
			}
		}
		return true
	}
	syntax.Walk(g.condition.expr, visit)
	return word
}

// isObservableAttribute also accepts object(...).state, which only shares its name with an attribute of members.
func isObservableAttribute(dot *syntax.DotExpr) bool {
	if call, ok := dot.X.(*syntax.CallExpr); ok {
		if function, ok := call.Fn.(*syntax.Ident); ok && function.Name == "object" {
			return true
		}
	}
	return slices.Contains(observableAttributes, dot.Name.Name)
}
