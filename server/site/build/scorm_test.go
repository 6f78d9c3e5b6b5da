package build

import (
	"encoding/xml"
	"strings"
	"testing"

	"quorumlab/server/site"
)

func TestACourseThatSuspendDataCannotHoldIsRefused(t *testing.T) {
	empty := site.New(site.List{}, nil, nil)
	steps := make([]TrackStep, MaxSteps+1)
	if _, err := ZipSCORM(empty, &Track{Steps: steps[1:]}); err != nil {
		t.Error(err)
	}
	if _, err := ZipSCORM(empty, &Track{Steps: steps}); err == nil || !strings.Contains(err.Error(), "shorter tracks") {
		t.Errorf("got %v, want advice to package tracks", err)
	}
}

func TestATitleStaysText(t *testing.T) {
	const title = `R&D </title> "100%s"`
	var parsed struct {
		Title string `xml:"organizations>organization>item>title"`
	}
	if err := xml.Unmarshal(manifest(&Track{Title: title}, nil), &parsed); err != nil || parsed.Title != title {
		t.Errorf("got %q, %v", parsed.Title, err)
	}
}
