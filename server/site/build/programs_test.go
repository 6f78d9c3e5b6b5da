package build_test

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/server/site/build"
)

func TestCustomProgrammingExercise(t *testing.T) {
	own := fstest.MapFS{}
	for name, text := range map[string]string{
		"exercise.yaml": "version: 2\nkind: program\ntitle: Count\nlesson: one\nminutes: 5\nlevel: 1\ncluster: {members: 3}\n" +
			"scenario: sleep 1\nsteps:\n  - {id: up, title: There is a leader, until: leader}\n",
		"task.md": "Count.", "starter.py": "print('starter')", "solution.py": "print('solution')",
	} {
		own["exercises/count/"+name] = &fstest.MapFile{Data: []byte(text)}
	}
	own["lessons"] = &fstest.MapFile{Mode: os.ModeDir}
	o := ofBinary(t, whole(t, nil), own)
	built, err := build.Site(o)
	if err != nil {
		t.Fatal(err)
	}
	out := t.TempDir()
	if err := built.Write(t.Context(), out); err != nil {
		t.Fatal(err)
	}
	config := regexp.MustCompile(`"program":{"starter":"([^"]+)","starterName":"main.py","custom":true}`)
	for _, page := range []string{"exercises/count", "embed/exercises/count"} {
		found := config.FindStringSubmatch(read(t, out, page, "index.html"))
		if found == nil || !strings.Contains(read(t, out, found[1]), "starter") {
			t.Errorf("%s does not lead to the starter", page)
		}
	}
}
