package content

import (
	"bytes"
	"math"
	"regexp"
	"strings"

	"go.abhg.dev/goldmark/frontmatter"
	"go.yaml.in/yaml/v4"

	"quorumlab/internal/course/courseyaml"
)

// rawYAML makes goldmark return the front matter as text, into a *[]byte.
var rawYAML = frontmatter.Format{
	Name:  "YAML",
	Delim: '-',
	Unmarshal: func(text []byte, into any) error {
		*into.(*[]byte) = text
		return nil
	},
}

// decodeFrontMatter reads the text between the --- lines.
func decodeFrontMatter(file string, text []byte, into any) (problems Problems) {
	_, errs := courseyaml.Decode(text, into)
	for _, e := range errs {
		problems = append(problems, Problem{file, e.Line + 1, "front matter: " + e.Text})
	}
	return problems
}

// fenceLine is one that front matter begins or ends with, and spaces behind it that
// nobody sees.
var fenceLine = regexp.MustCompile(`(?m)^---[ \t]+$`)

// fenced takes those spaces away from a file that begins with front matter.
func fenced(text []byte) []byte {
	if !bytes.HasPrefix(text, []byte("---")) {
		return text
	}
	return fenceLine.ReplaceAll(text, []byte("---"))
}

const (
	defaultMembers = 3
	unsetMembers   = math.MinInt
	unsetMinutes   = math.MinInt
)

func (r *rendering) meta(data *frontmatter.Data) Meta {
	meta := Meta{Members: defaultMembers}
	if data == nil {
		r.problem(1, "the file must start with front matter between two --- lines: title, order, minutes, summary")
		return meta
	}
	var text []byte
	_ = data.Decode(&text) // rawYAML cannot fail
	var fields struct {
		Meta
		Sites    yaml.Node         `yaml:"sites"`
		RTT      yaml.Node         `yaml:"rtt"`
		Anchors  map[string]string `yaml:"anchors"`
		Controls yaml.Node         `yaml:"controls"`
		Assumes  yaml.Node         `yaml:"assumes"`
	}
	fields.Members = unsetMembers
	fields.Minutes = unsetMinutes
	problems := decodeFrontMatter(r.file, text, &fields)
	meta = fields.Meta
	sized := meta.Members != unsetMembers
	if !sized {
		meta.Members = defaultMembers
	}
	if meta.Minutes == unsetMinutes {
		meta.Minutes = EstimateMinutes(string(r.source))
		r.page.estimated = true
	}
	if problems != nil {
		r.problems = append(r.problems, problems...)
		return meta
	}
	if meta.Topology != "" {
		members := Topologies[meta.Topology]
		if sized && members > 0 && members != meta.Members {
			r.problem(1, "members: remove this field, because the topology %s has %d", meta.Topology, members)
		}
		meta.Members = members
	}
	if !fields.Sites.IsZero() || !fields.RTT.IsZero() {
		r.placeSites(&meta, sized, fields.Sites, fields.RTT)
	}
	r.page.formerAnchors = fields.Anchors
	meta.HiddenControls = strings.Join(r.hiddenControls(fields.Controls), " ")
	r.readAssumes(fields.Assumes)
	r.checkMeta(&meta)
	return meta
}

func (r *rendering) checkMeta(meta *Meta) {
	switch {
	case meta.Title == "":
		r.problem(1, "title: expected the lesson's name")
	case meta.Order < 1:
		r.problem(1, "order: expected the lesson's position in the course, 1 or higher, not %d", meta.Order)
	case meta.Minutes < 1:
		r.problem(1, "minutes: expected a duration of at least 1, not %d", meta.Minutes)
	case meta.Topology != "" && meta.Members == 0:
		r.problem(1, "topology: expected kubeadm, stacked, external or bare, not %q", meta.Topology)
	case meta.Workers < 0 || meta.Workers > 4 || meta.Workers > 0 && meta.Topology == "":
		r.problem(1, "workers: expected 1 to 4, and a topology")
	case meta.Topology != "" && meta.TLS:
		r.problem(1, "tls: remove this field, because a topology provides its own certificates")
	case meta.Members < 1 || meta.Members > 9:
		r.problem(1, "members: expected 1 to 9, not %d", meta.Members)
	case meta.Summary == "":
		r.problem(1, "summary: expected one sentence for the course map")
	}
}
