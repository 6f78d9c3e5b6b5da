package condition

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/internal/test/golden"
)

// TestReferenceIsUpToDate: the page of conditions lists the vocabulary.
func TestReferenceIsUpToDate(t *testing.T) {
	golden.Check(t, "../../../content/reference/conditions.md", golden.ReferencePage{
		Title:   "Conditions",
		Summary: "The variables and functions that you can use in exercise conditions and with lab until.",
		Intro: "A condition is a Python-like expression about the cluster. Exercises use conditions to grade steps. " +
			"`lab until 'CONDITION'` and *Run until…* in the speed menu advance time until a condition is true. " +
			"`m1` to `m9` are the members. To test every member, use a list comprehension as in the examples. " +
			"*The first prompt* is the moment when setup has finished and the shell first accepts input.",
		Body:    vocabularyTables(),
		Anchors: "{of-the-whole-world: cluster-state, of-a-member: member-fields}",
	}.Text())
}

func vocabularyTables() string {
	kinds := []struct {
		title, text string
		words       []Word
	}{
		{title: "Examples", text: strings.Join([]string{
			"| Condition | True when |", "| --- | --- |",
			"| `leader == m2` | m2 is the leader and can commit writes |",
			"| `leader and leader != first.leader` | the leader has changed since the start |",
			"| `len([m for m in members if m.up]) < quorum` | too few members are up to form a quorum |",
			"| `all([m.applied == leader.applied for m in voters])` | every voter has caught up with the leader |",
			"| `committed(\"name\") == \"Jane\"` | the latest committed value of `name` is `Jane` |",
			"| `writes.unknown > 0` | a client does not know whether its write was applied |",
		}, "\n")},
		{title: "Cluster state"}, {title: "Functions"}, {title: "Member fields"}, {title: "Fields of other values"},
	}
	for _, word := range Vocabulary() {
		at := 1
		_, recorded := recordFields[word.Name]
		switch {
		case recorded:
			at = 4
		case strings.HasPrefix(word.Name, "m."):
			at = 3
		case strings.Contains(word.Name, "("):
			at = 2
		}
		kinds[at].words = append(kinds[at].words, word)
	}
	var b strings.Builder
	for _, kind := range kinds {
		fmt.Fprintf(&b, "## %s\n\n%s", kind.title, kind.text)
		if len(kind.words) > 0 {
			b.WriteString("| Name | Description |\n| --- | --- |\n")
		}
		for _, word := range kind.words {
			fmt.Fprintf(&b, "| `%s` | %s |\n", word.Name, strings.ReplaceAll(word.Doc, "|", "\\|"))
		}
		b.WriteString("\n\n")
	}
	return b.String()
}

// Word is one name of the vocabulary, as a reference for authors shows it.
type Word struct {
	Name string // as it is written: leader, up(m), m.term
	Doc  string // one sentence
}

// Vocabulary lists every name a condition may use: plain names, functions,
// attributes of members, then fields of other values.
func Vocabulary() []Word {
	var words []Word
	for _, name := range sortedKeys(names()) {
		words = append(words, Word{name, names()[name].doc})
	}
	for _, name := range sortedKeys(functions()) {
		words = append(words, Word{functions()[name].usage, functions()[name].doc})
	}
	for _, name := range sortedKeys(memberAttributes()) {
		words = append(words, Word{"m." + name, memberAttributes()[name].doc})
	}
	for _, name := range sortedKeys(recordFields) {
		words = append(words, Word{name, recordFields[name]})
	}
	return words
}
