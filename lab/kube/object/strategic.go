package object

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// A strategic merge patch changes single items of the lists whose shape says so, such as one
// container by its name. Fields that begin with $ tell what cannot be said otherwise.
const (
	directive = "$patch"
	retain    = "$retainKeys"
	orderOf   = "$setElementOrder/"
	dropFrom  = "$deleteFromPrimitiveList/"
)

// StrategicPatch changes a copy of an object of a kind.
func StrategicPatch(v, patch Map, kind string) (Map, error) {
	return strategic(v, patch, ShapeOf(kind))
}

func strategic(was, patch Map, s Shape) (Map, error) {
	switch patch[directive] {
	case "delete":
		return Map{}, nil
	case "replace":
		was = nil
	}
	m := make(Map, len(was)+len(patch))
	keep, retains := patch[retain].(List)
	for key, one := range was {
		if !retains || slices.Contains(keep, any(key)) {
			m[key] = one
		}
	}
	for _, key := range slices.Sorted(maps.Keys(patch)) {
		one := patch[key]
		if name, ok := strings.CutPrefix(key, dropFrom); ok {
			list, _ := m[name].(List)
			gone, _ := one.(List)
			m[name] = slices.DeleteFunc(slices.Clone(list), func(v any) bool { return slices.ContainsFunc(gone, func(g any) bool { return Equal(g, v) }) })
			continue
		}
		f := s[key]
		switch now := one.(type) {
		case nil:
			delete(m, key)
		case Map:
			old, _ := m[key].(Map)
			var within Shape
			if !f.Map && !f.List {
				within = f.Shape()
			}
			merged, err := strategic(old, now, within)
			if err != nil {
				return nil, err
			}
			m[key] = merged
		case List:
			if !f.Merged {
				m[key] = Clone(now)
				continue
			}
			old, _ := m[key].(List)
			order, given := patch[orderOf+key].(List)
			if !given {
				order = now
			}
			merged, err := f.merge(old, now, order)
			if err != nil {
				return nil, err
			}
			m[key] = merged
		default:
			if !strings.HasPrefix(key, "$") {
				m[key] = one
			}
		}
	}
	for key := range m {
		if strings.HasPrefix(key, "$") {
			delete(m, key)
		}
	}
	return m, nil
}

// merge changes the items that a patch names, and adds those that are new.
func (f Field) merge(was, patch, order List) (List, error) {
	list := slices.Clone(was)
	if f.Key == "" {
		for _, one := range patch {
			if !slices.ContainsFunc(list, func(v any) bool { return Equal(v, one) }) {
				list = append(list, one)
			}
		}
		return arrange(list, was, order, ""), nil
	}
	if slices.ContainsFunc(Objects(patch), func(o Object) bool { return len(o) == 1 && o[directive] == "replace" }) {
		list = nil
	}
	for _, one := range Objects(patch) {
		if len(one) == 1 && one[directive] == "replace" {
			continue
		}
		key, ok := one[f.Key]
		if !ok {
			return nil, fmt.Errorf("map: %v does not contain declared merge key: %s", one, f.Key)
		}
		at := slices.IndexFunc(list, func(v any) bool { return Equal(At(v, f.Key), key) })
		if one[directive] == "delete" {
			if at >= 0 {
				list = slices.Delete(list, at, at+1)
			}
			continue
		}
		var old Map
		if at >= 0 {
			old, _ = list[at].(Map)
		}
		merged, err := strategic(old, Map(one), f.Shape())
		if err != nil {
			return nil, err
		}
		if at >= 0 {
			list[at] = merged
		} else {
			list = append(list, merged)
		}
	}
	return arrange(list, was, order, f.Key), nil
}

// arrange orders a merged list: the items that order names stand as there, and the others before
// those of them that they stood before.
func arrange(list, was, order List, key string) List {
	rank := func(in List, v any) int {
		return slices.IndexFunc(in, func(o any) bool { return key == "" && Equal(o, v) || key != "" && Equal(At(o, key), At(v, key)) })
	}
	var named, others, all List
	for _, one := range list {
		if rank(order, one) >= 0 {
			named = append(named, one)
		} else {
			others = append(others, one)
		}
	}
	slices.SortStableFunc(named, func(a, b any) int { return rank(order, a) - rank(order, b) })
	for len(named) > 0 && len(others) > 0 {
		if rank(was, named[0]) > rank(was, others[0]) {
			all, others = append(all, others[0]), others[1:]
		} else {
			all, named = append(all, named[0]), named[1:]
		}
	}
	return append(append(all, named...), others...)
}

