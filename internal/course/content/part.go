package content

import (
	"slices"
	"strings"
	"unicode"

	"quorumlab/internal/readable"
)

// PartSummaries say of each part of the course what it is about, for the map.
var PartSummaries = map[string]string{
	"Foundations": "What etcd stores, why one member is not enough, and how a cluster survives a failure.",
	"Consensus":   "Raft elections, log replication and quorum, and the guarantees that they give to clients.",
	"Operations":  "Install, monitor, resize, secure, back up, repair and upgrade an etcd cluster.",
	"Kubernetes":  "Build, maintain and troubleshoot kubeadm clusters, and practice for the CKA exam.",
}

// checkPart requires a built-in lesson to name a built-in part. A custom lesson may name any other, except for a
// misspelling, which would put the lesson into a new part at the end of the course.
func (l *Lesson) checkPart() Problems {
	expected := strings.Join(Parts, ", ")
	switch {
	case slices.Contains(Parts, l.Part):
		return nil
	case l.Own && l.Part == "":
		return Problems{{l.File, 1, "part: expected one of " + expected + ", or a custom name"}}
	case !l.Own && l.Part != "":
		return Problems{{l.File, 1, readable.Sprintf("part: expected one of %s, not %q", expected, l.Part)}}
	}
	for _, builtIn := range Parts {
		if withinOneTypo(plainPart(l.Part), plainPart(builtIn)) {
			text := readable.Sprintf("part: %q is almost a built-in part; write exactly %s, or another name", l.Part, builtIn)
			return Problems{{l.File, 1, text}}
		}
	}
	return nil
}

// similarParts finds the custom parts that differ only in case, spaces or punctuation.
func similarParts(lessons []*Lesson) (problems Problems) {
	first := map[string]*Lesson{}
	for _, l := range lessons {
		plain := plainPart(l.Part)
		if plain == "" || l.checkPart() != nil {
			continue
		}
		if first[plain] == nil {
			first[plain] = l
		} else if other := first[plain]; other.Part != l.Part {
			text := readable.Sprintf("part: %q is almost %q, the part of %s; spell them alike", l.Part, other.Part, other.ID)
			problems = append(problems, Problem{l.File, 1, text})
		}
	}
	return problems
}

// plainPart returns only the letters and digits of a name, in lowercase.
func plainPart(name string) string {
	isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsNumber(r) }
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), isOther), "")
}

// withinOneTypo reports whether typed is word, or has one letter added, omitted, changed or swapped with the next.
func withinOneTypo(typed, word string) bool {
	a, b := []rune(typed), []rune(word)
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	if slices.ContainsFunc(a, unicode.IsNumber) { // as in "Operations 2"
		return false
	}
	isSwap := len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
	return isSwap || max(len(a), len(b)) <= 1
}
