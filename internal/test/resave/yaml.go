package resave

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"
)

// A value that starts with a placeholder is not valid YAML, so placeholders are hidden while a text is respelled.
var (
	hidePlaceholders = strings.NewReplacer("{{", "zOPENz", "}}", "zCLOSEz")
	showPlaceholders = strings.NewReplacer("zOPENz", "{{", "zCLOSEz", "}}")
)

// respell returns YAML with the same meaning. It panics on invalid YAML.
func respell(r *rand.Rand, text string) string {
	hidden := text
	if strings.Contains(text, "{{") && yaml.Unmarshal([]byte(text), new(any)) != nil {
		hidden = hidePlaceholders.Replace(text)
	}
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(hidden), &document); err != nil {
		panic(err)
	}
	s := speller{r, map[string]*yaml.Node{}}
	root := s.respell(document.Content[0])
	var out strings.Builder
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(pick(r, 2, 4))
	if err := encoder.Encode(root); err != nil {
		panic(err)
	}
	return pick(r, "", "---\n") + showPlaceholders.Replace(out.String()) + pick(r, "", "...\n")
}

type speller struct {
	r    *rand.Rand
	seen map[string]*yaml.Node // scalars, by tag and value
}

func (s speller) respell(n *yaml.Node) *yaml.Node {
	switch n.Kind {
	case yaml.ScalarNode:
		return s.scalar(n)
	case yaml.SequenceNode:
		for i, item := range n.Content {
			n.Content[i] = s.respell(item)
		}
	case yaml.MappingNode:
		for pair := range slices.Chunk(n.Content, 2) {
			// The values of vary are text, and a mode is octal.
			if name := pair[0].Value; name != "vary" && name != "mode" {
				pair[1] = s.respell(pair[1])
			}
		}
		if s.r.IntN(4) == 0 {
			merged := *n
			n.Content = []*yaml.Node{{Kind: yaml.ScalarNode, Value: "<<"}, &merged}
		}
	}
	return n
}

func (s speller) scalar(n *yaml.Node) *yaml.Node {
	key := n.Tag + n.Value
	if first := s.seen[key]; first != nil && s.r.IntN(2) == 0 {
		first.Anchor = fmt.Sprintf("a%d-%d", first.Line, first.Column)
		return &yaml.Node{Kind: yaml.AliasNode, Value: first.Anchor, Alias: first}
	}
	s.seen[key] = n
	switch number, _ := strconv.Atoi(n.Value); {
	case key == "!!booltrue":
		n.Value = pick(s.r, "True", "TRUE", "yes", "Yes", "on", "ON", "y")
	case key == "!!boolfalse":
		n.Value = pick(s.r, "False", "FALSE", "no", "NO", "off", "Off", "n")
	case n.Tag == "!!int":
		n.Value = fmt.Sprintf(pick(s.r, "%d", "+%d", "0%d", "%d.0", "%de0", "0x%x", "0o%o"), number)
	case n.Style == yaml.FoldedStyle: // yaml.v4 adds line breaks when it writes this style
		n.Style = yaml.LiteralStyle
		return n
	default:
		n.Style = pick(s.r, n.Style, n.Style, yaml.DoubleQuotedStyle)
		return n
	}
	n.Tag = "" // or the encoder would write it
	return n
}

// Damage returns a course with one error in the YAML of one file, that file's name, and words that the error's
// message must have.
func Damage(r *rand.Rand, original Files) (damaged Files, file, cause string) {
	hasNoYAML := func(name string) bool {
		return editYAML(name, original[name], func(string) string { return "" }) == original[name]
	}
	name := pick(r, slices.DeleteFunc(original.Names(), hasNoYAML)...)
	all := damages
	if !isDefinition(name) { // --- would end the front matter
		all = all[1:]
	}
	damage := pick(r, all...)
	damaged = maps.Clone(original)
	damaged[name] = editYAML(name, original[name], func(text string) string {
		lines := strings.SplitAfter(text, "\n")
		i := slices.IndexFunc(lines, func(line string) bool {
			line = strings.TrimSpace(line)
			return strings.HasPrefix(line, "title: ") || strings.HasPrefix(line, "name: ")
		})
		lines[i] = damage.edit(lines[i])
		return strings.Join(lines, "")
	})
	return damaged, path.Base(name), damage.cause
}

// damages edit the line of a title or a name.
var damages = []struct {
	cause string
	edit  func(line string) string
}{
	{"second YAML document", func(line string) string { return line + "---\n" }},
	{"no-break space", func(line string) string { return strings.Replace(line, ": ", ":\u00a0", 1) }},
	{"U+200B", func(line string) string { return strings.Replace(line, ":", "\u200b:", 1) }},
	{"this is a tab", func(line string) string { return "\t" + line }},
	{"duplicate field", func(line string) string { return line + line }},
	{"a leading !", func(line string) string { return strings.Replace(line, ": ", ": ! ", 1) }},
	{"curly quote", func(line string) string { return line + line[:strings.IndexAny(line, "tn")] + "lesson: “a”\n" }},
	{"save it as UTF-8", func(line string) string { return strings.Replace(line, ": ", ": Pr\xfcfung ", 1) }},
}
