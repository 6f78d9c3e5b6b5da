package lab

import (
	"errors"
	"strings"
	"testing"
)

func TestOnlyNewInputsAreComputed(t *testing.T) {
	var cache Memo[int]
	calls, large, invalid := 0, strings.Repeat("x", maxBytes*2/3), errors.New("invalid")
	for i, step := range []struct {
		a, b string
		want int // the call whose result is returned
	}{
		{"ab", "c", 1}, {"ab", "c", 1},
		{"a", "bc", 2}, {"ab", "c", 1},
		{large, large, 3}, {large, large, 4}, {"ab", "c", 1}, // too large to remember
		{large, "1", 5}, {large, "2", 6}, {"ab", "c", 7}, // the cache was full
	} {
		got, err := cache.Get(func() (int, error) { calls++; return calls, invalid }, []byte(step.a), []byte(step.b))
		if got != step.want || !errors.Is(err, invalid) {
			t.Errorf("step %d returned %d and %v, want %d and %v", i, got, err, step.want, invalid)
		}
	}
}
