package exercises

import "quorumlab/lab/observe/condition"

// conditions has the compiled conditions of one exercise, most of which are the same in all its variants.
type conditions map[conditionKey]*condition.Condition

type conditionKey struct {
	source string
	at     condition.Position
}

func (all conditions) compile(source string, at condition.Position) (*condition.Condition, error) {
	key := conditionKey{source, at}
	if all[key] == nil {
		c, err := condition.Compile(source, at)
		if err != nil {
			return nil, err
		}
		all[key] = c
	}
	return all[key], nil
}
