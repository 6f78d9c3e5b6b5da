package realetcd

import (
	"cmp"
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"quorumlab/lab/recording"
)

// recipe is a scenario that runs a lesson's production advice under one condition. content/README.md has the format.
type recipe struct {
	*Script
	want string // the RESULT line of every run
}

var conditions = []string{"healthy", "large", "isolated"}

//go:embed recipes.sh
var recipeHelpers string

func (repo Repository) recipes() (recipes []recipe, err error) {
	files, _ := filepath.Glob(repo.testdata("recipes/*.sh"))
	for _, file := range files {
		source, readErr := os.ReadFile(file)
		text, err := repo.copyFromLessons(string(source))
		if err = cmp.Or(readErr, err); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		for _, condition := range conditions {
			want := regexp.MustCompile(`(?m)^# want [a-z, ]*` + condition + `[a-z, ]*: (.*)`).FindStringSubmatch(text)
			if want == nil {
				return nil, fmt.Errorf(`%s: no line starts with "# want %s: "`, file, condition)
			}
			name := "recipes/" + strings.TrimSuffix(filepath.Base(file), ".sh") + "-" + condition
			script := &Script{Name: name, World: recording.World{Members: defaultMembers}, Scenario: true}
			script.Blocks = append(script.Blocks,
				Block{File: "helpers.sh", Line: 1, Text: helpers},
				Block{File: "recipes.sh", Line: 1, Text: recipeHelpers + "condition=" + condition + "\n"},
				Block{File: file, Line: 1, Text: text})
			recipes = append(recipes, recipe{script, want[1]})
		}
	}
	return recipes, nil
}

// copyFromLessons replaces each line "# copy LESSON: FIRST … LAST" with that excerpt of the lesson.
func (repo Repository) copyFromLessons(script string) (string, error) {
	var text strings.Builder
	for line := range strings.Lines(script) {
		if directive, ok := strings.CutPrefix(strings.TrimSpace(line), "# copy "); ok {
			id, span, _ := strings.Cut(directive, ": ")
			lesson, readErr := os.ReadFile(repo.path("content/" + id + "/lesson.md"))
			copied, err := excerpt(string(lesson), span)
			if err = cmp.Or(readErr, err); err != nil {
				return "", fmt.Errorf("copying from %s: %w", id, err)
			}
			line = strings.ReplaceAll(copied, "/usr/local/bin/", "./") // /usr is read-only on real etcd's side
		}
		text.WriteString(line)
	}
	return text.String(), nil
}

// excerpt returns the lines from the only one that contains FIRST to the next one that contains LAST.
func excerpt(lesson, span string) (string, error) {
	first, last, _ := strings.Cut(span, " … ")
	if n := strings.Count(lesson, first); n != 1 {
		return "", fmt.Errorf("%q occurs %d times, but must occur once", first, n)
	}
	before, _, _ := strings.Cut(lesson, first)
	var copied strings.Builder
	for line := range strings.Lines(lesson[strings.LastIndex(before, "\n")+1:]) {
		if strings.HasPrefix(line, "```") {
			break
		}
		copied.WriteString(line)
		if strings.Contains(line, last) {
			return copied.String(), nil
		}
	}
	return "", fmt.Errorf("%q does not follow %q in the same block", last, first)
}