// ThreeWay makes the patch that kubectl apply sends: it leads from what there is to what is
// wanted, and removes what was wanted before (original, which may be nil) and is no more. What
// others have set stays. Without anything to do it is empty.
func ThreeWay(original, wanted, current Map, kind string) Map {
	return threeWay(original, wanted, current, ShapeOf(kind))
}

func threeWay(original, wanted, current Map, s Shape) Map {
	patch := Map{}
	for key := range original {
		if _, still := wanted[key]; !still {
			patch[key] = nil
		}
	}
	for key, want := range wanted {
		f := s[key]
		is, has := current[key]
		switch w := want.(type) {
		case Map:
			now, ok := is.(Map)
			if !ok {
				if !has || len(w) > 0 {
					patch[key] = Clone(want)
				}
				continue
			}
			before, _ := original[key].(Map)
			var within Shape
			if !f.Map && !f.List {
				within = f.Shape()
			}
			below := threeWay(before, w, now, within)
			if len(below) > 0 {
				if f.Retain {
					keep := List{}
					for _, name := range slices.Sorted(maps.Keys(w)) {
						keep = append(keep, name)
					}
					below[retain] = keep
				}
				patch[key] = below
			}
			continue
		case List:
			now, ok := is.(List)
			if ok && f.Merged {
				before, _ := original[key].(List)
				f.diff(patch, key, before, w, now)
				continue
			}
		}
		if !has || !Equal(want, is) {
			patch[key] = Clone(want)
		}
	}
	return patch
}

// diff puts into a patch what makes one merged list of another.
func (f Field) diff(patch Map, name string, original, wanted, current List) {
	if f.Key == "" {
		var more, gone List
		has := func(list List, v any) bool {
			return slices.ContainsFunc(list, func(one any) bool { return Equal(one, v) })
		}
		for _, one := range wanted {
			if !has(current, one) {
				more = append(more, one)
			}
		}
		for _, one := range original {
			if !has(wanted, one) {
				gone = append(gone, one)
			}
		}
		if len(more) > 0 {
			patch[name] = more
		}
		if len(gone) > 0 {
			patch[dropFrom+name] = gone
		}
		return
	}
	find := func(list List, key any) Map {
		for _, one := range Objects(list) {
			if Equal(one[f.Key], key) {
				return Map(one)
			}
		}
		return nil
	}
	var changes, order List
	for _, one := range Objects(wanted) {
		key := one[f.Key]
		order = append(order, Map{f.Key: key})
		now := find(current, key)
		if now == nil {
			changes = append(changes, Clone(Map(one)))
			continue
		}
		if below := threeWay(find(original, key), Map(one), now, f.Shape()); len(below) > 0 {
			below[f.Key] = key
			changes = append(changes, below)
		}
	}
	for _, one := range Objects(original) {
		if key := one[f.Key]; find(wanted, key) == nil {
			changes = append(changes, Map{f.Key: key, directive: "delete"})
		}
	}
	if len(changes) > 0 {
		patch[name], patch[orderOf+name] = changes, order
	}
}

// PatchedFirst moves the items of merged lists that a patch names before the others: there
// kustomize has them, where the API server adds them at the end.
func PatchedFirst(v, patch Map, kind string) { patchedFirst(v, patch, ShapeOf(kind)) }

func patchedFirst(v, patch Map, s Shape) {
	for key, one := range patch {
		f := s[key]
		switch one := one.(type) {
		case Map:
			if below, ok := v[key].(Map); ok {
				patchedFirst(below, one, f.Shape())
			}
		case List:
			list, _ := v[key].(List)
			if !f.Merged || f.Key == "" {
				continue
			}
			rank := func(item any) int {
				i := slices.IndexFunc(one, func(p any) bool { return Equal(At(p, f.Key), At(item, f.Key)) })
				if i < 0 {
					return len(one)
				}
				m, _ := item.(Map)
				if p, ok := one[i].(Map); ok && m != nil {
					patchedFirst(m, p, f.Shape())
				}
				return i
			}
			slices.SortStableFunc(list, func(a, b any) int { return rank(a) - rank(b) })
		}
	}
}
