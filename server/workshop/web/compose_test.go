package web_test

import (
	"maps"
	"regexp"
	"strings"
	"testing"
	"unicode/utf16"

	. "quorumlab/internal/test/workshoptest"
)

func examKeys(c *Course) (keys []string) {
	for _, it := range c.Workshop().ExamItems() {
		keys = append(keys, it.ID)
	}
	return keys
}

func poolIDs(c *Course) (ids []string) {
	for _, match := range regexp.MustCompile(`id="pool-(\w+)"`).FindAllStringSubmatch(c.Page("/exam/tasks"), -1) {
		ids = append(ids, match[1])
	}
	return ids
}

func TestOnlyADraftCanBeSealedOrComposed(t *testing.T) {
	c := NewCourse(t, "exam=1")
	c.ExpectItems(ExamTask)
	refuse(c, "/settings", "title=Course&sealed=1", "Return to draft")
	c.Staff("/exam/draft", "")
	refuse(c, "/exam/tasks", "task="+ExerciseA, "Only a sealed exam")

	c.Staff("/settings", "title=Course&sealed=1")
	c.ExpectItems("")
	c.Staff("/exam/tasks", "task="+ExamTask)
	c.Staff("/exam/tasks", "task="+ExerciseA)
	composed := strings.Join(examKeys(c), " ")
	c.Staff("/settings", "title=Renamed")
	c.ExpectItems(composed)
	c.Staff("/settings", "title=Course&sealed=0")
	c.ExpectItems(ExamTask)
	c.Staff("/settings", "title=Course&sealed=1")
	c.ExpectItems(composed)
	c.Staff("/items/remove", "item=exam:")
	c.Staff("/items/add", "exam=1")
	c.ExpectItems(composed)

	c.OpenExam()
	refuse(c, "/exam/tasks", "task="+ExerciseB, "Return to draft")
	refuse(c, "/exam/tasks/change", "remove=all", "Return to draft")
	c.NewClient().Join("Ana").Do(200, examRoute, "{}")
	refuse(c, "/exam/draft", "", "can no longer change")
	refuse(c, "/settings", "title=Course&sealed=0", "can no longer change")
	refuse(c, "/exam/tasks", "task="+ExerciseB, "can no longer change")
	refuse(c, "/exam/tasks/change", "remove=all", "can no longer change")
	refuse(c, "/exam/tasks/change", "down="+poolIDs(c)[0], "can no longer change")
	c.ExpectItems(composed)
	if closed, err := c.Store.Workshops.ClosedSolutions(t.Context()); err != nil || !closed[ExamTask] || closed[ExerciseA] {
		t.Errorf("the public site withholds %v (%v), want only the course's exam", closed, err)
	}
}

func TestComposingAnExam(t *testing.T) {
	c := NewCourse(t, "exam=1&sealed=1&exam-attempts=1&withhold-exam=1&task="+ExerciseA)
	ExpectText(t, c.Page("/exam/tasks"), "The exam has no tasks")
	c.Staff("/exam/tasks", "task="+IncidentItem)
	if status, body := c.UploadTasks(Zip(PrivateTask("a/", "first"), PrivateTask("b/", "second")),
		"draws=2&points=9&task="+ExerciseA); status != 303 {
		t.Fatalf("status %d: %s", status, body)
	}
	_, body := c.UploadTasks(Zip(PrivateTask("a/", "first")), "")
	ExpectText(t, body, "already has the private task")
	refuse(c, "/exam/tasks", "tasks=1&task="+ExerciseB, "have just been added")
	c.Staff("/exam/tasks/change", "up="+poolIDs(c)[1])
	ExpectText(t, c.Page("/exam/tasks"), "3 tasks worth 24 points", "2 of 3 for each learner", "first-title", "Kill the leader")
	ExpectText(t, c.Page("/preview/exam:"), "first-text", "second-step", "You earn points for the following:")
	ExpectText(t, c.Page("/grades.csv"), "Pool 1, task 1", "Pool 1, task 2", "Incident")

	ExpectText(t, c.Staff("/try", "page=exam"), "/exam/?learner=")
	for range 2 { // a preview uses no attempt, and leaves the exam open to changes
		c.Instructor.Do(200, examRoute, "{}")
		c.Instructor.Save(startSealed(c.Instructor, examKeys(c)[0]).Commands(2))
		c.Staff("/exam/tasks", "task="+ExerciseB)
	}
	c.Grade()
	ExpectText(t, c.Instructor.Do(200, "GET /my/reports/"+examKeys(c)[0], ""), "3 of 9 points")

	copied := *c
	copied.ID = strings.Split(c.Staff("/copy", "title=Copy"), "/")[3]
	ExpectText(t, copied.Page("/exam/tasks"), "5 tasks worth 36 points", "first-title")
}

func TestUploadsAsPeopleMakeThem(t *testing.T) {
	with := func(name, text string) map[string]string {
		files := PrivateTask("task/", "m")
		if files["task/"+name] = text; text == "" {
			delete(files, "task/"+name)
		}
		return files
	}
	definition, windows := PrivateTask("", "m")["exercise.yaml"], map[string]string{}
	for name, text := range PrivateTask(`My tasks\Task 1\`, "m") {
		wide := []byte{0xff, 0xfe}
		for _, unit := range utf16.Encode([]rune(strings.ReplaceAll(text, "\n", "\r\n"))) {
			wide = append(wide, byte(unit), byte(unit>>8))
		}
		windows[strings.ReplaceAll(name, "/", `\`)] = string(wide)
	}
	misnamed := with("exercise.yaml", "")
	maps.Copy(misnamed, map[string]string{"task/exercise.yaml.txt": definition})
	c := NewCourse(t, "exam=1&sealed=1")
	for _, test := range []struct {
		file   []byte
		status int
		want   string
	}{
		{Zip(PrivateTask("", "m")), 303, ""},
		{Zip(PrivateTask("course/exercises/one/", "m"), map[string]string{"__MACOSX/one/._exercise.yaml": "\x00"}), 303, ""},
		{Zip(windows), 303, ""},
		{[]byte(definition), 422, "is not a ZIP file"},
		{nil, 422, "is not a ZIP file"},
		{Zip(map[string]string{"notes.txt": "x"}), 422, "has no exercise.yaml"},
		{Zip(misnamed), 422, "task/exercise.yaml.txt: the file must be named exactly"},
		{Zip(with("task.md", "")), 422, "tasks.zip/task/task.md"},
		{Zip(with("task.md", "<script>done yes</script>")), 422, "HTML is not allowed"},
		{Zip(with("exercise.yaml", definition+"typo: 1\n")), 422, "tasks.zip/task/exercise.yaml:16"},
		{Zip(with("exercise.yaml", strings.Replace(definition, "kind: exam", "kind: runbook", 1))), 422, "kind: runbook"},
		{Zip(with("solution.sh", strings.Repeat("#", 10<<20))), 422, "is too large"},
		{make([]byte, 3<<20), 413, "at most 2 MB"},
	} {
		before := len(examKeys(c))
		status, body := c.UploadTasks(test.file, "")
		if added := len(examKeys(c)) - before; status != test.status || (added == 1) != (status == 303) {
			t.Errorf("%s: status %d adds %d tasks, want %d: %s", test.want, status, added, test.status,
				regexp.MustCompile(`id="form-problem".*`).FindString(body))
		}
		if ExpectText(t, body, test.want); status == 303 {
			c.Staff("/exam/tasks/change", "remove=all")
		}
	}
}
