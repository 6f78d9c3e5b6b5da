package exercises

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/course/courseyaml"
)

// maxVariants bounds how many there are of one exercise: all of them are built
// with the site, and tried.
const maxVariants = 64

// variation is one name of vary: and the words that may stand for it.
type variation struct {
	name  string
	words []string
}

// choice is which word stands for each name.
type choice map[string]string

var placeholder = regexp.MustCompile(`\{\{(` + variablePattern + `)\}\}`)

// readVariations reads vary: and nothing else; what is wrong with it the reader
// of the whole file says.
func readVariations(root *yaml.Node) (all []variation) {
	vary := courseyaml.Field(root, "vary")
	if vary == root || vary.Kind != yaml.MappingNode {
		return nil
	}
	for pair := range slices.Chunk(vary.Content, 2) {
		v := variation{name: pair[0].Value}
		for _, word := range pair[1].Content {
			v.words = append(v.words, word.Value)
		}
		all = append(all, v)
	}
	return all
}

// countVariants multiplies the words; 1 without variations. It stops counting above maxVariants, because 64 names
// would overflow the product to 0.
func countVariants(all []variation) int {
	n := 1
	for _, v := range all {
		n = min(n*max(len(v.words), 1), maxVariants+1)
	}
	return n
}

// choose picks the n-th combination: the words of the first name change fastest.
func choose(all []variation, n int) choice {
	c := choice{}
	for _, v := range all {
		if len(v.words) == 0 {
			continue
		}
		c[v.name] = v.words[n%len(v.words)]
		n /= len(v.words)
	}
	return c
}

// fill puts the words where {{name}} stands.
func (c choice) fill(text []byte) []byte {
	if len(c) == 0 {
		return text
	}
	return placeholder.ReplaceAllFunc(text, func(found []byte) []byte {
		if word, ok := c[string(found[2:len(found)-2])]; ok {
			return []byte(word)
		}
		return found
	})
}

// readFile reads a file with the words filled in, and notes names that have no
// words.
func (r *reader) readFile(name string) ([]byte, error) {
	r.markUsed(name)
	text, err := fs.ReadFile(r.folder.FS, name)
	if err != nil || r.choice == nil {
		return text, err
	}
	text = r.choice.fill(text)
	for i, line := range bytes.Split(text, []byte("\n")) {
		for _, found := range placeholder.FindAllSubmatch(line, -1) {
			r.mistake(fmt.Sprintf("%s:%d", path.Join(r.folder.Name, name), i+1), "{{%s}} is not defined under vary", found[1])
		}
	}
	return text, nil
}

// vary checks the field vary: a name, and two words or more for it.
func (y *yamlReader) vary() value { return value{varyForm, y.checkVary} }

func (y *yamlReader) checkVary(n *yaml.Node) {
	if n.Kind != yaml.MappingNode || len(n.Content) == 0 {
		y.mistake(n, "vary: expected a map from variable names to lists of values, such as fruit: [apples, pears]")
		return
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		name, words := n.Content[i], n.Content[i+1]
		if !placeholder.MatchString("{{" + name.Value + "}}") {
			y.mistake(name, "vary: expected a lowercase name, such as fruit, not %q", name.Value)
		}
		if y.reader.isCause && isMachinePlaceholder(name.Value) {
			y.mistake(name, "vary: every cause already has {{%s}}; choose another name", name.Value)
		}
		if words.Kind != yaml.SequenceNode || len(words.Content) < 2 {
			y.mistake(words, "vary: expected at least two values, such as %s: [apples, pears]", name.Value)
			continue
		}
		for _, word := range words.Content {
			if word.Kind != yaml.ScalarNode || strings.TrimSpace(word.Value) == "" || strings.ContainsAny(word.Value, "{}\n\"'") {
				y.mistake(word, "vary: expected a value without quotes or braces, not %q", word.Value)
			}
		}
	}
	if countVariants(y.reader.variations) > maxVariants {
		y.mistake(n, "vary: these values produce more than the limit of %d variants", maxVariants)
	}
}

// Fill puts the words of a variant where a script has {{name}}.
func (e *Exercise) Fill(text string) string { return string(e.choice.fill([]byte(text))) }

// ForSeed is the variant that a seed is played with: seeds go through them in turn.
func (e *Exercise) ForSeed(seed uint64) *Exercise {
	return e.Variants[(seed-1)%uint64(len(e.Variants))]
}

// Personal gives the variant of an exercise that is a learner's own, and the
// seed of its world.
func (e *Exercise) Personal(learner string) (variant *Exercise, seed uint64) {
	n, seed := Personal(e.ID, learner, len(e.Variants))
	return e.Variants[n], seed
}

// Personal tells which of an exercise's variants is a learner's own, and the seed of its
// world, which decides who leads. Both follow from SHA-256 of the
// exercise's id, a line end and the learner's id: its first four bytes (big
// endian) modulo the number of variants are the variant, and the four after
// them and one are the seed. An empty learner gets the first variant and seed 1.
func Personal(exercise, learner string, variants int) (variant int, seed uint64) {
	if learner == "" {
		return 0, 1
	}
	sum := sha256.Sum256([]byte(exercise + "\n" + learner))
	return int(binary.BigEndian.Uint32(sum[:4]) % uint32(variants)), 1 + uint64(binary.BigEndian.Uint32(sum[4:8]))
}
