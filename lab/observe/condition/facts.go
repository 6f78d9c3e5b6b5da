package condition

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/internal/readable"
)

const (
	seenMax   = 480 // bytes of an explanation
	valueTold = 80  // bytes of a quoted text
	listShown = 9   // items of a list, so that all members fit
)

// facts are the sentences of an explanation. Subjects with the same predicate share one.
type facts struct {
	all   []fact
	added int // including repetitions
}

type fact struct {
	subjects  []string
	predicate string // in the singular
}

// add records a predicate of a subject, or a whole sentence if the subject is empty.
func (f *facts) add(subject, predicate string) {
	if predicate == "" {
		return
	}
	f.added++
	i := slices.IndexFunc(f.all, func(known fact) bool { return known.predicate == predicate })
	if i < 0 {
		i, f.all = len(f.all), append(f.all, fact{predicate: predicate})
	}
	if subject != "" && !slices.Contains(f.all[i].subjects, subject) {
		f.all[i].subjects = append(f.all[i].subjects, subject)
		slices.Sort(f.all[i].subjects)
	}
}

func (f *facts) addf(format string, args ...any) { f.add("", fmt.Sprintf(format, args...)) }

// String joins the sentences that fit into seenMax.
func (f *facts) String() string {
	var sentences []string
	length := 0
	for _, one := range f.all {
		sentence := one.String()
		if length += len(sentence); length > seenMax && sentences != nil {
			break
		}
		if !slices.Contains(sentences, sentence) {
			sentences = append(sentences, sentence)
		}
	}
	return strings.Join(sentences, "; ")
}

var plurals = map[string]string{"is": "are", "has": "have", "was": "were", "does": "do"}

func (f fact) String() string {
	last := len(f.subjects) - 1
	if last < 1 {
		return strings.Join(append(f.subjects, f.predicate), " ")
	}
	verb, rest, _ := strings.Cut(f.predicate, " ")
	if plural := plurals[verb]; plural != "" {
		verb = plural
	} else {
		verb = strings.TrimSuffix(verb, "s")
	}
	rest = strings.ReplaceAll(" "+rest, " its ", " their ")
	return strings.TrimSpace(strings.Join(f.subjects[:last], ", ") + " and " + f.subjects[last] + " " + verb + rest)
}

// fill puts a value into a template: %s quotes a text, %v does not, %t is a number of times, and %c a time.
// The part after a | is used instead if the value is false, zero or empty.
func fill(template string, v starlark.Value) string {
	text, otherwise, found := strings.Cut(template, "|")
	if found && !bool(v.Truth()) {
		text = otherwise
	}
	if strings.Contains(text, "%t") {
		n, _ := starlark.AsInt32(v)
		return strings.Replace(text, "%t", times(n), 1)
	}
	if strings.Contains(text, "%c") {
		at, _ := starlark.AsFloat(v)
		return strings.Replace(text, "%c", readable.Clock(int64(at*1e6)), 1)
	}
	if strings.Contains(text, "%v") {
		return strings.Replace(text, "%v", words0(v), 1)
	}
	return strings.Replace(text, "%s", words1(v), 1)
}

// words1 is a value as a person would write it.
func words1(v starlark.Value) string {
	switch v := v.(type) {
	case starlark.NoneType:
		return "none"
	case starlark.Bool:
		if v {
			return "yes"
		}
		return "no"
	case starlark.String:
		if len(v) > valueTold {
			return strconv.Quote(strings.ToValidUTF8(string(v[:valueTold]), "")) + "…"
		}
		return strconv.Quote(string(v))
	case starlark.Float:
		return strconv.FormatFloat(math.Round(float64(v)*100)/100, 'f', -1, 64)
	case *starlark.List:
		return listWords(v)
	}
	return v.String()
}

func words0(v starlark.Value) string {
	s, _ := starlark.AsString(v)
	return s
}

// listWords joins a list by commas, a list of lists by bars.
func listWords(list *starlark.List) string {
	if list.Len() == 0 {
		return "none"
	}
	separator := ", "
	var words []string
	for i := range list.Len() {
		if i == listShown && list.Len() > i+1 {
			return strings.Join(words, separator) + fmt.Sprintf(" and %d more", list.Len()-i)
		}
		if _, nested := list.Index(i).(*starlark.List); nested {
			separator = " | "
		}
		words = append(words, words1(list.Index(i)))
	}
	return strings.Join(words, separator)
}

// times says how often something happened.
func times(n int) string {
	if n == 1 {
		return "once"
	}
	return readable.Count(n, "time")
}
