package build_test

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
)

// ofBinary is what a binary that has the small repository's site makes a site
// of, with an instructor's own texts: as it is, without the repository.
func ofBinary(t *testing.T, m *made, own fstest.MapFS) build.Options {
	t.Helper()
	embedded, err := site.Open(os.DirFS(m.embed))
	if err != nil {
		t.Fatal(err)
	}
	k, err := build.OpenKit(embedded)
	if err != nil {
		t.Fatal(err)
	}
	o := build.Options{
		Kit:       k,
		Lessons:   []content.Folder{{FS: os.DirFS(filepath.Join(m.root, "content")), Name: "content"}},
		Exercises: []exercises.Folder{{FS: fstest.MapFS{}}},
		URL:       "https://lab.example",
		Pack:      build.Quick,
	}
	if own != nil {
		lessons, err1 := fs.Sub(own, "lessons")
		all, err2 := fs.Sub(own, "exercises")
		if err1 != nil || err2 != nil {
			t.Fatal(err1, err2)
		}
		o.Lessons = append(o.Lessons, content.Folder{FS: lessons, Name: "my/lessons", Own: true})
		o.Exercises = append(o.Exercises, exercises.Folder{FS: all, Name: "my/exercises"})
	}
	return o
}

// TestABinaryMakesItsOwnSiteAgain byte for byte, and compresses nothing twice.
func TestABinaryMakesItsOwnSiteAgain(t *testing.T) {
	m := whole(t, nil)
	o := ofBinary(t, m, nil)
	o.Pack = func(f site.File, data []byte) ([]byte, []byte, error) {
		if f.Path != "/_headers" { // which speaks to static hosts, and no binary needs
			t.Errorf("%s is compressed again", f.Path)
		}
		return build.Best(filepath.Join(m.root, "cache"), t.Logf)(f, data)
	}
	built, err := build.Site(o)
	if err != nil {
		t.Fatal(err)
	}
	again := t.TempDir()
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	if err := built.Write(interrupted, again); err != context.Canceled {
		t.Errorf("an interrupted write returned %v", err)
	}
	if err := built.Write(t.Context(), again); err != nil {
		t.Fatal(err)
	}
	count := 0
	err = fs.WalkDir(os.DirFS(m.out), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			count++
			if read(t, m.out, name) != read(t, again, name) {
				t.Errorf("%s differs", name)
			}
		}
		return err
	})
	all, _ := filepath.Glob(filepath.Join(again, "*"))
	before, _ := filepath.Glob(filepath.Join(m.out, "*"))
	if err != nil || count < 20 || len(all) != len(before) {
		t.Errorf("%d files compared, %v, %q", count, err, all)
	}
}

const (
	ownLesson = "---\ntitle: Mine\npart: My part\norder: 1\nminutes: 5\nsummary: Of my own.\nexercise: mine\n---\n\n## Heading\n\n[first](/lessons/one/#part)\n"
	ownYAML   = "title: Do it\nlesson: mine\nminutes: 5\nlevel: 1\ncluster: {members: 3}\nsteps:\n  - id: done\n    title: It is done\n    until: leader\n" +
		"explain: |\n  Because it **is**.\n"
)

// ownExam makes the exercise a task of an exam.
var ownExam = map[string]string{
	"lessons/exam.md":              "---\ntitle: Exam\nsummary: One task.\nminutes: 20\npass: 50\ntasks: [mine]\n---\n\nSit it.\n",
	"exercises/mine/exercise.yaml": ownYAML + "kind: exam\n",
}

// own is an instructor's folder, changed.
func own(change map[string]string) fstest.MapFS {
	folder := fstest.MapFS{}
	for name, text := range map[string]string{
		"lessons/mine/lesson.md":       ownLesson,
		"exercises/mine/exercise.yaml": ownYAML,
		"exercises/mine/task.md":       "Do it.\n",
		"exercises/mine/solution.sh":   "lab until leader\n",
		"exercises/mine/wrong/a.sh":    "# stops at: done\n",
		"exercises/mine/wrong/b.sh":    "# stops at: done\n",
	} {
		folder[name] = &fstest.MapFile{Data: []byte(text)}
	}
	for name, text := range change {
		folder[name] = &fstest.MapFile{Data: []byte(text)}
	}
	return folder
}

