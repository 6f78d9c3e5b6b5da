package packages

import "testing"

func TestNewer(t *testing.T) {
	for _, c := range []struct {
		x, than string
		want    bool
	}{
		{"1.36.0-1.1", "1.35.12-1.1", true}, {"1.35.9-1.1", "1.35.12-1.1", false}, {"1.35.12-1.1", "1.35.12-1.1", false}, {"1.35.12-1.2", "1.35.12-1.1", true},
	} {
		if got := Newer(c.x, c.than); got != c.want {
			t.Errorf("Newer(%s, %s) = %v", c.x, c.than, got)
		}
	}
	if Minor(Kubernetes) != "35" || Minor("latest") != "" {
		t.Error("minor versions")
	}
}
