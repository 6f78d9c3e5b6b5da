package workshop

import (
	"slices"
	"time"
)

// Limits of corrections.
const (
	MaxCorrections = 200  // in a workshop, including drafts and those that were undone
	MaxReplacement = 2000 // characters of a text to find, and of its replacement
)

// CorrectionKind is what a correction does. The values are stored.
type CorrectionKind string

// The kinds.
const (
	CorrectText CorrectionKind = "text"
	GiveCredit  CorrectionKind = "credit"
	LeaveOut    CorrectionKind = "omit"
	NewVersion  CorrectionKind = "version"
)

// Proposal is the part of a correction that never changes. It has all that grading needs without the task itself.
type Proposal struct {
	Kind   CorrectionKind `json:"kind"`
	Reason string         `json:"reason"` // learners see it

	Items     []string `json:"items"` // the exercise, or each draw from the task's pool in order
	Pool      string   `json:"pool,omitempty"`
	PoolSize  int      `json:"poolSize,omitempty"`
	TaskIndex int      `json:"task,omitempty"` // in the pool
	Worth     int      `json:"worth"`          // the maximum of each item in the gradebook

	// Step is empty if credit is given for the whole task, or if that is left out.
	Step      string  `json:"step,omitempty"`
	StepTitle string  `json:"stepTitle,omitempty"`
	StepShare float64 `json:"stepShare,omitempty"` // of the task's points, from 0 to 1

	// Find and Replace describe an edit of the text, or of the check from which a new version was made.
	Find    string `json:"find,omitempty"`
	Replace string `json:"replace,omitempty"`

	EditedStep string `json:"editedStep,omitempty"` // the step whose check is edited; StepTitle has its title
	EditsTitle bool   `json:"editsTitle,omitempty"`

	Basis []string `json:"basis,omitempty"` // see [Corrections.BasisFor]

	Lab         string `json:"lab,omitempty"` // for the runs that start with a new version
	ChangesText bool   `json:"changesText,omitempty"`
}

// Correction is a fix to a task that learners may already have worked on. It changes no stored task or result: both are
// derived from the originals and the corrections that are in effect, so undoing one only records a time.
type Correction struct {
	Proposal
	ID, By                string
	Made, Applied, Undone time.Time // Applied is zero for a draft, which has no effect
	MayLower              bool      // otherwise, each run keeps the better of its results
}

// Corrections are those of one workshop in the order in which they were applied, followed by the drafts.
type Corrections []*Correction

// IsDraft reports whether staff have yet to confirm the correction.
func (c *Correction) IsDraft() bool { return c.Applied.IsZero() }

// InEffect reports whether the correction is applied and not undone.
func (c *Correction) InEffect() bool { return !c.IsDraft() && c.Undone.IsZero() }

func (c *Correction) inEffectAt(at time.Time) bool {
	return !c.IsDraft() && !at.Before(c.Applied) && (c.Undone.IsZero() || at.Before(c.Undone))
}

// Covers reports whether the correction is about the task that an item is in an exam attempt. Only pools need the attempt.
func (p *Proposal) Covers(item, attempt string) bool {
	draw := slices.Index(p.Items, item)
	if draw < 0 || p.Pool == "" {
		return draw >= 0
	}
	return attempt != "" && drawOrder(p.Pool, p.PoolSize, attempt)[draw] == p.TaskIndex
}

// HasItem reports whether the correction is about an exercise, or about a task that a draw from a pool can be.
func (p *Proposal) HasItem(item string) bool { return slices.Contains(p.Items, item) }

// RemovesColumn reports whether the correction leaves out a task that everyone has.
func (p *Proposal) RemovesColumn() bool { return p.Kind == LeaveOut && p.Step == "" && p.PoolSize <= 1 }

// CanLower reports whether [Correction.MayLower] makes a difference.
func (p *Proposal) CanLower() bool {
	return p.Kind == NewVersion || p.Kind == LeaveOut && !p.RemovesColumn()
}

// MayPass reports whether the correction can make a run pass that did not.
func (p *Proposal) MayPass() bool { return p.Kind == NewVersion || p.Step != "" }

// names returns what the correction is called before and after it is applied.
func (p *Proposal) names() (proposed, applied string) {
	part := "the task"
	if p.Step != "" {
		part = "a step"
	}
	switch {
	case p.Kind == CorrectText:
		return "Correct the text", "Corrected text"
	case p.Kind == GiveCredit:
		return "Full credit for " + part, "Full credit for " + part
	case p.Kind == LeaveOut:
		return "Leave out " + part, "Left out " + part
	case p.EditedStep != "":
		return "Fix a check", "Fixed check"
	}
	return "New version", "New version"
}

