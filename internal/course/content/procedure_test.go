package content

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/recovery"
)

func TestProceduresHaveEverySection(t *testing.T) {
	references, err := References(Folder{FS: Embedded()})
	if err != nil {
		t.Fatal(err)
	}
	index := references[slices.IndexFunc(references, func(r *Reference) bool { return r.ID == "procedures" })]
	procedures := slices.DeleteFunc(references, func(r *Reference) bool { return r.Rehearsal == nil })
	if len(procedures) == 0 {
		t.Fatal("there are no procedures")
	}
	for _, r := range procedures {
		var sections []string
		for _, heading := range r.Page.Contents {
			sections = append(sections, heading.ID)
		}
		want := []string{"when-to-use-it", "what-is-lost", "commands", "steps", "roll-back"}
		if !slices.Equal(sections, want) {
			t.Errorf("%s has the sections %v, want %v", r.File, sections, want)
		}
		if !strings.Contains(r.Rehearsal.HTML, labOnlyHeading) {
			t.Errorf("the rehearsal of %s does not prepare the lab", r.File)
		}
		if !strings.Contains(index.Page.HTML, r.Address()) {
			t.Errorf("%s does not link to %s", index.File, r.Address())
		}
		var steps []recovery.Step
		for _, block := range Blocks(&Lesson{Page: r.Page}) {
			if !strings.HasPrefix(block.Text, "bash "+recovery.FileName+" ") || strings.Count(block.Text, "\n") > 1 {
				t.Errorf("%s: a block must be one command of the script: %s", r.File, block.Text)
			}
			if words := strings.Fields(block.Text); words[2] == "run" {
				steps = append(steps, recovery.Steps(words[3])...)
			}
		}
		if got := strings.Count(r.Page.HTML, "step-source"); got != len(steps) || got == 0 {
			t.Errorf("%s shows the source of %d steps, but its commands run %d", r.File, got, len(steps))
		}
	}
}

func TestTheScriptAgreesWithThePages(t *testing.T) {
	if want := "\nOLDEST_BEFORE_UPGRADE=" + Versions()["etcd.newest.from"] + "\n"; !strings.Contains(recovery.Script(), want) {
		t.Errorf("the script lacks %q", want)
	}
}

func TestABlockIncludesSteps(t *testing.T) {
	page, err := Markdown("a.md", []byte("```sh step=rehearse-loss,lab-restore\ncd\n```\n"))
	if err != nil {
		t.Fatal(err)
	}
	if block := page.Code[0]; !block.Run || !strings.HasPrefix(block.Text, "cd\netcdctl snapshot save") || !strings.Contains(block.Text, "TOKEN=") {
		t.Errorf("got %+v", block)
	}
}

func TestAStepCannotIncludeItself(t *testing.T) {
	_, err := References(Folder{FS: fstest.MapFS{
		"procedures/a.md": {Data: []byte("---\ntitle: T\nsummary: S\ntopology: stacked\n---\n{{step b}}\n")},
		"steps/b.md":      {Data: []byte("\n{{step b}}\n")},
	}})
	if err == nil || !strings.Contains(err.Error(), "steps/b.md:2: the step b includes itself") {
		t.Errorf("got %v", err)
	}
}

func TestAnUnknownStepNamesItsLine(t *testing.T) {
	_, inBlock := Markdown("a.md", []byte("\n\n\n\n\n```sh step=../exam\n```\n"))
	_, inPage := References(Folder{FS: fstest.MapFS{
		"procedures/a.md": {Data: []byte("---\ntitle: T\nsummary: S\ntopology: stacked\n---\n{{step ../exam}}\n")},
	}})
	for _, err := range []error{inBlock, inPage} {
		if err == nil || !strings.Contains(err.Error(), `a.md:6: there is no step named "../exam"`) {
			t.Errorf("got %v", err)
		}
	}
}
