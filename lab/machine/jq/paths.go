package jq

import (
	"slices"
	"strings"

	"quorumlab/lab"
)

// get gives what is at a key, null where nothing is.
func get(v, key value) (value, error) {
	if v == nil && rank(key) > 2 {
		return nil, nil
	}
	switch k := key.(type) {
	case string:
		switch v := v.(type) {
		case nil:
			return nil, nil
		case *object:
			return v.at[k], nil
		}
		return nil, fail("Cannot index %s with string %s", kindOf(v), encode(k))
	case *object:
		if _, ok := k.at["start"]; ok {
			return cut(v, k)
		}
	case []any:
		if list, ok := v.([]any); ok {
			return indices(list, k), nil
		}
	}
	i, ok := number(key)
	if !ok {
		return nil, fail("Cannot index %s with %s", kindOf(v), kindOf(key))
	}
	switch v := v.(type) {
	case nil:
		return nil, nil
	case []any:
		at := whole(i)
		if at < 0 {
			at += len(v)
		}
		if at < 0 || at >= len(v) {
			return nil, nil
		}
		return v[at], nil
	}
	return nil, fail("Cannot index %s with number", kindOf(v))
}

// span of a slice in something that is size long.
func bounds(key *object, size int) (from, to int, err error) {
	end := func(v value, missing int, up float64) int {
		f, ok := number(v)
		switch {
		case v == nil:
			return missing
		case !ok:
			err = fail("Start and end indices of an array slice must be numbers")
			return 0
		}
		at := whole(f + up)
		if at < 0 {
			at += size
		}
		return max(0, min(at, size))
	}
	from, to = end(key.at["start"], 0, 0), end(key.at["end"], size, 0.999999999)
	return from, max(from, to), err
}

func cut(v value, key *object) (value, error) {
	switch v := v.(type) {
	case nil:
		return nil, nil
	case string:
		runes := []rune(v)
		from, to, err := bounds(key, len(runes))
		return string(runes[from:to]), err
	case []any:
		from, to, err := bounds(key, len(v))
		return v[from:to:to], err
	}
	return nil, fail("Cannot index %s with object", kindOf(v))
}

func indices(list, part []any) value {
	found := []any{}
	for i := 0; len(part) > 0 && i+len(part) <= len(list); i++ {
		if compare(list[i:i+len(part)], part) == 0 {
			found = append(found, float64(i))
		}
	}
	return found
}

func getPath(v value, path []any) (value, error) {
	for _, key := range path {
		if v == nil {
			return nil, nil
		}
		var err error
		if v, err = get(v, key); err != nil {
			return nil, err
		}
	}
	return v, nil
}

// setPath gives a value with something else at a path.
func setPath(v value, path []any, to value) (value, error) {
	if len(path) == 0 {
		return to, nil
	}
	old, err := get(v, path[0])
	if err != nil {
		return nil, err
	}
	if to, err = setPath(old, path[1:], to); err != nil {
		return nil, err
	}
	switch key := path[0].(type) {
	case string:
		o, ok := v.(*object)
		if ok {
			o = o.clone()
		} else {
			o = newObject(1)
		}
		o.set(key, to)
		return o, nil
	case *object:
		list, _ := v.([]any)
		with, ok := to.([]any)
		if _, isText := v.(string); !ok || isText {
			return nil, fail("A slice of an array can only be assigned another array")
		}
		i, j, err := bounds(key, len(list))
		return slices.Concat(list[:i], with, list[j:]), err
	}
	f, _ := number(path[0])
	list, _ := v.([]any)
	i := whole(f)
	if i < 0 {
		if i += len(list); i < 0 {
			return nil, fail("Out of bounds negative array index")
		}
	}
	if i > maxItems {
		return nil, fail("Array index too large")
	}
	next := make([]any, max(len(list), i+1))
	copy(next, list)
	next[i] = to
	return next, nil
}

// deletePaths gives a value without what is at some paths, the last ones first.
func deletePaths(v value, paths []any) (value, error) {
	paths = slices.Clone(paths)
	lab.SortFunc(paths, func(a, b any) int { return compare(b, a) })
	for _, one := range paths {
		path, ok := one.([]any)
		if !ok {
			return nil, fail("Path must be specified as an array")
		}
		var err error
		if v, err = deletePath(v, path); err != nil {
			return nil, err
		}
	}
	return v, nil
}

func deletePath(v value, path []any) (value, error) {
	if len(path) == 0 || v == nil {
		return nil, nil
	}
	old, err := get(v, path[0])
	if err != nil {
		return nil, fail("%s", strings.Replace(err.Error(), "Cannot index", "Cannot delete field at", 1))
	}
	if len(path) > 1 {
		if old == nil {
			return v, nil
		}
		if old, err = deletePath(old, path[1:]); err != nil {
			return nil, err
		}
		return setPath(v, path[:1], old)
	}
	switch v := v.(type) {
	case *object:
		key := path[0].(string)
		if _, ok := v.at[key]; !ok {
			return v, nil
		}
		next := newObject(len(v.keys))
		for _, other := range v.keys {
			if other != key {
				next.set(other, v.at[other])
			}
		}
		return next, nil
	case []any:
		if key, ok := path[0].(*object); ok {
			i, j, err := bounds(key, len(v))
			return slices.Concat(v[:i], v[j:]), err
		}
		f, _ := number(path[0])
		i := whole(f)
		if i < 0 {
			i += len(v)
		}
		if i < 0 || i >= len(v) {
			return v, nil
		}
		return slices.Concat(v[:i], v[i+1:]), nil
	}
	return nil, fail("Cannot delete field at array index of %s", kindOf(v))
}
