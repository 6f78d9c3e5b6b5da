package upgradetest

import (
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/edition"
	"quorumlab/server/workshop/store"
)

const sampleOfE017a490 = "testdata/e017a490/"

func TestWorkshopOfE017a490(t *testing.T) {
	checkWorkshopOfE017a490(t, restoreSample(t, sampleOfE017a490))
}

func TestPostgresDumpOfE017a490(t *testing.T) {
	checkWorkshopOfE017a490(t, loadDump(t, sampleOfE017a490))
}

func checkWorkshopOfE017a490(t *testing.T, s *store.Store) {
	const workshop = "/class/w/76ne4g7exbu6sdrv"
	site := serveSample(t, s)
	expectExport := func(file, got string) {
		t.Helper()
		if err := compareExport(file, ReadFile(t, sampleOfE017a490, file), got); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
	owner := newBrowser(t, site).signIn("instructor", "fixture open password")
	for _, file := range []string{"grades.csv", "grades.moodle.csv", "grades.canvas.csv", "grades.json"} {
		expectExport(file, owner.expect(workshop+"/"+file))
	}
	expectExport("grades.subtotals.csv", owner.expect(workshop+"/grades.csv?subtotals=1"))

	script := newBrowser(t, site)
	request, err := http.NewRequest("GET", site+"/api/v1/workshop/roster", nil)
	NoError(t, err)
	request.Header.Set("Authorization", "Bearer quorumlab_geeax42m6svfytteadcu6hnwmy")
	_, roster := script.read(script.client.Do(request))
	expectExport("roster.json", roster)
	script.expect("/certificate/gbjhw4rd45zeufbfehvt5uckdp", "Learner Alpha", "76.25")

	for page, texts := range map[string][]string{
		"/grades": {"Learner Alpha", "Checkout outage"},
		"/people": {"Learner Epsilon", "Red", "Blue"},
		"/exam":   {"62:26"},
	} {
		ExpectNoText(t, owner.expect(workshop+page, texts...), "missing")
	}
	report := visibleText(owner.expect(workshop + "/grades/7jikx4fgnwssi3ul/exam-zxg7nkz6/report"))
	for line := range strings.Lines(ReadFile(t, sampleOfE017a490, "report.txt")) {
		line, _, _ = strings.Cut(line, "Jan 2, 2027") // the browser formats dates
		if !strings.Contains(report, visibleText(line)) {
			t.Errorf("the report lacks %q", line)
		}
	}

	learner := newBrowser(t, site)
	learner.expect("/join/sq3745w6soiyvg53gxnb2qezx5", "You are Learner Alpha", "set by staff")
	learner.expect("/join/u66e7fjitq5rjh2s3vyzscw5he", "You are Learner Beta")
	learner.expect("/my/everything.json", "q1b318695", "qf80c2438", "q43e6894c")
	learner.expect("/join/j66j7or64snd23uxk74pxco4zz", "You are Learner Gamma")
	learner.expect("/api/v1/class/runs", `"stopped":"paused"`, `"sealed":true`)
	learner.expect("/join/ticq7bpakudztjea76432czn73", "You are Learner Delta")

	// A correction works on the migrated tables, and on the results that the release stored.
	_, preview := owner.post(workshop+"/corrections", "task=exam-zxg7nkz6.0&kind=credit&step=data&reason=Unclear")
	owner.post(regexp.MustCompile(`/class/w/\w+/corrections/\w+/apply`).FindString(preview), "")
	owner.expect(workshop+"/grades.csv", "Alpha,,4,4,4,12", "Beta,,,2,4,6", "Delta,,,1,,1", "Epsilon,,,,,0")
}

var tagsAndSpace = regexp.MustCompile(`<[^>]*>|\s+`)

// visibleText removes markup and all white space, which a browser's copy of a page does not preserve.
func visibleText(page string) string {
	return html.UnescapeString(tagsAndSpace.ReplaceAllString(page, ""))
}

func TestPrivateTasksOfE017a490CanBeUploaded(t *testing.T) {
	tasks, err := edition.ReadArchive("tasks.zip", []byte(ReadFile(t, sampleOfE017a490, "tasks.zip")))
	NoError(t, err)
	if len(tasks) != 1 || tasks[0].Title != "Payments outage" || tasks[0].Points != 4 {
		t.Errorf("got %+v", tasks)
	}
}
