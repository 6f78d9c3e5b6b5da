package exercises

import (
	"cmp"
	"os"
	"regexp"
	"strings"
	"testing"

	"quorumlab/lab/event"
)

func TestTroubleshootingGuideCoversEveryAlertAndCause(t *testing.T) {
	page, err := os.ReadFile("../../../content/reference/troubleshooting.md")
	if err != nil {
		t.Fatal(err)
	}
	section := func(heading string) string {
		_, rest, _ := strings.Cut(string(page), "\n### "+heading+"\n")
		text, _, _ := strings.Cut(rest, "\n##")
		return text
	}
	causeLink := regexp.MustCompile(`\(/on-call/\?cause=([^)]*)\)`)
	for _, alert := range event.AlertNames {
		if !causeLink.MatchString(section(alert)) {
			t.Errorf("%s needs a section that links to an incident", alert)
		}
	}
	causes, err := Causes()
	if err != nil {
		t.Fatal(err)
	}
	complaints := map[string]string{"api-errors": "API errors", "api-slow": "Slow API requests"}
	known := map[string]bool{}
	for _, c := range causes {
		known[c.ID] = true
		heading := cmp.Or(complaints[c.Cause.Symptom], c.Cause.Symptom)
		if link := "(/on-call/?cause=" + c.ID + ")"; !strings.Contains(section(heading), link) {
			t.Errorf("the section %q needs a row with [%s]%s", heading, c.Title, link)
		}
	}
	for _, link := range causeLink.FindAllStringSubmatch(string(page), -1) {
		if !known[link[1]] {
			t.Errorf("the guide links to the unknown cause %s", link[1])
		}
	}
}
