package exercises

import (
	"encoding/json"
	"os"
	"testing"
)

// The browser is tested against the same vectors, in static/test/oncall.test.ts.
func TestIncidentNumberVectors(t *testing.T) {
	text, err := os.ReadFile("testdata/incident-numbers.json")
	if err != nil {
		t.Fatal(err)
	}
	var file struct {
		Keys    []string
		Vectors []struct {
			Number  uint64
			Level   string
			Variant int
		}
	}
	if err := json.Unmarshal(text, &file); err != nil || len(file.Vectors) == 0 {
		t.Fatalf("no vectors: %v", err)
	}
	for _, want := range file.Vectors {
		level, variant := IncidentLevel(want.Number), PickIncident(file.Keys, want.Number)
		if level != want.Level || variant != want.Variant {
			t.Errorf("got %s, variant %d; want %+v", level, variant, want)
		}
	}
}