func TestOwnTextsStandBesideTheCourse(t *testing.T) {
	m := whole(t, map[string]string{
		"static/templates/home.html": `{{template "top" .}}{{range .Parts}}<h3>{{.Name}}</h3>{{range .Lessons}}<a href="{{.URL}}">{{.Title}}</a>{{range .Exercises}}<i>{{.Title}}</i>{{end}}{{end}}{{end}}`,
	})
	for _, test := range []struct {
		name, file, want string
		own              fstest.MapFS
	}{
		{name: "page", file: "/lessons/mine/index.html", want: `<h2 id="heading">`},
		{name: "exercise on the page", file: "/exercises/mine/index.html", want: `"exercises":[{"id":"mine"`},
		{name: "map", file: "/index.html", want: `<h3></h3><a href="./lessons/one/">One</a><h3>My part</h3><a href="./lessons/mine/">Mine</a><i>Do it</i>`},
		{name: "other pages know it", file: "/lessons/one/index.html", want: `"url":"/lessons/mine/"`},
		{name: "service worker", file: "/sw.js", want: `{"url":"/lessons/mine/","integrity":"sha256-`},
		{name: "sitemap", file: "/sitemap.xml", want: "<loc>https://lab.example/lessons/mine/</loc>"},
		{name: "in the place of a lesson", file: "/lessons/one/index.html", want: "<p>Another.</p>", own: own(map[string]string{
			"lessons/one/lesson.md":  "---\ntitle: Other\npart: Foundations\norder: 1\nminutes: 5\nsummary: S.\n---\n\nAnother.\n",
			"lessons/mine/lesson.md": strings.Replace(ownLesson, "#part", "", 1),
		})},
		{name: "exam", file: "/exam/index.html", want: "1 points<p>Sit it.</p>", own: own(ownExam)},
		{name: "exam's config", file: "/exam/index.html", want: `"exam":{"minutes":20,"pass":50}`, own: own(ownExam)},
		{name: "exam's tasks", file: "/exam/index.html", want: `"variants":"/assets/variants-mine-`, own: own(ownExam)},
		{name: "tasks of an earlier exam", file: "/exam/index.html", want: `"exam":{"minutes":20,"pass":50,"earlier":[{"id":"old"`, own: own(map[string]string{
			"lessons/exam.md": ownExam["lessons/exam.md"], "exercises/mine/exercise.yaml": ownYAML + "kind: exam\n",
			"exercises/old/exercise.yaml": ownYAML + "kind: exam\n", "exercises/old/task.md": "Do it.\n", "exercises/old/solution.sh": "lab until leader\n",
			"exercises/old/wrong/a.sh": "# stops at: done\n", "exercises/old/wrong/b.sh": "# stops at: done\n",
		})},
		{name: "variants", file: "/exercises/mine/index.html", want: `"variants":"/assets/variants-mine-`, own: own(map[string]string{
			"exercises/mine/exercise.yaml": ownYAML + "vary: {who: [Jane, Joan]}\n", "exercises/mine/task.md": "Do it for {{who}}.\n",
		})},
		{name: "without exercises", file: "/index.html", want: `<h3>My part</h3><a href="./lessons/plain/">Plain</a>`, own: fstest.MapFS{
			"lessons/plain/lesson.md": {Data: []byte("---\ntitle: Plain\npart: My part\norder: 1\nminutes: 5\nsummary: S.\n---\n\nText.\n")},
		}},
		{name: "without lessons", file: "/index.html", want: `<a href="./lessons/one/">One</a><i>Do it</i>`, own: fstest.MapFS{
			"exercises/mine/exercise.yaml": {Data: []byte(strings.Replace(ownYAML, "lesson: mine", "lesson: one", 1))},
			"exercises/mine/task.md":       {Data: []byte("Do it.\n")},
			"exercises/mine/solution.sh":   {Data: []byte("lab until leader\n")},
			"exercises/mine/wrong/a.sh":    {Data: []byte("# stops at: done\n")},
			"exercises/mine/wrong/b.sh":    {Data: []byte("# stops at: done\n")},
		}},
	} {
		t.Run(test.name, func(t *testing.T) {
			if test.own == nil {
				test.own = own(nil)
			}
			built, err := build.Site(ofBinary(t, m, test.own))
			if err != nil {
				t.Fatal(err)
			}
			text, err := built.Site().Read(test.file)
			if err != nil || !strings.Contains(string(text), test.want) {
				t.Errorf("%s lacks %s: %v\n%s", test.file, test.want, err, text)
			}
		})
	}
}

