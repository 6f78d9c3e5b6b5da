package readable

import (
	"fmt"
	"strconv"
	"strings"
)

// Count formats a number with a noun, such as "1 key" or "3 keys".
func Count(n int, noun string) string { return strconv.Itoa(n) + " " + Noun(int64(n), noun) }

// Noun returns the form of a singular noun that follows a number.
func Noun(n int64, noun string) string {
	switch {
	case n == 1:
		return noun
	case noun == "person":
		return "people"
	case noun == "try":
		return "tries"
	}
	return noun + "s"
}

// EditDistance counts the insertions, deletions, substitutions and swaps of adjacent bytes that turn a into b. Its time
// is proportional to the product of their lengths.
func EditDistance(a, b string) int {
	before, last, next := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range last {
		last[j] = j
	}
	for i := 1; i <= len(a); i++ {
		next[0] = i
		for j := 1; j <= len(b); j++ {
			next[j] = min(last[j], next[j-1], last[j-1]) + 1
			if a[i-1] == b[j-1] {
				next[j] = min(next[j], last[j-1])
			}
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				next[j] = min(next[j], before[j-2]+1)
			}
		}
		before, last, next = last, next, before
	}
	return last[len(b)]
}

// List joins words as in "a, b and c".
func List(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	return strings.Join(words[:len(words)-1], ", ") + " and " + words[len(words)-1]
}

// Clock formats a virtual time as the page does, such as 1:05 or 1:02:05.
func Clock(micros int64) string {
	s := micros / 1e6
	if s >= 3600 {
		return fmt.Sprintf("%d:%02d:%02d", s/3600, s/60%60, s%60)
	}
	return fmt.Sprintf("%d:%02d", s/60, s%60)
}
