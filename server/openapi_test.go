package server

import (
	"fmt"
	"regexp"
	"slices"
	"testing"

	"go.yaml.in/yaml/v4"
)

// TestCodesAreDescribed: each reason for which there is no verdict stands at its status, and no other.
func TestCodesAreDescribed(t *testing.T) {
	var d struct {
		Paths map[string]struct {
			Post struct {
				Responses map[string]struct{ Description string }
			}
		}
	}
	if err := yaml.Unmarshal(Description, &d); err != nil {
		t.Fatal(err)
	}
	there := []string{"415 `not-json`", "503 `stopping`"}
	for code, status := range statuses {
		there = append(there, fmt.Sprintf("%d `%s`", status, code))
	}
	var described []string
	for status, response := range d.Paths["/api/v1/verdicts"].Post.Responses {
		for _, code := range regexp.MustCompile("`[a-z-]+`").FindAllString(response.Description, -1) {
			described = append(described, status+" "+code)
		}
	}
	slices.Sort(there)
	slices.Sort(described)
	if !slices.Equal(there, described) {
		t.Errorf("there are\n%q\ndescribed are\n%q", there, described)
	}
}
