package kubectl

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"net/url"
	"strings"
)

// functions are those of text/template that work on data, and kubectl's own two.
var functions = map[string]func(args []any) (any, error){
	"not":      func(args []any) (any, error) { return !truth(args[0]), nil },
	"len":      func(args []any) (any, error) { n, err := length(args[0]); return n, err },
	"index":    index,
	"slice":    slice,
	"print":    func(args []any) (any, error) { return fmt.Sprint(args...), nil },
	"println":  func(args []any) (any, error) { return fmt.Sprintln(args...), nil },
	"html":     func(args []any) (any, error) { return escape.Replace(fmt.Sprint(args...)), nil },
	"urlquery": func(args []any) (any, error) { return url.QueryEscape(fmt.Sprint(args...)), nil },
	"printf": func(args []any) (any, error) {
		format, ok := args[0].(string)
		if !ok {
			return nil, fmt.Errorf("wrong type for value; expected string; got %T", args[0])
		}
		return fmt.Sprintf(format, args[1:]...), nil
	},
	"eq": func(args []any) (any, error) {
		for _, one := range args[1:] {
			if c, err := templateCompare(args[0], one); err != nil || c == 0 {
				return c == 0, err
			}
		}
		return false, nil
	},
	"ne": order(func(c int) bool { return c != 0 }),
	"lt": order(func(c int) bool { return c < 0 }),
	"le": order(func(c int) bool { return c <= 0 }),
	"gt": order(func(c int) bool { return c > 0 }),
	"ge": order(func(c int) bool { return c >= 0 }),
	"exists": func(args []any) (any, error) {
		v, err := index(args)
		return err == nil && v != nil, nil
	},
	"base64decode": func(args []any) (any, error) {
		text, _ := args[0].(string)
		b, err := base64.StdEncoding.DecodeString(text)
		return string(b), err
	},
}

var escape = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&#34;", "'", "&#39;")

func length(v any) (int, error) {
	switch v := v.(type) {
	case string:
		return len(v), nil
	case []any:
		return len(v), nil
	case map[string]any:
		return len(v), nil
	case nil:
		return 0, errors.New("len of nil pointer")
	}
	return 0, fmt.Errorf("len of type %T", v)
}

// index follows keys and numbers into maps and lists.
func index(args []any) (any, error) {
	v := args[0]
	for _, at := range args[1:] {
		switch in := v.(type) {
		case map[string]any:
			key, ok := at.(string)
			if !ok {
				return nil, fmt.Errorf("value has type %T; should be string", at)
			}
			v = in[key]
		case []any:
			i, ok := at.(int)
			if !ok {
				return nil, fmt.Errorf("cannot index slice/array with type %T", at)
			}
			if i < 0 || i >= len(in) {
				return nil, fmt.Errorf("index out of range: %d", i)
			}
			v = in[i]
		case nil:
			return nil, errors.New("index of untyped nil")
		default:
			return nil, fmt.Errorf("can't index item of type %T", v)
		}
	}
	return v, nil
}

// slice cuts a part out of a text or a list: from the first number, and up to the second.
func slice(args []any) (any, error) {
	size, err := length(args[0])
	if _, isMap := args[0].(map[string]any); err != nil || isMap || len(args) > 3 {
		return nil, fmt.Errorf("can't slice item of type %T so", args[0])
	}
	part := [2]int{0, size}
	for i, at := range args[1:] {
		n, ok := at.(int)
		if !ok || n < 0 || n > size {
			return nil, fmt.Errorf("index out of range: %v", at)
		}
		part[i] = n
	}
	if part[0] > part[1] {
		return nil, fmt.Errorf("invalid slice index: %d > %d", part[0], part[1])
	}
	if list, ok := args[0].([]any); ok {
		return list[part[0]:part[1]], nil
	}
	return args[0].(string)[part[0]:part[1]], nil
}

func order(is func(int) bool) func([]any) (any, error) {
	return func(args []any) (any, error) {
		if len(args) != 2 {
			return nil, errors.New("missing argument for comparison")
		}
		c, err := templateCompare(args[0], args[1])
		return is(c), err
	}
}

// whole is a number as the template itself has them.
func whole(v any) any {
	if n, ok := v.(int64); ok {
		return int(n)
	}
	return v
}

// templateCompare takes two values of one type.
func templateCompare(a, b any) (int, error) {
	b = whole(b)
	switch a := whole(a).(type) {
	case string:
		if b, ok := b.(string); ok {
			return cmp.Compare(a, b), nil
		}
	case int:
		if b, ok := b.(int); ok {
			return cmp.Compare(a, b), nil
		}
	case float64:
		if b, ok := b.(float64); ok {
			return cmp.Compare(a, b), nil
		}
	case bool:
		if b, ok := b.(bool); ok && a != b {
			return 1, nil
		} else if ok {
			return 0, nil
		}
	}
	if a == nil || b == nil {
		if a == nil && b == nil {
			return 0, nil
		}
		return 1, nil
	}
	return 0, fmt.Errorf("incompatible types for comparison: %T and %T", a, b)
}
