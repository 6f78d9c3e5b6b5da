package upgradetest

import (
	"database/sql"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop/store"
)

const sampleOf13b49b9a = "testdata/13b49b9a/"

func TestWorkshopsOf13b49b9a(t *testing.T) {
	checkWorkshopsOf13b49b9a(t, restoreSample(t, sampleOf13b49b9a))
}

func TestPostgresDumpOf13b49b9a(t *testing.T) {
	checkWorkshopsOf13b49b9a(t, loadDump(t, sampleOf13b49b9a))
}

func checkWorkshopsOf13b49b9a(t *testing.T, s *store.Store) {
	const exam, course = "/class/w/pludhxowqhdghgj3", "/class/w/2dh54se3wwjgueur"
	site := serveSample(t, s)
	expectExport := func(file, got string) {
		t.Helper()
		if err := compareExport(file, ReadFile(t, sampleOf13b49b9a, file), got); err != nil {
			t.Errorf("%s: %v", file, err)
		}
	}
	owner := newBrowser(t, site).signIn("instructor", "fixture open password")
	for file, path := range map[string]string{
		"grades.csv":               exam + "/grades.csv",
		"grades.subtotals.csv":     exam + "/grades.csv?subtotals=1",
		"grades.moodle.csv":        exam + "/grades.moodle.csv",
		"grades.canvas.csv":        exam + "/grades.canvas.csv",
		"grades.json":              exam + "/grades.json",
		"grades.lms-workshop.json": course + "/grades.json",
	} {
		expectExport(file, owner.expect(path))
	}
	script := newBrowser(t, site)
	request, err := http.NewRequest("GET", site+"/api/v1/workshop/roster", nil)
	NoError(t, err)
	request.Header.Set("Authorization", "Bearer quorumlab_e22x7gmrfyra5d2y3jwqq2bnrw")
	_, roster := script.read(script.client.Do(request))
	expectExport("roster.json", roster)
	script.expect("/certificate/cp7rurfr2uf4hkcdbsjthuh3am", "Learner Alpha", "25.16")

	for page, texts := range map[string][]string{
		exam + "/grades": {"Learner Alpha", ">3.5<"},
		exam + "/people": {"gamma@example.org", "Red", "Blue"},
		exam + "/exam":   {"43:58"},
		exam + "/staff":  {"Teacher One"},
		course + "/lms":  {"Sample course"},
	} {
		ExpectNoText(t, owner.expect(page, texts...), "missing")
	}
	learner := newBrowser(t, site)
	learner.expect("/join/dn6ataarz3zslpr4cz3l44z5x4", "You are Learner Alpha", "set by staff")
	learner.expect("/join/vxdru6j2zgtkkw2wfqftt3g6h5", "You are Learner Beta")
	learner.expect("/api/v1/class/work/kill-the-leader", `"run":"hliwh2t2p2dcjww3yn2f8nle"`, `"lab":"8a20d13f`)
	learner.expect("/join/uzzqvimmyot4cznobblapogsyd", "You are Learner Gamma")
	learner.expect("/api/v1/class/runs", `"attemptsLeft":0`)
	learner.expect("/join/z3fdtmamkaxd4jqtldzy5nosdr", "You are Learner Delta")
	learner.expect("/api/v1/class/runs", `"stopped":"paused"`, `"leftMs":2638374`)
}

// That release deleted a person who left an LMS course. One whom staff deleted afterwards has another time there.
func TestPeopleWhomARosterDeletedReturnWithoutAccess(t *testing.T) {
	SQLiteOnly(t)
	sample := t.TempDir()
	file := filepath.Join(sample, "class.sqlite")
	NoError(t, os.WriteFile(file, []byte(ReadFile(t, sampleOf13b49b9a, "class.sqlite")), 0o600))
	db, err := sql.Open("sqlite", file)
	NoError(t, err)
	_, err = db.Exec(`UPDATE learners SET dropped = 5, deleted = CASE name WHEN 'Learner Alpha' THEN 5 ELSE 6 END
		WHERE name IN ('Learner Alpha', 'Learner Beta')`)
	NoError(t, errors.Join(err, db.Close()))

	site := serveSample(t, restoreSample(t, sample))
	owner := newBrowser(t, site).signIn("instructor", "fixture open password")
	ExpectNoText(t, owner.expect("/class/w/pludhxowqhdghgj3/grades", "Learner Alpha", "left the course"), "Learner Beta")
	visitor := newBrowser(t, site)
	visitor.expect("/certificate/cp7rurfr2uf4hkcdbsjthuh3am", "Learner Alpha", "25.16")
	if _, page := visitor.read(visitor.client.Get(site + "/join/dn6ataarz3zslpr4cz3l44z5x4")); strings.Contains(page, "You are") {
		t.Errorf("their personal link works:\n%s", page)
	}
}