// Describe says what the correction does, and reveals nothing about the task.
func (p *Proposal) Describe() string {
	_, applied := p.names()
	return applied
}

// Name is like [Proposal.Describe], but does not say of a draft that it has happened.
func (c *Correction) Name() string {
	proposed, applied := c.names()
	if c.IsDraft() {
		return proposed
	}
	return applied
}

func (p *Proposal) editsTask() bool { return p.Kind == CorrectText || p.Kind == NewVersion }

// BasisFor returns the IDs of the edits in effect that another edit of the same task builds on, sorted. A new version
// contains them, and a corrected text may depend on them.
func (all Corrections) BasisFor(p *Proposal) (ids []string) {
	for _, c := range all {
		if p.editsTask() && c.editsTask() && c.InEffect() && c.TaskKey() == p.TaskKey() {
			ids = append(ids, c.ID)
		}
	}
	slices.Sort(ids)
	return ids
}

// IsStale reports whether a draft edits a task that has changed since. Applying it could revert that change.
func (p *Proposal) IsStale(all Corrections) bool { return !slices.Equal(p.Basis, all.BasisFor(p)) }

// IncludesProtectedVersion reports whether a new version builds on one that lowered no grade. A lower result may then
// come from either of them.
func (all Corrections) IncludesProtectedVersion(c *Correction) bool {
	return c.Kind == NewVersion && slices.ContainsFunc(all, func(earlier *Correction) bool {
		return earlier.Kind == NewVersion && !earlier.MayLower && slices.Contains(c.Basis, earlier.ID)
	})
}

// LatestBuiltOn returns the latest correction in effect that builds on c, or nil. It must be undone before c.
func (all Corrections) LatestBuiltOn(c *Correction) (latest *Correction) {
	for _, other := range all {
		if other.InEffect() && slices.Contains(other.Basis, c.ID) && (latest == nil || len(other.Basis) > len(latest.Basis)) {
			latest = other
		}
	}
	return latest
}

// IsSuperseded reports whether a later version of the same task is in effect. It has regraded the same runs.
func (all Corrections) IsSuperseded(id string) bool {
	return slices.ContainsFunc(all, func(later *Correction) bool {
		return later.InEffect() && later.Kind == NewVersion && slices.Contains(later.Basis, id)
	})
}

// ByID returns a correction, or nil.
func (all Corrections) ByID(id string) *Correction {
	if i := slices.IndexFunc(all, func(c *Correction) bool { return c.ID == id }); i >= 0 {
		return all[i]
	}
	return nil
}

func (all Corrections) where(matches func(*Correction) bool) (some Corrections) {
	for _, c := range all {
		if matches(c) {
			some = append(some, c)
		}
	}
	return some
}

// Of returns the corrections that are in effect for an item in an exam attempt, which is empty for an exercise.
func (all Corrections) Of(item, attempt string) Corrections {
	return all.where(func(c *Correction) bool { return c.InEffect() && c.Covers(item, attempt) })
}

// Withdrawn returns the corrections of an item in an exam attempt that staff have undone.
func (all Corrections) Withdrawn(item, attempt string) Corrections {
	return all.where(func(c *Correction) bool { return !c.Undone.IsZero() && c.Covers(item, attempt) })
}

// EverApplied returns the corrections of an item that were applied, even if they are undone.
func (all Corrections) EverApplied(item string) Corrections {
	return all.where(func(c *Correction) bool { return !c.IsDraft() && c.HasItem(item) })
}

// LeftOut reports whether an item counts for no one.
func (all Corrections) LeftOut(item string) bool {
	return slices.ContainsFunc(all, func(c *Correction) bool {
		return c.InEffect() && c.RemovesColumn() && c.HasItem(item)
	})
}

// MayPass reports whether a run of an item that has not passed may do so by a correction, including a draft.
func (all Corrections) MayPass(item string) bool {
	return slices.ContainsFunc(all, func(c *Correction) bool {
		return c.Undone.IsZero() && c.MayPass() && c.HasItem(item)
	})
}

// WithApplied returns the workshop as it would be if staff confirmed a draft now.
func (w *Workshop) WithApplied(draft *Correction, now time.Time, mayLower bool) *Workshop {
	applied := *draft
	applied.Applied = now
	applied.MayLower = mayLower
	after := *w
	after.Corrections = append(w.Corrections.where(func(c *Correction) bool { return !c.IsDraft() }), &applied)
	return &after
}
