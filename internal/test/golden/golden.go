// Package golden compares generated text with a checked-in file. UPDATE=1 in the environment rewrites the files instead.
package golden

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// Updating reports whether tests should rewrite their expected output.
func Updating() bool { return os.Getenv("UPDATE") == "1" }

// Check fails the test unless the file holds exactly got. When updating, it writes got to the file.
func Check(t testing.TB, file, got string) {
	t.Helper()
	if Updating() {
		if err := os.WriteFile(file, []byte(got), 0o666); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s: %s\nIf the change is intended, repeat the test with UPDATE=1.", file, Diff(got, string(want)))
	}
}

// Diff names the first line in which two different texts differ, and shows a few lines of each from there.
func Diff(got, want string) string {
	const shown = 8
	a, b := strings.SplitAfter(got, "\n"), strings.SplitAfter(want, "\n")
	i := 0
	for i < min(len(a), len(b))-1 && a[i] == b[i] {
		i++
	}
	excerpt := func(lines []string) string { return strings.Join(lines[i:min(i+shown, len(lines))], "") }
	return fmt.Sprintf("line %d differs\ngot:\n%s\nwant:\n%s", i+1, excerpt(a), excerpt(b))
}
