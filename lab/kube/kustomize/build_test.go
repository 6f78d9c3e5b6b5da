package kustomize

import (
	"io"
	"strings"
	"testing"
	"time"

	"quorumlab/lab/disk/files"
)

// TestOddKustomizations: what makes little sense is done or refused, and never ends the world.
func TestOddKustomizations(t *testing.T) {
	const deployment = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {template: {spec: {containers: [{image: nginx}, {image: httpd}]}}}\n"
	for text, want := range map[string]string{ // in the error; empty: it is done
		"patches: [{patch: '{kind: Deployment, apiVersion: apps/v1, metadata: {name: web}, spec: {template: {spec: {containers: [x]}}}}'}]": "",
		"replacements: [{source: {kind: Deployment}, targets: [{select: {kind: Deployment}, reject: [null], fieldPaths: [spec.no]}]}]":      "",
		"replacements: [{source: {kind: Deployment}, targets: [{select: {kind: Deployment}, fieldPaths: [spec.no]}]}]":                      `unable to find field "spec.no"`,
		"replacements: [null]":       "must specify a source",
		"configMapGenerator: [null]": "must have a name",
		"patches: [null]":            "must specify one of patch and path",
		"images: [null]\nlabels: [null]\nreplicas: [{name: web, count: 2}]": "",
	} {
		fs := files.New(time.Now)
		for name, content := range map[string]string{"/d.yaml": deployment, "/kustomization.yaml": "resources: [d.yaml]\n" + text + "\n"} {
			if err := fs.WriteFile(name, []byte(content), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		all, err := Build(fs, "/", ".", io.Discard)
		if want == "" && (err != nil || len(all) != 1) || want != "" && (err == nil || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: %d objects, %v; expected %q", text, len(all), err, want)
		}
	}
}
