// Package class is the public API of workshops, which `quorumlab serve --data DIR` adds to the site.
//
// It only forwards to the packages under server/internal/workshop, where the fields and methods of its types are
// documented. Add features there, and add a name here only if programs outside this module need it.
package class

import (
	"quorumlab/server/internal/workshop/web"
)

// A workshop, its people and their work.
type (
	Workshop   = web.Workshop
	Rules      = web.Rules
	Change     = web.Change
	Edition    = web.Edition
	Variant    = web.Variant
	Person     = web.Person
	Learner    = web.Learner
	Work       = web.Work
	News       = web.News
	Submission = web.Submission
	Mark       = web.Mark
)

// Results and reports.
type (
	Standing  = web.Standing
	Gradebook = web.Gradebook
	Row       = web.Row
	Board     = web.Board
	Seat      = web.Seat
	Stuck     = web.Stuck
	Glance    = web.Glance
	Stat      = web.Stat
	Same      = web.Same
)

// What a [Store] reports about its labs, and about the tables that it has moved.
type (
	StoredLab = web.StoredLab
	TableCopy = web.TableCopy
)

// The functions that grade for a [Judging].
type (
	Judge         = web.Judge
	JudgeScript   = web.JudgeScript
	ScriptVerdict = web.ScriptVerdict
)

// The exercises and lessons in a [Config], and the handler from [NewClosing].
type (
	Task    = web.Task
	Reading = web.Reading
	Closing = web.Closing
)

// Errors that callers can test for.
var (
	ErrNone        = web.ErrNone        // there is no such thing
	ErrEarly       = web.ErrEarly       // the workshop has not opened yet
	ErrClosed      = web.ErrClosed      // the workshop is closed
	ErrFull        = web.ErrFull        // the workshop has too many people
	ErrTaken       = web.ErrTaken       // someone with this name has joined
	ErrTries       = web.ErrTries       // too many runs of an exercise were submitted
	ErrDevice      = web.ErrDevice      // another device continued the run
	ErrUnsupported = web.ErrUnsupported // wrapped by a judge that cannot run what a newer release stored
	ErrInUse       = web.ErrInUse       // another process holds the lock on the data directory
)

// Defaults and limits.
const (
	MinPassword            = web.MinPassword
	DefaultLearnerQuotaMB  = web.DefaultLearnerQuotaMB
	DefaultWorkshopQuotaMB = web.DefaultWorkshopQuotaMB
	DefaultGradingTimeout  = web.DefaultGradingTimeout
)

// ClientPrefix starts the client names that a [Judge] and a [JudgeScript] get.
const ClientPrefix = web.ClientPrefix

// StuckRule describes when the board shows a learner as stuck or away.
//
// Deprecated: The board's template has the description.
const StuckRule = "Somebody counts as stuck who has an exercise open and has typed nothing for 5 minutes, or has passed no step for as long as the whole exercise is meant to take (8 minutes at least). Away is whose page has not been heard of for 3 minutes."
