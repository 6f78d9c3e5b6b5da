package author

import (
	"maps"
	"slices"
	"strings"
)

// keyGroup has sorted names that differ only in their last part, or in a final number.
type keyGroup struct {
	prefix string
	names  []string
}

func (g keyGroup) many() bool { return len(g.names) > maxKeys && g.prefix != "" }

func (g keyGroup) matchesAny(keys []string) bool {
	return slices.ContainsFunc(keys, func(key string) bool { return strings.HasPrefix(key, g.prefix) })
}

// narrowed returns the group with the longest prefix that does not end in a number.
func (g keyGroup) narrowed() keyGroup {
	prefix := g.names[0]
	for !strings.HasPrefix(g.names[len(g.names)-1], prefix) {
		prefix = prefix[:len(prefix)-1]
	}
	return keyGroup{withoutNumber(strings.ToValidUTF8(prefix, "")), g.names}
}

func withoutNumber(name string) string { return strings.TrimRight(name, "0123456789") }

// groupKeys groups names by directory. A group gets a longer prefix if its directory also has a kept key.
func groupKeys(names, kept []string) (all []keyGroup) {
	groups := map[string][]string{}
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		prefix := withoutNumber(name)
		if slash := strings.LastIndexByte(name, '/'); slash > 0 {
			prefix = name[:slash+1]
		}
		groups[prefix] = append(groups[prefix], name)
	}
	for _, prefix := range slices.Sorted(maps.Keys(groups)) {
		g := keyGroup{prefix, groups[prefix]}
		if g.many() && g.matchesAny(kept) {
			g = g.narrowed()
		}
		all = append(all, g)
	}
	return all
}

// patterns replaces each large group of names with one pattern, unless that would also match a kept key.
func patterns(names, kept []string) (all []string) {
	for _, g := range groupKeys(names, kept) {
		if g.many() && !g.matchesAny(kept) {
			g.names = []string{g.prefix + "*"}
		}
		all = append(all, g.names...)
	}
	return all
}
