package explain

import "testing"

func TestEndsInComment(t *testing.T) {
	for line, want := range map[string]bool{
		`true # 5`:          true,
		`echo "it's" # 5`:   true,
		`echo "a # b" # 5`:  true,
		"true;#5":           true,
		"# 5":               true,
		`echo "a # 5`:       false,
		`echo a\ #5`:        false,
		`echo $(date # 5`:   false,
		`touch /tmp/a#5`:    false,
		`touch /tmp/$(date`: false,
	} {
		if got := endsInComment(line); got != want {
			t.Errorf("%s: got %v", line, got)
		}
	}
}
