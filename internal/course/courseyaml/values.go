package courseyaml

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/readable"
)

// IsNull reports whether a value is spelled null or ~. Such a field counts as omitted.
func IsNull(n *yaml.Node) bool { return n.Tag == "!!null" && n.Value != "" }

// isEmpty is like IsNull, but includes a value that was left blank.
func isEmpty(n *yaml.Node) bool { return n.Tag == "!!null" }

// Bool reads the booleans of YAML 1.1 and 1.2, in any case, with or without quotes.
func Bool(n *yaml.Node) (bool, error) {
	switch strings.ToLower(n.Value) {
	case "true", "yes", "y", "on":
		return true, nil
	case "false", "no", "n", "off":
		return false, nil
	}
	return false, Expected("true or false", n)
}

// Int reads a whole number in any notation, with or without quotes. As in YAML 1.2, 010 is ten. It has at most
// 32 bits, so that sums of points and minutes cannot overflow.
func Int(n *yaml.Node) (value int, ok bool) {
	digits := strings.ReplaceAll(n.Value, "_", "")
	for _, base := range []int{10, 0} {
		if v, err := strconv.ParseInt(digits, base, 32); err == nil {
			return int(v), true
		}
	}
	v, err := strconv.ParseFloat(digits, 64)
	if err != nil || v != math.Trunc(v) || math.Abs(v) > math.MaxInt32 {
		return 0, false
	}
	return int(v), true
}

// Text reads a string as it is spelled, so 3.10 and no stay what they are.
func Text(n *yaml.Node) (string, error) {
	if n.Kind != yaml.ScalarNode {
		return "", fmt.Errorf("%w; put quotes around text that has a colon or starts with a bracket", Expected("a string", n))
	}
	if IsNull(n) {
		return "", fmt.Errorf("expected a string, but YAML reads %s as no value; put quotes around it", n.Value)
	}
	return n.Value, nil
}

// Expected returns the error for a value that is not what a field needs.
func Expected(what string, n *yaml.Node) error {
	switch n.Kind {
	case yaml.SequenceNode:
		return fmt.Errorf("expected %s, not a list", what)
	case yaml.MappingNode:
		return fmt.Errorf("expected %s, not a mapping", what)
	}
	return fmt.Errorf(`expected %s, not "%s"`, what, readable.Text(n.Value))
}

// UnknownField returns the error for a key that is not among the valid names.
func UnknownField(key *yaml.Node, names []string) error {
	return fmt.Errorf("unknown field %s; valid fields are %s", readable.Text(key.Value), strings.Join(names, ", "))
}
