package engine

import (
	"bytes"
	"testing"
)

// TestSections: a module that is taken apart and joined is the same, and one that is cut off
// anywhere within a section is refused.
func TestSections(t *testing.T) {
	whole := JoinSections(Section{Memory, []byte{1, 0, 2}}, Section{Data, bytes.Repeat([]byte{7}, 300)})
	all, err := Sections(whole)
	if err != nil || len(all) != 2 || all[0].ID != Memory || len(all[1].Content) != 300 || !bytes.Equal(JoinSections(all...), whole) {
		t.Errorf("%v, %v", all, err)
	}
	first := len(header) + 5
	for n := range len(whole) {
		if _, err := Sections(whole[:n]); (err == nil) != (n == len(header) || n == first) {
			t.Errorf("cut off after %d bytes: %v", n, err)
		}
	}
}
