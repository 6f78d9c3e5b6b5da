package content

import (
	"slices"
	"strings"
	"testing"
	"testing/fstest"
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
		var stepHeadings string
		for _, heading := range r.Page.Contents {
			sections = append(sections, heading.ID)
			for _, step := range heading.Children {
				stepHeadings += step.Title
			}
		}
		want := []string{"when-to-use-it", "what-you-need", "set-up-the-shell", "steps", "roll-back"}
		if !slices.Equal(sections, want) {
			t.Errorf("%s has the sections %v, want %v", r.File, sections, want)
		}
		if !strings.Contains(r.Rehearsal.HTML, labOnlyHeading) {
			t.Errorf("the rehearsal of %s does not prepare the lab", r.File)
		}
		if !strings.Contains(index.Page.HTML, r.Address()) {
			t.Errorf("%s does not link to %s", index.File, r.Address())
		}
		for _, block := range r.Page.Code {
			// Errors call a step by its name.
			_, rest, isStep := strings.Cut(block.Text, "pipefail; step ")
			if isStep && !strings.HasPrefix(rest, "rollback") {
				if name := strings.Fields(rest)[0]; !strings.Contains(stepHeadings, "("+name+")") {
					t.Errorf("%s: no heading names the step %s", r.File, name)
				}
			}
			for line := range strings.SplitSeq(block.Text, "\n") {
				if len(line) > 112 {
					t.Errorf("%s: this line would wrap on paper: %s", r.File, line)
				}
			}
		}
		for _, warning := range r.Rehearsal.Warnings(r.File) {
			t.Error(warning)
		}
	}
}

func TestABlockIncludesSteps(t *testing.T) {
	page, err := Markdown("a.md", []byte("```sh step=rehearse-login,settings-api-servers\ncd\n```\n"))
	if err != nil {
		t.Fatal(err)
	}
	if block := page.Code[0]; !block.Run || !strings.HasPrefix(block.Text, "cd\nssh etcd-1\nAPI_SERVERS=") {
		t.Errorf("got %+v", block)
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
