package cluster

import (
	"fmt"
	"strings"
)

// orders is a set of order numbers as ascending ranges, so that it stays small in a long run.
type orders []struct{ first, last int }

// parseOrders reads the format of [orders.String]. The learner can edit the text, so invalid ranges are skipped.
func parseOrders(text string) (set orders) {
	end := 0
	for field := range strings.FieldsSeq(text) {
		var first, last int
		if _, err := fmt.Sscanf(field, "%d-%d", &first, &last); err == nil && end < first && first <= last {
			set, end = append(set, orders{{first, last}}...), last
		}
	}
	return set
}

// add appends a number that is greater than all others.
func (o orders) add(n int) orders {
	if len(o) > 0 && o[len(o)-1].last == n-1 {
		o[len(o)-1].last = n
		return o
	}
	return append(o, orders{{n, n}}...)
}

// countMissing returns how many of the numbers are not in other.
func (o orders) countMissing(other orders) (missing int) {
	for _, a := range o {
		missing += a.last - a.first + 1
		for _, b := range other {
			missing -= max(0, min(a.last, b.last)-max(a.first, b.first)+1)
		}
	}
	return missing
}

func (o orders) String() string {
	var ranges []string
	for _, r := range o {
		ranges = append(ranges, fmt.Sprintf("%d-%d", r.first, r.last))
	}
	return strings.Join(ranges, " ")
}
