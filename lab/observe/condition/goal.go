package condition

import (
	"errors"
	"regexp"

	"go.starlark.net/syntax"
)

// Goal is a condition that a learner waits for. A clause about something that does not exist, such as leader.term
// during an election, is not true yet, and no error quotes the interpreter.
type Goal struct{ condition *Condition }

// CompileGoal is Compile for a learner's condition.
func CompileGoal(source string) (Goal, error) {
	c, err := compile(source, Position{})
	return Goal{c}, err
}

// notYet matches the errors of evaluation that a change in the cluster can end. Starlark's errors have no types.
var notYet = regexp.MustCompile(`\b[Nn]one\b|out of range|empty|by zero|invalid (float )?literal`)

var errWrongType = errors.New("the condition uses a value of the wrong type. Write numbers and member names without " +
	`quotes, and convert a key's value to compare it with a number: int(committed("n")) > 2`)

// Reached reports whether the goal is true, and says why in words.
func (g Goal) Reached(m *Model) (reached bool, seen string, err error) {
	x := explainer{Condition: g.condition, model: m}
	reached, err = x.reached(g.condition.expr)
	return reached, g.condition.Seen(m), err
}

// reached evaluates the operands of `and` and `or` separately, so that one without a value does not hide the others.
func (x *explainer) reached(e syntax.Expr) (bool, error) {
	switch e := e.(type) {
	case *syntax.ParenExpr:
		return x.reached(e.X)
	case *syntax.BinaryExpr:
		if e.Op == syntax.AND || e.Op == syntax.OR {
			if left, err := x.reached(e.X); err != nil || left == (e.Op == syntax.OR) {
				return left, err
			}
			return x.reached(e.Y)
		}
	}
	switch v, err := x.evaluate(e); {
	case err == nil:
		return bool(v.Truth()), nil
	case errors.Is(err, errTooManySteps):
		return false, err
	case notYet.MatchString(err.Error()):
		return false, nil
	}
	return false, errWrongType
}
