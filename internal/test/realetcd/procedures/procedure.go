// Package procedures breaks the production procedures in every way that docs/develop/real-etcd.md lists, and judges how each run
// ends. The same scripts run in the lab and on real etcd, and their commands are the blocks of the published pages.
package procedures

import (
	"embed"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"

	"quorumlab/content"
)

//go:embed harness.sh conditions.sh fixtures/*.sh
var scripts embed.FS

// Procedure is a page whose blocks are sorted by their purpose.
type Procedure struct {
	*content.Reference
	setup    []string // settings and functions
	fault    string   // the block of the rehearsal that creates the need for the procedure
	steps    []string
	rollback []string
	fixture  string // what the harness must know about this procedure
}

var stepLine = regexp.MustCompile(`(?m)^  set -euo pipefail; step ([a-z-]+)`)

// stepName returns "" for a block that is not a step.
func stepName(block string) string {
	if match := stepLine.FindStringSubmatch(block); match != nil {
		return match[1]
	}
	return ""
}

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
	for _, block := range content.Blocks(r.Rehearsal) {
		switch name := stepName(block.Text); {
		case name == "" && len(p.steps) > 0:
			return nil, fmt.Errorf("this block must begin a step, or come before the first:\n%s", block.Text)
		case name == "":
			p.setup = append(p.setup, block.Text)
		case name == "rollback" || len(p.rollback) > 0:
			p.rollback = append(p.rollback, block.Text)
		default:
			p.steps = append(p.steps, block.Text)
		}
	}
	if len(p.setup) == 0 || p.finalCheck() == "" || len(p.rollback) == 0 {
		return nil, fmt.Errorf("a procedure needs settings, and steps named verify and rollback")
	}
	last := len(p.setup) - 1
	p.fault = p.setup[last]
	p.setup = p.setup[:last]
	return p, nil
}

// finalCheck returns the name of the last step that verifies.
func (p *Procedure) finalCheck() string {
	for _, block := range slices.Backward(p.steps) {
		if name := stepName(block); strings.HasPrefix(name, "verify") {
			return name
		}
	}
	return ""
}

// declared returns the words of the fixture's comment "# KEY: …".
func (p *Procedure) declared(key string) []string {
	_, rest, _ := strings.Cut("\n"+p.fixture, "\n# "+key+": ")
	line, _, _ := strings.Cut(rest, "\n")
	return strings.Fields(line)
}
