package author

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/test/realetcd"
	"quorumlab/internal/test/simtest"
	"quorumlab/internal/test/simtest/native"
	"quorumlab/server/engine"
)

// TestLessonsHoldToTheirForm is what `quorumlab lesson check` says without a
// world: parts, minutes, links.
func TestLessonsHoldToTheirForm(t *testing.T) {
	pages, err := LinkTargets(nil)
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

// typeBlocks runs a lesson, and returns its transcript and where that is not what the lesson shows.
func typeBlocks(begin engine.Begin, lesson *content.Lesson, seed uint64) (realetcd.Transcript, []string, error) {
	var observer realetcd.Observer
	problems, err := LessonIn(func(o *engine.PlayOptions, see func([]byte)) (engine.Running, error) {
		return begin(o, func(line []byte) { observer.See(line); see(line) })
	}, lesson, seed)
	var messages []string
	for _, problem := range problems {
		messages = append(messages, fmt.Sprintf("seed %d: %v", seed, problem))
	}
	return observer.Transcript, messages, err
}

// etcdRecord returns what real etcd did in a lesson, or nil if the lesson cannot be compared.
func etcdRecord(t *testing.T, lesson *content.Lesson) *realetcd.Record {
	script := realetcd.FromLesson(lesson)
	if lesson.Topology != "" {
		return nil
	}
	record, err := realetcd.Repository("../..").Record(script)
	if err != nil {
		t.Error(err)
	}
	return record
}

// checkBlocks types the blocks of a lesson, in order. It compares their output with what the lesson shows, and with
// the record of real etcd if there is one.
func checkBlocks(t *testing.T, lesson *content.Lesson, record *realetcd.Record) {
	body := func(start native.Starter, seed uint64) (problems []string) {
		run := func(n uint64) (realetcd.Transcript, error) {
			transcript, found, err := typeBlocks(beginWith(start), lesson, seed+2*(n-1)) // all read at the same speed
			problems = append(problems, found...)
			return transcript, err
		}
		var comparisons []realetcd.Comparison
		var err error
		if record != nil && readingTime(seed) == realetcd.Pause {
			comparisons, err = record.JudgeQuickly(realetcd.FromLesson(lesson), run)
		} else {
			_, err = run(1)
		}
		if err != nil {
			problems = append(problems, err.Error())
		}
		return append(problems, realetcd.Differences(comparisons)...)
	}
	if !Measures(lesson) {
		native.Check(t, uint64(max(simtest.Round(), 1)), body)
		return
	}
	for _, problem := range body(native.InWasm(t), max(native.WasmSeed(t), 1)) {
		t.Error(problem)
	}
}

func beginWith(start native.Starter) engine.Begin {
	return func(o *engine.PlayOptions, see func([]byte)) (engine.Running, error) {
		return start(o.World, o.Seed, see)
	}
}

func TestLessonBlocks(t *testing.T) {
	for _, lesson := range slices.DeleteFunc(lessons(t), Measures) {
		t.Run(lesson.ID, func(t *testing.T) { checkBlocks(t, lesson, etcdRecord(t, lesson)) })
	}
}

func TestLessonBlocksThatMeasureSpeed_slow(t *testing.T) {
	for _, lesson := range lessons(t) {
		if Measures(lesson) {
			t.Run(lesson.ID, func(t *testing.T) { checkBlocks(t, lesson, etcdRecord(t, lesson)) })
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
		if r.Rehearsal != nil {
			continue // internal/test/realetcd/procedures runs these
		}
		if r.ID == "troubleshooting" {
			continue // each block needs a new cluster; server/site/build runs them
		}
		t.Run(r.ID, func(t *testing.T) {
			for _, page := range splitByCluster(r) {
				checkBlocks(t, page, nil)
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
		if got := content.MatchesShown(test.output, test.shown); got != test.want {
			t.Errorf("%q shown as %q: %v", test.output, test.shown, got)
		}
	}
}

// Measures tells whether a lesson shows how fast writes are. That depends on the order in
// which goroutines run, and so only the lab itself can say it.
func Measures(lesson *content.Lesson) bool {
	return slices.ContainsFunc(content.Blocks(lesson), func(b content.Block) bool { return strings.Contains(b.Text, "lab load") })
}
