package lab

import "sort"

// This file sorts like the slices package, but through the one implementation in the sort package. The compiler
// copies a generic sort for each element type that is not a pointer, and every copy adds about 2 kB to the download
// of lab.wasm. These functions are slower, so code that runs for every request uses slices.

// SortFunc is like slices.SortFunc.
func SortFunc[E any](list []E, compare func(a, b E) int) {
	sort.Slice(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}

// SortStable is like slices.SortStableFunc.
func SortStable[E any](list []E, compare func(a, b E) int) {
	sort.SliceStable(list, func(i, j int) bool { return compare(list[i], list[j]) < 0 })
}
