package jq

import (
	"encoding/base64"
	"fmt"
	"math"
	"slices"
	"strings"
)

// operate is a binary operator on two values.
func (m *machine) operate(operator string, a, b value) (value, error) {
	switch operator {
	case "==":
		return compare(a, b) == 0, nil
	case "!=":
		return compare(a, b) != 0, nil
	case "<":
		return compare(a, b) < 0, nil
	case "<=":
		return compare(a, b) <= 0, nil
	case ">":
		return compare(a, b) > 0, nil
	case ">=":
		return compare(a, b) >= 0, nil
	}
	x, isNumber := number(a)
	y, ok := number(b)
	if isNumber && ok {
		return arithmetic(operator, x, y, a, b)
	}
	if operator == "+" && a == nil {
		return b, nil
	}
	if operator == "+" && b == nil {
		return a, nil
	}
	if operator == "*" && isNumber {
		a, b, y, ok = b, a, x, true
	}
	switch a := a.(type) {
	case string:
		s, isText := b.(string)
		switch {
		case operator == "+" && isText:
			return a + s, m.charge(len(a)+len(s), 1)
		case operator == "/" && isText:
			return split(a, s), m.charge(len(a), 16)
		case operator == "*" && ok && y <= 0:
			return nil, nil
		case operator == "*" && ok:
			n := max(1, int(min(y, maxItems)))
			if err := m.charge(min(n*len(a), 2*maxItems), 1); err != nil {
				return nil, err
			}
			return strings.Repeat(a, n), nil
		}
	case []any:
		list, isList := b.([]any)
		switch {
		case operator == "+" && isList:
			return slices.Concat(a, list), m.charge(len(a)+len(list), 16)
		case operator == "-" && isList:
			return slices.DeleteFunc(slices.Clone(a), func(one any) bool {
				return slices.ContainsFunc(list, func(other any) bool { return compare(one, other) == 0 })
			}), nil
		}
	case *object:
		o, isObject := b.(*object)
		if isObject && (operator == "+" || operator == "*") {
			return merge(a, o, operator == "*"), m.charge(len(a.keys)+len(o.keys), 64)
		}
	}
	verb := map[string]string{"+": "added", "-": "subtracted", "*": "multiplied", "/": "divided", "%": "divided"}[operator]
	return nil, fail("%s and %s cannot be %s", told(a), told(b), verb)
}

func arithmetic(operator string, x, y float64, a, b value) (value, error) {
	switch operator {
	case "+":
		return x + y, nil
	case "-":
		return x - y, nil
	case "*":
		return x * y, nil
	case "/":
		if y == 0 {
			return nil, fail("%s and %s cannot be divided because the divisor is zero", told(a), told(b))
		}
		return x / y, nil
	}
	if x != x || y != y {
		return math.NaN(), nil
	}
	if math.Abs(y) < 1 {
		return nil, fail("%s and %s cannot be divided (remainder) because the divisor is zero", told(a), told(b))
	}
	return math.Mod(math.Trunc(x), math.Trunc(y)), nil
}

func split(s, separator string) value {
	list := []any{}
	if s == "" {
		return list
	}
	for part := range strings.SplitSeq(s, separator) {
		list = append(list, part)
	}
	return list
}

func merge(a, b *object, deep bool) *object {
	a = a.clone()
	for _, key := range b.keys {
		v := b.at[key]
		x, ok := a.at[key].(*object)
		if y, also := v.(*object); deep && ok && also {
			v = merge(x, y, true)
		}
		a.set(key, v)
	}
	return a
}

// format is @text, @json, @base64 and so on.
func format(name string, v value) (string, error) {
	var escape func(string) string
	switch name {
	case "@text":
		return text(v), nil
	case "@json":
		return encode(v), nil
	case "@html":
		return strings.NewReplacer("<", "&lt;", ">", "&gt;", "&", "&amp;", "'", "&#39;", `"`, "&quot;").Replace(text(v)), nil
	case "@uri":
		var b strings.Builder
		for _, c := range []byte(text(v)) {
			if strings.IndexByte(letters+digits+"-.~", c) >= 0 {
				b.WriteByte(c)
			} else {
				fmt.Fprintf(&b, "%%%02X", c)
			}
		}
		return b.String(), nil
	case "@base64":
		return base64.StdEncoding.EncodeToString([]byte(text(v))), nil
	case "@base64d":
		s := strings.TrimRight(text(v), "=")
		decoded, err := base64.RawStdEncoding.DecodeString(s)
		if len(s)%4 == 1 {
			return "", fail("%s trailing base64 byte found", told(v))
		}
		if err != nil {
			return "", fail("%s is not valid base64 data", told(v))
		}
		return string([]rune(string(decoded))), nil
	case "@sh":
		escape = func(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }
		if _, ok := v.([]any); !ok {
			v = []any{v}
		}
	case "@csv":
		escape = func(s string) string { return `"` + strings.ReplaceAll(s, `"`, `""`) + `"` }
	case "@tsv":
		escape = strings.NewReplacer("\t", `\t`, "\n", `\n`, "\r", `\r`, `\`, `\\`).Replace
	default:
		return "", fail("%s is not a valid format", name[1:])
	}
	return row(name, v, escape)
}

// row joins the elements of an array, each written for a shell or a table.
func row(name string, v value, escape func(string) string) (string, error) {
	list, ok := v.([]any)
	if !ok {
		return "", fail("%s cannot be %s-formatted, only array", told(v), name[1:])
	}
	cells := make([]string, len(list))
	for i, one := range list {
		s, isText := one.(string)
		switch {
		case isText:
			cells[i] = escape(s)
		case rank(one) > 4 && name == "@sh":
			return "", fail("%s can not be escaped for shell", told(one))
		case rank(one) > 4:
			return "", fail("%s is not valid in a csv row", told(one))
		case one != nil || name == "@sh":
			cells[i] = encode(one)
		}
	}
	return strings.Join(cells, map[string]string{"@sh": " ", "@csv": ",", "@tsv": "\t"}[name]), nil
}
