package shellparse

import (
	"testing"

	"mvdan.cc/sh/v3/syntax"
)

func TestAnUnclosedHereDocumentIsIncomplete(t *testing.T) {
	for text, want := range map[string]bool{
		"cat <<EOF":                        true,
		"cat <<EOF\n":                      true,
		"cat <<'EOF'\nlab kill m1\n":       true,
		"cat <<-EOF | wc\n\ta\n":           true,
		"cat <<A <<B\na\nA\nb\n":           true,
		"x=$(cat <<EOF\na\n":               true,
		"cat <<EOF\na\n EOF\n":             true,
		"cat <<EOF\nEOF":                   false,
		"cat <<-'EOF'\n\ta\n\tEOF\n":       false,
		"cat <<''\na\n\n":                  false,
		"x=`cat <<EOF\na\nEOF`":            false,
		"cat <<< word; echo $((1 << 2))\n": false,
	} {
		_, err := Parse(text)
		if syntax.IsIncomplete(err) != want || (err != nil) != want {
			t.Errorf("%q: got %v", text, err)
		}
	}
}
