package play

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/content"
	"quorumlab/internal/rotation"
	"quorumlab/internal/simtest/native"
	"quorumlab/internal/testlab"
)

// TestLessonsHoldToTheirForm is what `quorumlab lesson check` says without a
// world: parts, minutes, links.
func TestLessonsHoldToTheirForm(t *testing.T) {
	pages, err := content.AllPages()
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range content.Check(lessons(t), pages...) {
		t.Error(problem)
	}
}

func lessons(t *testing.T) []*content.Lesson {
	t.Helper()
	all, err := content.Load(content.Embedded())
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// checkBlocks types the blocks of a lesson, in order, and compares their output with what the lesson shows.
func checkBlocks(t *testing.T, lesson *content.Lesson) {
	messages := func(problems content.Problems, err error) (all []string) {
		for _, problem := range problems {
			all = append(all, fmt.Sprint(problem))
		}
		if err != nil {
			all = append(all, err.Error())
		}
		return all
	}
	inWasm := func(seed uint64) []string { return messages(Lesson(t.Context(), testlab.Module(t), lesson, seed)) }
	if rotation.Round() == 0 && !Measures(lesson) {
		native.Confirm(t, func(t *testing.T) []string {
			begin := func(o *Options, see func([]byte)) (Running, error) { return native.Start(t, o.World, o.Seed, see) }
			return messages(LessonIn(begin, lesson, 1))
		}, func() []string { return inWasm(1) })
		return
	}
	seed := uint64(max(rotation.Round(), 1))
	for _, problem := range inWasm(seed) {
		t.Errorf("seed %d: %s", seed, problem)
	}
}

func TestLessonBlocks(t *testing.T) {
	for _, lesson := range slices.DeleteFunc(lessons(t), Measures) {
		t.Run(lesson.ID, func(t *testing.T) { checkBlocks(t, lesson) })
	}
}

func TestLessonBlocksThatMeasureSpeed_slow(t *testing.T) {
	for _, lesson := range lessons(t) {
		if Measures(lesson) {
			t.Run(lesson.ID, func(t *testing.T) { checkBlocks(t, lesson) })
		}
	}
}

// TestReferenceBlocksRun types what the pages to look things up in offer for
// running, such as the cheat sheet.
func TestReferenceBlocksRun(t *testing.T) {
	references, err := content.References(content.Folder{FS: content.Embedded()})
	if err != nil {
		t.Fatal(err)
	}
	for _, r := range references {
		t.Run(r.ID, func(t *testing.T) {
			for _, page := range splitByCluster(r) {
				checkBlocks(t, page)
			}
		})
	}
}

var kubernetesTool = regexp.MustCompile(`^(kubectl|kubeadm|crictl) `)

// splitByCluster turns a page into one lesson per cluster that its blocks need. Every Kubernetes command must succeed:
// it is rewritten to print something only if it fails.
func splitByCluster(r *content.Reference) []*content.Lesson {
	etcd := &content.Lesson{ID: r.ID, File: r.File, Meta: content.Meta{Members: 3}}
	kubeadm := &content.Lesson{ID: r.ID, File: r.File, Meta: content.Meta{Members: 1, Topology: "kubeadm"}}
	for _, block := range r.Page.Code {
		if !block.Run || !kubernetesTool.MatchString(block.Text) {
			etcd.Code = append(etcd.Code, block)
			continue
		}
		var script strings.Builder
		for line := range strings.Lines(block.Text) {
			script.WriteString("{ " + line + "} &> /tmp/out || { echo failed; cat /tmp/out; }\n")
		}
		block.Text, block.Output = script.String()+"echo done\n", &content.Block{Text: "done\n", Line: block.Line}
		kubeadm.Code = append(kubeadm.Code, block)
	}
	if len(kubeadm.Code) == 0 {
		return []*content.Lesson{etcd}
	}
	return []*content.Lesson{etcd, kubeadm}
}

func TestOutputIsComparedWithWhatALessonShows(t *testing.T) {
	for _, test := range []struct {
		output, shown string
		want          bool
	}{
		{"OK\n", "OK\n", true},
		{"OK\n", "OK", true},
		{"name\nJohn\n", "name\nJane\n", false},
		{"name\nJohn\nx\n", "name\nJohn\n", false},
		{"term: 2 \n", "term: …\n", true},
		{"a\nb\nc\n", "…\nc\n", true},
		{"a\nb\nc\n", "…\nb\n", false},
		{"a+b (c)\n", "a+b (c)\n", true},
		{"", "OK\n", false},
		{"OK\nlab: the lab does not simulate x\n", "OK\n", true},
		{"OK\nlab: there is no member m9\n", "OK\n", false},
	} {
		if got := shows(test.output, test.shown); got != test.want {
			t.Errorf("%q shown as %q: %v", test.output, test.shown, got)
		}
	}
}
