// Package class is the public API of workshops, which `quorumlab serve --data DIR` adds to the site.
//
// It only forwards to the packages under server/internal/workshop, where the fields and methods of its types are
// documented. Add features there, and add a name here only if programs outside this module need it.
package class

import (
	"quorumlab/server/internal/workshop"
	"quorumlab/server/internal/workshop/grading"
	"quorumlab/server/internal/workshop/store"
	"quorumlab/server/internal/workshop/store/labstore"
	"quorumlab/server/internal/workshop/store/sqldb"
	"quorumlab/server/internal/workshop/web"
	"quorumlab/server/internal/workshop/web/handler"
)

// A workshop, its people and their work.
type (
	Workshop   = workshop.Workshop
	Rules      = workshop.Rules
	Change     = workshop.Change
	Edition    = workshop.Edition
	Variant    = workshop.Variant
	Person     = workshop.Person
	Learner    = workshop.Learner
	Work       = workshop.Work
	News       = workshop.News
	Submission = workshop.Submission
	Mark       = workshop.Mark
)

// Results and reports.
type (
	Standing  = workshop.Standing
	Gradebook = workshop.Gradebook
	Row       = workshop.Row
	Board     = workshop.Board
	Seat      = workshop.Seat
	Stuck     = workshop.Stuck
	Glance    = workshop.Glance
	Stat      = workshop.Stat
	Same      = workshop.Same
)

// What a [Store] reports about its labs, and about the tables that it has moved.
type (
	StoredLab = labstore.StoredLab
	TableCopy = store.TableCopy
)

// The functions that grade for a [Judging].
type (
	Judge         = grading.Judge
	JudgeScript   = grading.JudgeScript
	ScriptVerdict = grading.ScriptVerdict
)

// The exercises and lessons in a [Config], and the handler from [NewClosing].
type (
	Task    = handler.Task
	Reading = handler.Reading
	Closing = web.Closing
)

// Errors that callers can test for.
var (
	ErrNone        = workshop.ErrNone        // there is no such thing
	ErrEarly       = workshop.ErrEarly       // the workshop has not opened yet
	ErrClosed      = workshop.ErrClosed      // the workshop is closed
	ErrFull        = workshop.ErrFull        // the workshop has too many people
	ErrTaken       = workshop.ErrTaken       // someone with this name has joined
	ErrTries       = workshop.ErrTries       // too many runs of an exercise were submitted
	ErrDevice      = workshop.ErrDevice      // another device continued the run
	ErrUnsupported = workshop.ErrUnsupported // wrapped by a judge that cannot run what a newer release stored
	ErrInUse       = sqldb.ErrInUse          // another process holds the lock on the data directory
)

// Defaults and limits.
const (
	MinPassword            = workshop.MinPassword
	DefaultLearnerQuotaMB  = sqldb.DefaultLearnerQuotaMB
	DefaultWorkshopQuotaMB = sqldb.DefaultWorkshopQuotaMB
	DefaultGradingTimeout  = grading.DefaultGradingTimeout
)

// ClientPrefix starts the client names that a [Judge] and a [JudgeScript] get.
const ClientPrefix = grading.ClientPrefix

// StuckRule describes when the board shows a learner as stuck or away.
//
// Deprecated: The board's template has the description.
const StuckRule = "Somebody counts as stuck who has an exercise open and has typed nothing for 5 minutes, or has passed no step for as long as the whole exercise is meant to take (8 minutes at least). Away is whose page has not been heard of for 3 minutes."