func TestOwnTextsAreSearched(t *testing.T) {
	built, err := build.Site(ofBinary(t, whole(t, nil), own(nil)))
	if err != nil {
		t.Fatal(err)
	}
	files := built.Site()
	for _, f := range files.List.Files {
		if strings.HasPrefix(f.Path, "/assets/search-") {
			text, err := files.Read(f.Path)
			if err != nil || !strings.Contains(string(text), `{"u":"/lessons/mine/","k":"lesson","t":"Mine"`) || !strings.Contains(string(text), `"u":"/exercises/mine/","k":"exercise"`) {
				t.Errorf("%v in %s", err, text)
			}
			return
		}
	}
	t.Error("there is no index")
}

func TestMistakesOfOwnTextsAreTold(t *testing.T) {
	m := whole(t, nil)
	lesson := func(old, new string) map[string]string {
		return map[string]string{"lessons/mine/lesson.md": strings.Replace(ownLesson, old, new, 1)}
	}
	yaml := func(old, new string) map[string]string {
		return map[string]string{"exercises/mine/exercise.yaml": strings.Replace(ownYAML, old, new, 1)}
	}
	for _, test := range []struct {
		name   string
		change map[string]string
		want   []string
	}{
		{"link", lesson("/lessons/one/", "/lessons/two/"), []string{"my/lessons/mine/lesson.md:12: broken link to /lessons/two/"}},
		{"part of a page", lesson("#part", "#port"), []string{"my/lessons/mine/lesson.md:12: /lessons/one/index.html has no anchor #port"}},
		{"front matter", lesson("minutes", "minuts"), []string{"my/lessons/mine/lesson.md:5: front matter: unknown field minuts"}},
		{"exercise of a lesson", lesson("exercise: mine", "exercise: none"), []string{`my/lessons/mine/lesson.md:1: exercise: unknown exercise "none"`}},
		{"lesson of an exercise", yaml("lesson: mine", "lesson: none"), []string{`my/exercises/mine/exercise.yaml:2: lesson: unknown lesson "none"`}},
		{"condition", yaml("until: leader", "until: leder"), []string{"my/exercises/mine/exercise.yaml:9:12: unknown name leder"}},
		{"explanation", yaml("**is**", "<b>is</b>"), []string{"my/exercises/mine/exercise.yaml:10: explain: HTML is not allowed"}},
		{"task", map[string]string{"exercises/mine/task.md": "Do it.\n\n# Twice\n"}, []string{"my/exercises/mine/task.md:3: headings must start at ##"}},
		{"link of a task", map[string]string{"exercises/mine/task.md": "[Do it](/none/).\n"}, []string{"my/exercises/mine/task.md:1: broken link to /none/"}},
		{"task of an exam", map[string]string{"lessons/exam.md": ownExam["lessons/exam.md"]}, []string{`my/lessons/exam.md:1: tasks: "mine" must have kind: exam`}},
		{"no task of an exam", map[string]string{"lessons/exam.md": strings.Replace(ownExam["lessons/exam.md"], "[mine]", "[none]", 1)}, []string{`my/lessons/exam.md:1: tasks: there is no exercise "none"`}},
		{"two at once", map[string]string{
			"exercises/mine/task.md": "\n", "lessons/mine/lesson.md": strings.Replace(ownLesson, "My part", `""`, 1),
		}, []string{"my/exercises/mine/task.md:1: expected", "my/lessons/mine/lesson.md:1: part: expected"}},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, err := build.Site(ofBinary(t, m, own(test.change)))
			for _, want := range test.want {
				if err == nil || !strings.Contains("\n"+err.Error(), "\n"+want) {
					t.Errorf("got %v, expected %s", err, want)
				}
			}
		})
	}
}
