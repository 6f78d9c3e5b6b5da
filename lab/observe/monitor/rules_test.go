package monitor

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/lab/event"
)

func TestRulesMatchTheEventNamesAndTheReference(t *testing.T) {
	page, err := os.ReadFile("../../../content/reference/troubleshooting.md")
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, r := range Rules {
		names = append(names, r.Name)
		row := fmt.Sprintf("| [%s](#%s) (%s) | %s, for %v | %s |",
			r.Name, strings.ToLower(r.Name), r.Severity, r.Condition, r.For, r.Mixin)
		if !strings.Contains(strings.ReplaceAll(string(page), "`", ""), row) {
			t.Errorf("the table of rules lacks this row:\n%s", row)
		}
	}
	if names = slices.Compact(names); !slices.Equal(names, event.AlertNames) {
		t.Errorf("the rules are %v, but event.AlertNames is %v", names, event.AlertNames)
	}
}
