package main

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestGeneratedFilesAreCurrent(t *testing.T) {
	files, err := generate("..")
	if err != nil {
		t.Fatal(err)
	}
	for path, want := range files {
		if got, err := os.ReadFile(path); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is stale: edit only the declarations in lab/event, and run `%s`", filepath.Base(path), command)
		}
	}
}

// Without these errors, a mistake would leave a field undocumented, or change the JSON unnoticed.
func TestInvalidDeclarations(t *testing.T) {
	for _, test := range []struct{ field, want string }{
		{"B int `json:\"b\"`", "needs a comment"},
		{"B int // b", "json tag"},
		{"B int `json:\"own\"` // b", "unused JSON key"},
		{"B int `json:\"shared\"` // b", "must have the type string"},
		{"B float64 `json:\"b\"` // b", "one of the types []Op, "},
		{"B int `json:\"b\" enums:\"c d\"` // b", "unknown tag"},
		{"B int `json:\"b\" encode:\"no\"` // b", "frequent event"},
	} {
		dir := t.TempDir()
		source := "package event\n// AEvent is a.\ntype AEvent struct {\nA string `json:\"shared\"` // a\n}\n" +
			"// BEvent is b.\ntype BEvent struct {\nA int `json:\"own\"` // a\n" + test.field + "\n}\n"
		if err := os.WriteFile(filepath.Join(dir, "a.go"), []byte(source), 0o644); err != nil {
			t.Fatal(err)
		}
		if _, err := parse(dir); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want an error with %q", test.field, err, test.want)
		}
	}
}

// Pages read the events of released labs. Each line of the file has a type and its keys; add those of a new release.
func TestReleasedKeysAreStillDeclared(t *testing.T) {
	s, err := parse("..")
	if err != nil {
		t.Fatal(err)
	}
	declared := map[string]bool{}
	for _, d := range s.events() {
		declared[d.jsonType()] = true
		for _, f := range d.encodedFields() {
			declared[d.jsonType()+"."+f.key] = true
		}
	}
	released, err := os.ReadFile("testdata/released-keys.txt")
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(released)) {
		words := strings.Fields(line)
		for _, key := range words[1:] {
			if !declared[words[0]+"."+key] {
				t.Errorf("released labs emit %q in %s events, so it must stay declared", key, words[0])
			}
		}
		if !declared[words[0]] {
			t.Errorf("released labs emit %s events, so the type must stay declared", words[0])
		}
	}
}
