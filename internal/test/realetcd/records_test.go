package realetcd

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/etcdversion"
)

const repository = Repository("../../..")

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func TestRecordsAreCurrent(t *testing.T) {
	scripts := must(repository.Scripts())
	for _, file := range must(filepath.Glob("testdata/records/*.json")) {
		scripts = append(scripts, must(repository.Select(strings.TrimSuffix(filepath.Base(file), ".json")))...)
	}
	for _, s := range scripts {
		record, err := repository.Record(s)
		if err != nil {
			t.Error(err)
		} else if record.Etcd != s.World.EtcdRelease() {
			t.Errorf("%s was recorded on etcd %s: run `make real-etcd ONLY=%[1]s`", s.Name, record.Etcd)
		}
	}
	for _, file := range must(repository.Orphans()) {
		t.Errorf("%s has no script: run `make real-etcd`", file)
	}
	if string(must(os.ReadFile(repository.path(VerifiedFile)))) != must(repository.VerifiedLessons()) {
		t.Errorf("%s is outdated: run `make real-etcd`", VerifiedFile)
	}
}

// A record names the release of the table, so the programs that made it must be built from that release.
func TestRealProgramsAreTheModelledReleases(t *testing.T) {
	for _, release := range etcdversion.Releases() {
		version := must(etcdversion.Parse(release))
		file := "../conformance/releases/" + version.Series() + "/go.mod"
		if version == etcdversion.Default {
			file = "../conformance/go.mod"
		}
		if !regexp.MustCompile(`go.etcd.io/etcd/server/v3 v` + release + `\s`).Match(must(os.ReadFile(file))) {
			t.Errorf("%s does not require etcd %s", file, release)
		}
	}
}

func TestLessonsShowWhatEtcdPrints(t *testing.T) {
	for _, s := range must(repository.Select("lessons")) {
		record, err := repository.Record(s)
		if err != nil {
			continue // TestRecordsAreCurrent reports the error
		}
		for _, contradiction := range record.Contradictions(s) {
			t.Error(contradiction)
		}
	}
}

func TestWhatCannotRunIsListed(t *testing.T) {
	const file = "testdata/cannot-run.txt"
	unlisted := map[string]bool{}
	for _, lesson := range must(repository.lessons()) {
		if lesson.Topology != "" {
			unlisted["lessons/"+lesson.ID] = true
		}
	}
	for _, s := range must(repository.Scripts()) {
		record, err := repository.Record(s)
		if err != nil {
			t.Fatal(err)
		}
		for _, command := range record.Unsupported() {
			name, _, _ := strings.Cut(s.Name, "@")
			unlisted[name+": "+command] = true
		}
	}
	reason := ""
	for i, line := range strings.Split(string(must(os.ReadFile(file))), "\n") {
		entry, indented := strings.CutPrefix(line, "  ")
		switch {
		case !indented:
			reason = line
		case reason == "":
			t.Errorf("%s:%d: %q needs a reason above it", file, i+1, entry)
		case !unlisted[entry]:
			t.Errorf("%s:%d: %q runs or no longer exists; remove it", file, i+1, entry)
		}
		delete(unlisted, entry)
	}
	for entry := range unlisted {
		t.Errorf("%q cannot run on real etcd; add it to internal/test/realetcd/%s", entry, file)
	}
}

func TestVerifiedLessonsNameEveryVersion(t *testing.T) {
	for _, lesson := range must(repository.lessons()) {
		named := content.VerifiedEtcdVersion(lesson)
		for _, version := range etcdversion.Choices() {
			if named != "" && !strings.Contains(named, version.String()) {
				t.Errorf("%s is verified on %s, but not on %s", lesson.ID, named, version)
			}
		}
	}
}

func TestOnlyUnchangedBuiltInLessonsAreVerified(t *testing.T) {
	count := 0
	for _, lesson := range must(repository.lessons()) {
		if content.VerifiedEtcdVersion(lesson) == "" {
			continue
		}
		count++
		custom, resized, edited := *lesson, *lesson, *lesson
		custom.Own = true
		resized.Members++
		edited.Code = slices.Clone(lesson.Code)
		for i := range edited.Code {
			edited.Code[i].Text += "true\n"
		}
		if content.VerifiedEtcdVersion(&custom)+content.VerifiedEtcdVersion(&resized)+content.VerifiedEtcdVersion(&edited) != "" {
			t.Errorf("a custom or edited %s counts as verified", lesson.ID)
		}
	}
	if count == 0 {
		t.Error("no lesson is verified")
	}
}

func TestARecordKeepsItsRunsUntilTheScriptChanges(t *testing.T) {
	repo, s := Repository(t.TempDir()), must(Parse("a.sh", "date\n"))
	runs := []Transcript{{{Output: "a\n      b"}}, {{Exit: 1}}, {{Exit: 1}}}
	if err := repo.Save(s, NewRecord(s, "3", runs)); err != nil {
		t.Fatal(err)
	}
	if got := must(repo.Record(s)).transcripts(); !reflect.DeepEqual(got, runs) {
		t.Errorf("got %v, want %v", got, runs)
	}
	_, err := repo.Record(must(Parse("a.sh", "date -u\n")))
	if !errors.Is(err, ErrOutdated) || !strings.Contains(err.Error(), "a.sh:1 has changed") {
		t.Errorf("after a change: %v", err)
	}
}
