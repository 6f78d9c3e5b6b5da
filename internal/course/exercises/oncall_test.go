package exercises

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

const causeYAML = `version: 2
kind: incident
title: A member is stopped
lesson: monitoring
minutes: 5
level: 1
incident:
  category: disk
  symptom: etcdMembersDown
  summary: {{host}} stopped.
  source: {title: Report, url: "https://example.org/"}
  response: repair
fault: ssh {{host}} '{{stop}}'
steps:
  - id: repair
    title: It runs
    until: {{member}}.up
`

func withCause(text string) (byLevel []*Exercise, err error) {
	loaded, err := Load(Folder{FS: fstest.MapFS{
		"mine/exercise.yaml": {Data: []byte(text)}, "mine/solution.sh": {Data: []byte("ssh {{host}} '{{start}}'")},
	}})
	if err == nil {
		byLevel, _, err = OnCall(loaded)
	}
	return byLevel, err
}

func TestBrokenCausesNameFileAndLine(t *testing.T) {
	for _, c := range []struct{ from, to, want string }{
		{"category: disk", "category: dsik", "8:13: expected one of network"},
		{"etcdMembersDown", "etcdMemberDown", "9:12: symptom: expected one of"},
		{"https://example.org/", "javascript:alert(1)", "11:32: expected an http or https URL"},
		{"response: repair", "topologies: [bare]", "12:16: expected one of stacked, external"},
		{"response: repair", "combines: [nonesuch]", `12: combines: "nonesuch" is not another cause`},
		{"response: repair", "reboot: etcd-9", `12:11: reboot: "etcd-9" is not an etcd machine`},
		{"level: 1", "level: 3", "6:8: the level of a cause is 1 or 2"},
		{"level: 1", "level: 1\ncluster: {members: 3}", "7:10: a cause has no cluster"},
		{"level: 1", "level: 1\nvary: {host: [a, b]}", "7:8: vary: every cause already has {{host}}"},
		{"{{stop}}", "{{halt}}", "13: {{halt}} is not defined"},
		{"'{{stop}}'", "'", "13: shell syntax"},
		{"id: repair", "id: fix", "15:3: a cause has exactly one step"},
		{"It runs", "It runs\n    within: 5s", "17:13: the step of a cause cannot have within"},
		{"minutes: 5", "minutes: 5: 6", "5: YAML reads the punctuation"},
	} {
		t.Run(c.to, func(t *testing.T) {
			_, err := withCause(strings.Replace(causeYAML, c.from, c.to, 1))
			if err == nil || !strings.Contains(err.Error(), "mine/exercise.yaml:"+c.want) {
				t.Errorf("got %v, want %s", err, c.want)
			}
		})
	}
}

func TestAddedCauseChangesOnlyItsOwnNumbers(t *testing.T) {
	before, _, err := OnCall(nil)
	if err != nil {
		t.Fatal(err)
	}
	after, err := withCause(causeYAML)
	if err != nil {
		t.Fatal(err)
	}
	hosts := map[string]bool{}
	for number := uint64(1); number < 3000; number += 3 {
		was, is := before[0].ForIncident(number), after[0].ForIncident(number)
		if IncidentKey(&is.Spec) == "mine" {
			hosts[is.Fill("{{host}}")] = true
		} else if !slices.Equal(was.Spec.Incident.Causes, is.Spec.Incident.Causes) {
			t.Fatalf("incident %d changed", number)
		}
	}
	if len(hosts) != 6 {
		t.Errorf("the new cause occurs only on %v", hosts)
	}
}

func TestBuiltInCauses(t *testing.T) {
	byLevel, causes, err := OnCall(nil)
	if err != nil || len(byLevel) != 3 || len(causes) < 24 {
		t.Fatalf("%d levels and %d causes: %v", len(byLevel), len(causes), err)
	}
	count, pages := map[string]int{}, map[string]string{}
	for _, e := range causes {
		count[e.Cause.Category]++
		count[e.Cause.Symptom]++
		count[e.Cause.Response]++
		pages[e.Cause.Symptom] = e.Task
	}
	for _, name := range append([]string{waitResponse}, categories...) {
		if count[name] == 0 {
			t.Errorf("no cause for %s", name)
		}
	}
	for _, e := range causes {
		if count[e.Cause.Symptom] < 2 || e.Task != pages[e.Cause.Symptom] {
			t.Errorf("the page reveals %s", e.ID)
		}
		if len(e.Spec.Steps[1].Hints) < 3 || e.Explain == "" {
			t.Errorf("%s needs three hints and an explanation", e.ID)
		}
	}
}
