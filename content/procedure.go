package content

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"strings"
)

// labOnlyHeading begins a section that only a procedure's rehearsal shows, such as the one that causes the fault.
const labOnlyHeading = "In the lab:"

var (
	stepInclude = regexp.MustCompile(`^\{\{step (.*)\}\}$`)
	shellBlock  = regexp.MustCompile("(?ms)^```sh\n(.*?)^```$")
)

// readProcedure reads a file of procedures/. The lines of its blocks and problems count the included steps.
func readProcedure(dir fs.FS, file string, text []byte) (*Reference, error) {
	var meta struct {
		Title    string `yaml:"title"`
		Summary  string `yaml:"summary"`
		Topology string `yaml:"topology"`
	}
	source, err := readFrontMatter(file, text, "title, summary, topology", &meta)
	if err != nil {
		return nil, err
	}
	if meta.Title == "" || meta.Summary == "" || Topologies[meta.Topology] == 0 {
		return nil, Problems{{file, 1, "title, summary and a valid topology are required"}}
	}
	source, err = includeSteps(dir, file, source)
	if err != nil {
		return nil, err
	}
	rehearsed, err := Markdown(file, source)
	if err != nil {
		return nil, err
	}
	printed, err := Markdown(file, withoutLabSections(source))
	if err != nil {
		return nil, err
	}
	id := strings.TrimSuffix(path.Base(file), ".md")
	rehearsal := &Lesson{ID: id, File: file, Text: string(source), Page: *rehearsed, Meta: Meta{
		Title: meta.Title, Summary: meta.Summary, Topology: meta.Topology, Members: Topologies[meta.Topology],
	}}
	return &Reference{ID: id, File: file, Title: meta.Title, Summary: meta.Summary, Page: *printed, Rehearsal: rehearsal}, nil
}

// includeSteps replaces each line {{step NAME}} with the text of steps/NAME.md.
func includeSteps(dir fs.FS, file string, source []byte) ([]byte, error) {
	lines := bytes.Split(source, []byte("\n"))
	for i, line := range lines {
		match := stepInclude.FindSubmatch(line)
		if match == nil {
			continue
		}
		step, err := readStep(dir, string(match[1]))
		if err != nil {
			return nil, Problems{{file, i + 1, err.Error()}}
		}
		lines[i] = bytes.TrimSpace(step)
	}
	return bytes.Join(lines, []byte("\n")), nil
}

func readStep(dir fs.FS, name string) ([]byte, error) {
	text, err := fs.ReadFile(dir, "steps/"+name+".md")
	if err != nil {
		return nil, fmt.Errorf("there is no step named %q", name)
	}
	return bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), nil
}

func withoutLabSections(source []byte) []byte {
	const heading = "\n## "
	var kept [][]byte
	for section := range bytes.SplitSeq(source, []byte(heading)) {
		if !bytes.HasPrefix(section, []byte(labOnlyHeading)) {
			kept = append(kept, section)
		}
	}
	return bytes.Join(kept, []byte(heading))
}

// stepCommands returns the commands of the built-in steps in a comma-separated list, for a block ```sh step=NAMES.
func stepCommands(names string) (string, error) {
	var commands strings.Builder
	for name := range strings.SplitSeq(names, ",") {
		step, err := readStep(embedded, name)
		if err != nil {
			return "", err
		}
		for _, block := range shellBlock.FindAllSubmatch(fillVersions(step), -1) {
			commands.Write(block[1])
		}
	}
	return commands.String(), nil
}
