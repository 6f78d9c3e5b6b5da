package realetcd

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/layout/sitespec"
	"quorumlab/lab/recording"
)

// Repository is the top directory of a checkout, which has the scripts and their records.
type Repository string

func (repo Repository) path(name string) string { return filepath.Join(string(repo), name) }

func (repo Repository) testdata(name string) string {
	return repo.path("internal/test/realetcd/testdata/" + name)
}

var recordedExercises = []string{"kill-the-leader", "split-six", "snapshot-restore"}

// Scripts returns all scripts that must have a record: scenarios, recipes, exercises, and lessons without machines.
// Exercises and lessons have one script for each version of etcd.
func (repo Repository) Scripts() ([]*Script, error) {
	scripts, err := repo.scenarios()
	if err != nil {
		return nil, err
	}
	recipes, err := repo.recipes()
	if err != nil {
		return nil, err
	}
	for _, r := range recipes {
		scripts = append(scripts, r.Script)
	}
	for _, id := range recordedExercises {
		s, err := repo.exercise(id)
		if err != nil {
			return nil, err
		}
		scripts = append(scripts, s.OnEveryVersion()...)
	}
	lessons, err := repo.lessons()
	for _, lesson := range lessons {
		if lesson.Topology == "" {
			scripts = append(scripts, FromLesson(lesson).OnEveryVersion()...)
		}
	}
	return scripts, err
}

var batchName = regexp.MustCompile(`^(batch|operations)-(\d{1,9})(/|$)`)

// generators has the function for each kind of batch.
var generators = map[string]func(number int) []*Script{"batch": Batch, "operations": Operations}

// Select returns the scripts that a comma-separated list names, as in "scenarios,lessons/ports,elections,batch-1/07".
func (repo Repository) Select(list string) (selected []*Script, err error) {
	all, err := repo.Scripts()
	if err != nil || list == "" {
		return all, err
	}
	seen := map[string]bool{}
	for name := range strings.SplitSeq(list, ",") {
		candidates := slices.Clone(all)
		if match := batchName.FindStringSubmatch(name); match != nil {
			number, _ := strconv.Atoi(match[2])
			candidates = generators[match[1]](number)
		}
		candidates = slices.DeleteFunc(candidates, func(s *Script) bool { return !s.isSelectedBy(name) })
		if len(candidates) == 0 {
			return nil, fmt.Errorf("no script is named %q; examples are scenarios, lessons/elections and batch-1/07", name)
		}
		for _, s := range candidates {
			if !seen[s.Name] {
				selected, seen[s.Name] = append(selected, s), true
			}
		}
	}
	return selected, nil
}

func (repo Repository) scenarios() (scripts []*Script, err error) {
	files, _ := filepath.Glob(repo.testdata("scenarios/*.sh"))
	if len(files) == 0 {
		return nil, fmt.Errorf("%s has no scripts; run this in the repository's top directory", repo.testdata("scenarios"))
	}
	for _, file := range files {
		text, readErr := os.ReadFile(file)
		s, err := Parse(file, string(text))
		if err = cmp.Or(readErr, err); err != nil {
			return nil, err
		}
		s.Name, s.Scenario = "scenarios/"+strings.TrimSuffix(filepath.Base(file), ".sh"), true
		scripts = append(scripts, s)
	}
	return scripts, nil
}

// exercise returns an exercise's start script and solution, followed by a read of all keys.
func (repo Repository) exercise(id string) (*Script, error) {
	name := "exercises/" + id
	definition, definitionErr := os.ReadFile(repo.path(name + "/exercise.yaml"))
	solution, solutionErr := os.ReadFile(repo.path(name + "/solution.sh"))
	var spec struct {
		Cluster struct {
			Members    int
			Sites, RTT []string
		}
		Start yaml.Node
	}
	if err := cmp.Or(definitionErr, solutionErr, yaml.Unmarshal(definition, &spec)); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	world := recording.World{Members: cmp.Or(spec.Cluster.Members, defaultMembers)}
	if err := sitespec.Apply(&world, spec.Cluster.Sites, spec.Cluster.RTT); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return &Script{Name: name, World: world, Blocks: []Block{
		{File: name + "/exercise.yaml", Line: spec.Start.Line, Text: spec.Start.Value},
		{File: name + "/solution.sh", Line: 1, Text: strings.TrimSpace(string(solution)) + "\netcdctl get '' --prefix\n"},
	}}, nil
}
