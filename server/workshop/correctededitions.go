package workshop

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/grader"
)

// editionHistory is what every version of a corrected edition is derived from.
type editionHistory struct {
	original    *Edition
	corrections Corrections
	variants    map[string][]Variant // of each new version, by the ID of its correction
}

var endOfTime = time.Unix(1<<40, 0)

// Corrected returns an original edition with the corrections that are in effect. corrections are all that were ever
// applied to it, and variants has those of each new version among them, by the correction's ID.
func (e *Edition) Corrected(corrections Corrections, variants map[string][]Variant) *Edition {
	if len(corrections) == 0 {
		return e
	}
	history := &editionHistory{e, corrections, variants}
	current := history.at(endOfTime)
	current.history = history
	return current
}

func (h *editionHistory) at(at time.Time) *Edition {
	e := *h.original
	e.Variants = slices.Clone(e.Variants)
	for _, c := range h.corrections {
		if !c.inEffectAt(at) {
			continue
		}
		variants := e.variantsOf(c.TaskIndex)
		copy(variants, h.variants[c.ID])
		for i := range variants {
			if c.Kind == CorrectText {
				variants[i].Task = ReplaceText(variants[i].Task, c.Find, c.Replace)
			}
		}
	}
	return &e
}

// variantsOf returns the part of e.Variants that belongs to a task of its pool. Without a pool, that is all of them.
func (e *Edition) variantsOf(task int) []Variant {
	if e.Pool == nil {
		return e.Variants
	}
	first := 0
	for _, earlier := range e.Pool.Tasks[:task] {
		first += earlier.Variants
	}
	return e.Variants[first : first+e.Pool.Tasks[task].Variants]
}

// At returns the edition as it was at a time. The result knows no other version.
func (e *Edition) At(at time.Time) *Edition {
	if e.history == nil {
		return e
	}
	return e.history.at(at)
}

// WithVersion returns the edition with other variants for one of its tasks. The result knows no other version.
func (e *Edition) WithVersion(task int, variants []Variant) *Edition {
	changed := *e.At(endOfTime)
	changed.Variants = slices.Clone(changed.Variants)
	copy(changed.variantsOf(task), variants)
	return &changed
}

// versions returns the original edition, and then each version that learners could get. Their variants correspond by
// index. The second result has the correction that introduced each, which is nil for the original.
func (e *Edition) versions() ([]*Edition, Corrections) {
	if e.history == nil {
		return []*Edition{e}, Corrections{nil}
	}
	editions, sources := []*Edition{e.history.original}, Corrections{nil}
	for _, c := range e.history.corrections {
		if c.Kind == NewVersion {
			editions = append(editions, e.history.original.WithVersion(c.TaskIndex, e.history.variants[c.ID]))
			sources = append(sources, c)
		}
	}
	return editions, sources
}

// FindVariant returns the index of the variant that has a spec in any version, or -1. It also returns the correction
// that introduced that spec, or nil for an original one.
func (e *Edition) FindVariant(sha256 string) (int, *Correction) {
	editions, sources := e.versions()
	for n, version := range editions {
		if i := slices.IndexFunc(version.Variants, func(v Variant) bool { return v.SHA256 == sha256 }); i >= 0 {
			return i, sources[n]
		}
	}
	return -1, nil
}

// SpecsFor returns the SHA-256 of the variant that goes with one of a person's seeds, in every version.
func (e *Edition) SpecsFor(l *Learner, attempt string, seed uint64) (hashes []string) {
	editions, _ := e.versions()
	for _, version := range editions {
		hashes = append(hashes, version.VariantWithSeed(l, attempt, seed).SHA256)
	}
	return slices.Compact(hashes)
}

// VariantWithSeed returns the variant that goes with the seed of a person's run, or nil. Its spec does not identify it in
// another version, because variants can differ in their text alone.
func (e *Edition) VariantWithSeed(l *Learner, attempt string, seed uint64) *Variant {
	ids := l.EntryIDs()
	if attempt != "" {
		ids = append([]string{attempt}, ids...)
	}
	for _, id := range ids {
		if variant := e.variantWithSeed(l, id, seed); variant != nil {
			return variant
		}
	}
	return nil
}

// CorrectedLab returns the lab for new runs of a variant that a correction introduced, or else "". The workshop's own
// lab may be too old for its checks.
func (e *Edition) CorrectedLab(v *Variant) string {
	if _, source := e.FindVariant(v.SHA256); source != nil {
		return source.Lab
	}
	return ""
}

// ForAttempt returns the edition for an exam attempt, which keeps the checks that it began with, so that every device
// continues the same run. The texts are the current ones. Without an attempt, so are the checks.
func (e *Edition) ForAttempt(a ExamAttempt) *Edition {
	if e.history == nil || a.Began.IsZero() {
		return e
	}
	pinned := e.At(a.Began)
	for i, began := range pinned.Variants {
		pinned.Variants[i] = e.Variants[i]
		pinned.Variants[i].Spec, pinned.Variants[i].SHA256 = began.Spec, began.SHA256
	}
	return pinned
}

// RecountSteps gives a corrected exercise the steps and points of its current version, for a workshop that has no grades for
// it yet. A task of a sealed exam keeps its worth.
func (e *Edition) RecountSteps() error {
	if e.history == nil || e.Pool != nil {
		return nil
	}
	spec, err := grader.Parse(e.Variants[0].Spec)
	if err != nil {
		return err
	}
	e.Points, e.Steps = spec.Points(), nil
	for _, step := range spec.Steps {
		e.Steps = append(e.Steps, step.Title)
	}
	return nil
}

var htmlTag = regexp.MustCompile(`<[^>]*>`)

// ReplaceText replaces a phrase wherever a task's HTML has it without a change of formatting. Any white space matches
// any other. If find is empty, it adds a paragraph. Backticks in the replacement mark code, and it cannot add other markup.
func ReplaceText(task, find, replacement string) string {
	words := strings.Fields(strings.ReplaceAll(find, "`", ""))
	if len(words) == 0 {
		return task + "<p>" + CodeHTML(replacement) + "</p>"
	}
	for i, word := range words {
		words[i] = regexp.QuoteMeta(word)
	}
	phrase := regexp.MustCompile(strings.Join(words, `\s+`))
	tags := append(htmlTag.FindAllString(task, -1), "")
	var out strings.Builder
	inCode := false
	for i, text := range htmlTag.Split(task, -1) {
		if parts := phrase.Split(html.UnescapeString(text), -1); len(parts) > 1 {
			inserted := CodeHTML(replacement)
			if inCode {
				inserted = html.EscapeString(strings.ReplaceAll(replacement, "`", ""))
			}
			for n, part := range parts {
				parts[n] = html.EscapeString(part)
			}
			text = strings.Join(parts, inserted)
		}
		out.WriteString(text + tags[i])
		inCode = strings.HasPrefix(tags[i], "<code") || inCode && tags[i] != "</code>"
	}
	return out.String()
}
