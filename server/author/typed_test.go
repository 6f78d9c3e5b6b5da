package author

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/simtest/native"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

var (
	scriptTopology = regexp.MustCompile(`--topology (\w+)`)
	scriptMembers  = regexp.MustCompile(`members[= ](\d)`)
	scriptWorkers  = regexp.MustCompile(`--workers (\d)`)
	scriptWant     = regexp.MustCompile(`(?m)^#.* want: (.*)$`)
)

// TestTypedScripts_slow types the scripts in lab/testdata/typed, which follow public guides and incident reports. The
// first line of a script selects the cluster. Each "want:" comment is a regular expression, and the output must match
// them in order.
func TestTypedScripts_slow(t *testing.T) {
	names, err := filepath.Glob("../../lab/testdata/typed/*.sh")
	if err != nil || len(names) == 0 {
		t.Fatalf("no scripts found: %v", err)
	}
	for _, name := range names {
		t.Run(strings.TrimSuffix(filepath.Base(name), ".sh"), func(t *testing.T) {
			data, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			script := string(data)
			if !scriptWant.MatchString(script) {
				t.Fatal("the script has no want: comment")
			}
			world := worldOfScript(t, script)
			native.Check(t, 1, func(start native.Starter, seed uint64) []string {
				output, err := typeScript(beginWith(start), world, seed, script)
				problems := unmatchedWants(script, output)
				if err != nil {
					problems = append(problems, err.Error())
				}
				if len(problems) > 0 {
					problems = append(problems, "output:\n"+output)
				}
				return problems
			})
		})
	}
}

func worldOfScript(t *testing.T, script string) recording.World {
	header, _, _ := strings.Cut(script, "\n")
	if strings.Contains(header, "seed=") {
		t.Fatal("the first line declares a seed, but a script must pass with every seed")
	}
	setting := func(pattern *regexp.Regexp) string {
		if match := pattern.FindStringSubmatch(header); match != nil {
			return match[1]
		}
		return ""
	}
	world := recording.World{Topology: setting(scriptTopology)}
	world.Members, _ = strconv.Atoi(setting(scriptMembers)) // zero is the default
	world.Workers, _ = strconv.Atoi(setting(scriptWorkers))
	return world
}

// typeScript returns what the terminal shows, also if a line does not end.
func typeScript(begin engine.Begin, world recording.World, seed uint64, script string) (string, error) {
	var output strings.Builder
	player, err := engine.StartPlayerIn("", begin, engine.PlayOptions{
		World: world, Seed: seed, Patience: 30 * time.Minute,
		OnOutput: func(_, text string) { output.WriteString(text) },
	})
	if player != nil {
		defer player.Close()
	}
	if err != nil {
		return "", err
	}
	for line := range strings.Lines(script) {
		if err := player.Line(strings.TrimSuffix(line, "\n")); err != nil {
			return output.String(), err
		}
	}
	if player.Incomplete() {
		return output.String(), errors.New("the script ends in the middle of a command")
	}
	return output.String(), nil
}

func unmatchedWants(script, output string) (problems []string) {
	for _, want := range scriptWant.FindAllStringSubmatch(script, -1) {
		at := regexp.MustCompile("(?m)" + want[1]).FindStringIndex(output)
		if at == nil {
			problems = append(problems, fmt.Sprint("no further output matches ", want[1]))
			continue
		}
		output = output[at[1]:]
	}
	return problems
}
