package content

import (
	"strings"
	"testing"
	"testing/fstest"
)

const goodExam = "---\ntitle: Exam\nsummary: Two tasks.\nminutes: 20\npass: 66\ntasks: [a, b]\n---\n\nBegin [here](/lab/).\n"

func TestExam(t *testing.T) {
	ours := Folder{FS: fstest.MapFS{"exam.md": {Data: []byte(goodExam)}}}
	theirs := Folder{FS: fstest.MapFS{"exam.md": {Data: []byte(strings.Replace(goodExam, "66", "50", 1))}}, Name: "../my"}
	none := Folder{FS: fstest.MapFS{}}
	if exam, err := ReadExam(none); exam != nil || err != nil {
		t.Errorf("got %v, %v of nothing", exam, err)
	}
	exam, err := ReadExam(ours, none)
	if err != nil || exam.Pass != 66 || len(exam.Tasks) != 2 || exam.Page.Links[0].Line != 9 {
		t.Errorf("got %+v, %v", exam, err)
	}
	if exam, err = ReadExam(ours, theirs); err != nil || exam.Pass != 50 || exam.File != "../my/exam.md" {
		t.Errorf("an instructor's own does not take the place of the course's: %+v, %v", exam, err)
	}
}

func TestMistakesOfAnExam(t *testing.T) {
	for _, test := range []struct{ old, new, want string }{
		{"[a, b]\n---", "[a, b]", "../my/exam.md:1: the file must start with front matter"},
		{"title: Exam\n", "", "../my/exam.md:1: title and summary are required"},
		{"minutes: 20", "minutes: 0", "../my/exam.md:1: minutes: expected a duration of at least 1, not 0"},
		{"minutes: 20", "minutes: soon", "../my/exam.md:4: front matter: expected an integer, not"},
		{"pass: 66", "pass: 101", "../my/exam.md:1: pass: expected the passing score"},
		{"[a, b]", "[]", "../my/exam.md:1: tasks: expected a list of exercise IDs"},
		{"[a, b]", "[a, b, a]", "../my/exam.md:1: tasks: an exercise is listed twice"},
		{"pass: 66", "passes: 66", "../my/exam.md:5: front matter: unknown field passes; valid fields are title, summary"},
	} {
		text := strings.Replace(goodExam, test.old, test.new, 1)
		_, err := ReadExam(Folder{FS: fstest.MapFS{"exam.md": {Data: []byte(text)}}, Name: "../my"})
		if err == nil || !strings.HasPrefix(err.Error(), test.want) {
			t.Errorf("%s: got %v, expected %s", test.new, err, test.want)
		}
	}
}
