package content

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"go.abhg.dev/goldmark/frontmatter"
	"go.yaml.in/yaml/v3"

	"quorumlab/internal/yamlerror"
)

// strictYAML refuses fields that Meta does not have: a misspelt one would
// otherwise be lost without a word.
var strictYAML = frontmatter.Format{
	Name:      "YAML",
	Delim:     '-',
	Unmarshal: decodeYAML,
}

// decodeYAML refuses unknown fields. Its errors name their lines in the form that metaProblems reads.
func decodeYAML(text []byte, into any) error {
	if err := yaml.Unmarshal(text, new(yaml.Node)); err != nil {
		line, message := yamlerror.Explain(text, err)
		return fmt.Errorf("line %d: %s", line, message)
	}
	dec := yaml.NewDecoder(bytes.NewReader(text))
	dec.KnownFields(true)
	return dec.Decode(into)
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

// What yaml.v3 says: lines count from the one after the opening ---.
var (
	yamlLine    = regexp.MustCompile(`line (\d+): (.*)`)
	yamlUnknown = regexp.MustCompile(`^field (\S+) not found in type .*$`)
	yamlType    = regexp.MustCompile("^cannot unmarshal \\S+ (`.*`) into (\\S+)$")
)

func (r *rendering) meta(data *frontmatter.Data) Meta {
	meta := Meta{Members: 3}
	if data == nil {
		r.problem(1, "the file must start with front matter between two --- lines: title, order, minutes, summary")
		return meta
	}
	fields := struct {
		*Meta    `yaml:",inline"`
		Anchors  map[string]string `yaml:"anchors"` // not in Meta, which must stay comparable
		Controls yaml.Node         `yaml:"controls"`
		Sites    yaml.Node         `yaml:"sites"`
		RTT      yaml.Node         `yaml:"rtt"`
	}{Meta: &meta}
	if err := data.Decode(&fields); err != nil {
		r.problems = append(r.problems, metaProblems(r.file, err, "title, part, order, minutes, members, tls, topology, workers, sites, rtt, exercise, summary, anchors, controls")...)
		return meta
	}
	if meta.Topology != "" {
		meta.Members = Topologies[meta.Topology]
	}
	if !fields.Sites.IsZero() || !fields.RTT.IsZero() {
		var given struct {
			Members *int           `yaml:"members"`
			Others  map[string]any `yaml:",inline"`
		}
		_ = data.Decode(&given) // it has just been decoded
		r.placeSites(&meta, given.Members != nil, fields.Sites, fields.RTT)
	}
	r.page.formerAnchors = fields.Anchors
	meta.HiddenControls = strings.Join(r.hiddenControls(fields.Controls), " ")
	r.checkMeta(&meta)
	return meta
}

// metaProblems tells the mistakes of front matter that yaml.v3 found, in words
// for who writes it; fields are those it may have.
func metaProblems(file string, err error, fields string) Problems {
	var problems Problems
	for _, m := range yamlLine.FindAllStringSubmatch(err.Error(), -1) {
		line, _ := strconv.Atoi(m[1])
		text := m[2]
		if unknown := yamlUnknown.FindStringSubmatch(text); unknown != nil {
			text = "unknown field " + unknown[1] + "; valid fields are " + fields
		} else if other := yamlType.FindStringSubmatch(text); other != nil {
			text = "expected " + cmp.Or(yamlKinds[other[2]], "a different type") + ", not " + other[1]
		} else if strings.HasSuffix(text, " into string") {
			text = "expected text, not a list or a mapping; put quotes around the value"
		}
		problems = append(problems, Problem{file, line + 1, "front matter: " + text})
	}
	if len(problems) == 0 {
		problems = Problems{{file, 1, "front matter: " + strings.TrimPrefix(err.Error(), "yaml: ")}}
	}
	return problems
}

// yamlKinds are Go's types as an author knows them.
var yamlKinds = map[string]string{"int": "an integer", "bool": "true or false", "string": "a string"}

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
