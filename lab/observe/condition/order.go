package condition

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// moment is the time of something that may not have happened, which 0 stands for.
func moment(micros int64) starlark.Value {
	if micros == 0 {
		return starlark.None
	}
	return seconds(micros)
}

// noteChange keeps the first start, wipe or restore of a member. With the latest one, repeating an action would make
// an earlier one look as if it had come in order.
func (m *Model) noteChange(mb *member, participle string) {
	if m.ready && mb.changedMicros == 0 {
		mb.changedMicros, mb.change = m.nowMicros, participle
	}
}

func beforeOf(_ *Model, a arguments) starlark.Value {
	first, happened := starlark.AsFloat(a[0])
	second, followed := starlark.AsFloat(a[1])
	return starlark.Bool(happened && (!followed || first <= second))
}

// order explains before(a, b). It mentions b only once that has happened.
func (x *explainer) order(e *syntax.CallExpr) {
	if !x.holds(e) && x.holds(e.Args[1]) {
		x.facts.add("", "the order is wrong")
		x.explain(e.Args[1])
	}
	x.explain(e.Args[0])
}
