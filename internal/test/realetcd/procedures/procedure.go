// Package procedures breaks the production procedures in every way that docs/develop/real-etcd.md lists, and judges how each run
// ends. The same cases run in the lab and on real etcd, with the script that the site offers.
package procedures

import (
	"embed"
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/internal/recovery"
)

//go:embed harness/*.sh fixtures/*.sh calls.txt
var scripts embed.FS

func embedded(name string) string {
	text, _ := scripts.ReadFile(name) // parse has checked the names that a page or a fixture chooses
	return string(text)
}

// Procedure is a page, with what the harness must know about it.
type Procedure struct {
	*content.Reference
	fixture string
	steps   []string // of all the script's procedures that the page runs
	calls   []call
}

// call is a program or a remote function that a step calls.
type call struct {
	step, name string
	many       bool // it goes to several hosts
}

func (c call) String() string { return c.step + ":" + c.name }

// isForKubernetes reports whether only a control plane gets the call. The machines for real etcd have none.
func (c call) isForKubernetes() bool {
	return c.name == "host_move_manifests" || c.name == "host_api_is_ready"
}

var runCommand = regexp.MustCompile(`^bash etcd-recover.sh run ([a-z-]+)`)

// Load reads the procedures of a content directory.
func Load(dir fs.FS) ([]*Procedure, error) {
	references, err := content.References(content.Folder{FS: dir, Name: "content"})
	if err != nil {
		return nil, err
	}
	var all []*Procedure
	for _, r := range references {
		if r.Rehearsal == nil {
			continue
		}
		p, err := parse(r)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", r.File, err)
		}
		all = append(all, p)
	}
	return all, nil
}

func parse(r *content.Reference) (*Procedure, error) {
	fixture, err := scripts.ReadFile("fixtures/" + r.ID + ".sh")
	if err != nil {
		return nil, fmt.Errorf("internal/test/realetcd/procedures has no fixture for it: %w", err)
	}
	p := &Procedure{Reference: r, fixture: string(fixture)}
	for _, name := range p.declared("includes") {
		shared, err := scripts.ReadFile("harness/" + name + ".sh")
		if err != nil {
			return nil, err
		}
		p.fixture = string(shared) + p.fixture
	}
	for _, block := range content.Blocks(r.Rehearsal) {
		if match := runCommand.FindStringSubmatch(block.Text); match != nil {
			for _, step := range recovery.Steps(match[1]) {
				p.steps = append(p.steps, step.Name)
			}
		}
	}
	if len(p.steps) == 0 {
		return nil, fmt.Errorf("no block runs a procedure of %s", recovery.FileName)
	}
	for _, word := range valuesOf(embedded("calls.txt"), r.ID+": ") {
		step, name, _ := strings.Cut(word, ":")
		name, many := strings.CutSuffix(name, "*")
		p.calls = append(p.calls, call{step, name, many})
	}
	return p, nil
}

// finalCheck returns the name of the first step that verifies.
func (p *Procedure) finalCheck() string {
	for _, step := range p.steps {
		if strings.HasPrefix(step, "verify") {
			return step
		}
	}
	return ""
}

// callsOf returns the calls of a step, or of the rollback.
func (p *Procedure) callsOf(step string) (calls []call) {
	for _, c := range p.calls {
		if c.step == step {
			calls = append(calls, c)
		}
	}
	return calls
}

// declared returns the words of the fixture's comments "# KEY: …".
func (p *Procedure) declared(key string) []string { return valuesOf(p.fixture, "# "+key+": ") }

func valuesOf(text, prefix string) (words []string) {
	for line := range strings.Lines(text) {
		if rest, found := strings.CutPrefix(line, prefix); found {
			words = append(words, strings.Fields(rest)...)
		}
	}
	return words
}
