package content

import (
	"bytes"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/internal/recovery"
)

// labOnlyHeading begins a section that only a procedure's rehearsal shows, such as the one that causes the fault.
const labOnlyHeading = "In the lab:"

var (
	stepInclude = regexp.MustCompile(`^\{\{step (.*)\}\}$`)
	stepList    = regexp.MustCompile(`(?m)^\{\{steps (.*)\}\}$`)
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
	for _, match := range stepList.FindAllSubmatch(source, -1) {
		for procedure := range strings.FieldsSeq(string(match[1])) {
			if recovery.Steps(procedure) == nil {
				return nil, Problems{{file, 1, fmt.Sprintf("%s has no procedure %q", recovery.FileName, procedure)}}
			}
		}
	}
	printed, err := Markdown(file, listSteps(withoutLabSections(source), true))
	if err != nil {
		return nil, err
	}
	source = listSteps(source, false)
	rehearsed, err := Markdown(file, source)
	if err != nil {
		return nil, err
	}
	id := strings.TrimSuffix(path.Base(file), ".md")
	rehearsal := &Lesson{ID: id, File: file, Text: string(source), Page: *rehearsed, Meta: Meta{
		Title: meta.Title, Summary: meta.Summary, Topology: meta.Topology, Members: Topologies[meta.Topology],
	}}
	return &Reference{ID: id, File: file, Title: meta.Title, Summary: meta.Summary, Page: *printed, Rehearsal: rehearsal}, nil
}

// listSteps replaces each line {{steps PROCEDURE...}} with the steps of the script, so that a page cannot differ from it.
func listSteps(source []byte, withSource bool) []byte {
	return stepList.ReplaceAllFunc(source, func(line []byte) (list []byte) {
		for procedure := range strings.FieldsSeq(string(stepList.FindSubmatch(line)[1])) {
			for _, step := range recovery.Steps(procedure) {
				list = fmt.Appendf(list, "1. `%s`: %s\n", step.Name, step.Sentence)
				if withSource {
					block := "```sh norun " + sourceOption + "\n" + step.Source + "\n```"
					list = fmt.Appendf(list, "   %s\n", strings.ReplaceAll(block, "\n", "\n   "))
				}
			}
		}
		return list
	})
}

// includeSteps replaces each line {{step NAME}} with the text of steps/NAME.md, which can include further ones.
func includeSteps(dir fs.FS, file string, source []byte, including ...string) ([]byte, error) {
	lines := bytes.Split(source, []byte("\n"))
	for i, line := range lines {
		match := stepInclude.FindSubmatch(line)
		if match == nil {
			continue
		}
		step, err := readStep(dir, string(match[1]))
		if err == nil && slices.Contains(including, string(match[1])) {
			err = fmt.Errorf("the step %s includes itself", match[1])
		}
		if err != nil {
			return nil, Problems{{file, i + 1, err.Error()}}
		}
		step, err = includeSteps(dir, "steps/"+string(match[1])+".md", step, append(including, string(match[1]))...)
		if err != nil {
			return nil, err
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
		step, err := readStep(Embedded(), name)
		if err != nil {
			return "", err
		}
		for _, block := range shellBlock.FindAllSubmatch(fillVersions(step), -1) {
			commands.Write(block[1])
		}
	}
	return commands.String(), nil
}
