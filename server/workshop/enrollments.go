package workshop

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"
)

// The functions in this file turn what an LMS says about a course into changes. The store only applies them.

// LaunchRoleLife is how long a staff role from a launch lasts if the roster does not confirm it. Moodle lists
// non-editing teachers as learners, and does not list managers.
const LaunchRoleLife = 24 * time.Hour

// MaxMemberSections is how many of a person's sections in an LMS course are stored.
const MaxMemberSections = 20

// CourseMember is what one launch or roster says about a person.
type CourseMember struct {
	Identity
	CourseRoles
	Sections []string // nil if the LMS does not say
}

// Enrollment is what is stored about a person in a course.
type Enrollment struct {
	Subject string
	Role    CourseRole // that applies
	Until   time.Time  // when Role expires; zero if it does not
	Entry   string     // the learner entry, if Role is CourseLearner

	Listed     CourseRole // in the latest roster
	Launched   time.Time
	LaunchRole CourseRole // of that launch, unless the LMS has since withdrawn it
	Test       bool
	Sections   string // one per line
}

func (e Enrollment) withSections(m CourseMember) Enrollment {
	if m.Sections != nil {
		var names []string
		for _, name := range m.Sections {
			names = append(names, fitDistinct(name, MaxName))
		}
		names = slices.DeleteFunc(names, func(name string) bool { return name == "" })
		e.Sections = strings.Join(names[:min(len(names), MaxMemberSections)], "\n")
	}
	return e
}

// AfterLaunch gives a person the role of their launch. hasRoster is whether the course's roster has been read.
func (e Enrollment) AfterLaunch(m CourseMember, now time.Time, hasRoster bool) Enrollment {
	e.Subject, e.Role, e.LaunchRole, e.Launched, e.Until = m.Subject, m.Role, m.Role, now, time.Time{}
	e.Test = m.Test || m.Role == CourseLearner && e.Listed > CourseLearner // Moodle's "Switch role to"
	if hasRoster && m.Role > CourseLearner && e.Listed <= CourseLearner {
		e.Until = now.Add(LaunchRoleLife)
	}
	return e.withSections(m)
}

// afterRoster takes a member without a role if the roster does not list the person.
func (e Enrollment) afterRoster(m CourseMember, now time.Time) Enrollment {
	if m.Role < e.Listed { // the LMS has demoted or removed them since they launched
		e.LaunchRole = NoCourseRole
	}
	e.Test = e.Test && max(m.Role, e.Listed) == NoCourseRole
	e.Role, e.Listed, e.Until = m.Role, m.Role, time.Time{}
	switch until := e.Launched.Add(LaunchRoleLife); {
	case e.Test: // no roster lists them
		e.Role = CourseLearner
	case e.LaunchRole <= CourseLearner || m.Role > CourseLearner:
	case until.After(now):
		e.Role, e.Until = e.LaunchRole, until
	default: // a tutor does not turn into a student between two visits
		e.Role = NoCourseRole
	}
	return e.withSections(m)
}

// Obsolete reports whether nothing about the person needs to be stored.
func (e Enrollment) Obsolete() bool { return e.Role == NoCourseRole && e.Listed == NoCourseRole }

// EnrollmentChange is one person's part of an update.
type EnrollmentChange struct {
	Who           Identity
	Before, After Enrollment
}

// CourseFacts is what is stored about a course when its roster arrives.
type CourseFacts struct {
	Workshop    *Workshop
	Enrollments []*Enrollment
	People      map[string]*Learner // by subject: everyone from this LMS who is, or was, in the workshop
	TermBegan   time.Time           // when staff last chose the workshop for the course
	NewTerm     bool                // as in [RosterPlan]
	ExamTaken   bool                // by anyone in the workshop
}

// RosterPlan is how a workshop follows a roster.
type RosterPlan struct {
	Changes []EnrollmentChange
	// NewTerm is true if a new class has replaced the old one. It stays out until staff have chosen its workshop.
	NewTerm bool
}

// ErrEmptyRoster protects a workshop from an LMS that fails without saying so.
var ErrEmptyRoster = errors.New("the LMS returned an empty roster, which was ignored")

// ErrNewTerm refuses a member of a new class.
var ErrNewTerm = Invalid("this course has started a new term, and is not ready yet. Ask an instructor, who can set its " +
	"dates by opening this activity")

// Plan follows a complete roster of active members, which was requested at a time. Whoever has launched since then
// keeps the role of that launch.
func (f CourseFacts) Plan(roster []CourseMember, requested, now time.Time) (plan RosterPlan, err error) {
	listed, known := map[string]CourseMember{}, map[string]Enrollment{}
	for _, m := range roster {
		if m.Role > listed[m.Subject].Role {
			listed[m.Subject] = m
		}
	}
	if len(listed) == 0 {
		return plan, ErrEmptyRoster
	}
	for _, e := range f.Enrollments {
		if known[e.Subject] = *e; listed[e.Subject].Role == NoCourseRole {
			listed[e.Subject] = CourseMember{}
		}
	}
	for _, subject := range slices.Sorted(maps.Keys(listed)) {
		m, before, l := listed[subject], known[subject], f.People[subject]
		m.Subject, before.Subject = subject, subject
		after := before.afterRoster(m, now)
		outdated := after.Role == CourseLearner && l != nil && l.Profile(m.Identity) != (Profile{})
		if before.Launched.Before(requested) && (outdated || after.Obsolete() || !after.equal(before)) {
			plan.Changes = append(plan.Changes, EnrollmentChange{m.Identity, before, after})
		}
	}
	newcomer := func(c EnrollmentChange) bool {
		return c.After.Role == CourseLearner && f.People[c.After.Subject] == nil
	}
	plan.NewTerm = slices.ContainsFunc(plan.Changes, newcomer) && (f.NewTerm || f.classHasLeft(listed, now))
	if plan.NewTerm {
		plan.Changes = slices.DeleteFunc(plan.Changes, newcomer)
	}
	return plan, nil
}

func (e Enrollment) equal(other Enrollment) bool {
	same := e.Until.Equal(other.Until)
	e.Until = other.Until
	return same && e == other
}

// classHasLeft reports whether most of those who worked in this term are gone, and the workshop has seen a term through.
// Either alone is normal: a small class can change in its first week, and someone can enroll after the first due date.
func (f CourseFacts) classHasLeft(listed map[string]CourseMember, now time.Time) bool {
	gone, here, began := 0, 0, f.TermBegan
	for subject, l := range f.People { // whoever had left when the present class was admitted is from an earlier term
		if listed[subject].Role == CourseLearner && !l.Seen.IsZero() {
			began = latest(began, l.Joined)
		}
	}
	for subject, l := range f.People {
		switch {
		case l.Seen.IsZero() || l.Test || !l.Deleted.IsZero() || !l.Left.IsZero() && l.Left.Before(began):
		case listed[subject].Role == CourseLearner:
			here++
		case !l.Left.IsZero() || slices.ContainsFunc(f.Enrollments, func(e *Enrollment) bool { return e.Subject == subject }):
			gone++ // anyone else belongs to another of the workshop's courses
		}
	}
	return gone > here && (f.ExamTaken || f.Workshop.HasPastDates(now))
}

// HasPastDates reports whether a new class would find a deadline behind it, or the exam's results released.
func (w *Workshop) HasPastDates(now time.Time) bool {
	dates := []*time.Time{&w.Due, &w.Closes, &w.Closed, &w.ExamReleased}
	for _, s := range w.Sections {
		dates = append(dates, &s.Due, &s.Closes)
	}
	first := earliestOf(dates)
	return !first.IsZero() && first.Before(now)
}

// Profile is a new name and email address. An empty field changes nothing.
type Profile struct{ Name, Email string }

// MaxEmail is the longest email address, in characters.
const MaxEmail = 254

// Profile returns what an LMS has changed about the entry by which a person was looked up.
func (l *Learner) Profile(who Identity) (p Profile) {
	entry := l.EntryByID(l.EntryID())
	if name := fitDistinct(who.Name, MaxName); name != entry.Name {
		p.Name = name
	}
	if email := fitDistinct(who.Email, MaxEmail); email != entry.Email {
		p.Email = email
	}
	return p
}

// Departure is what becomes of a person who is no longer a learner in a course.
type Departure int

// The departures.
const (
	Stays  Departure = iota
	Leaves           // they lose access, and keep their grades and certificate
	Hides            // they are deleted until they return as a learner
)

// DepartureFacts is what is known about a person who is no longer a learner in a course.
type DepartureFacts struct {
	Role              CourseRole // that they have there now
	InAnother, Graded bool       // they are a learner in another of the workshop's courses; staff have overridden a grade
}

// Departure hides only staff whom a roster had called a learner, and who never were one.
func (l *Learner) Departure(f DepartureFacts) Departure {
	switch {
	case f.InAnother || !l.Left.IsZero():
		return Stays
	case f.Role > CourseLearner && l.Seen.IsZero() && !f.Graded && l.Deleted.IsZero():
		return Hides
	}
	return Leaves
}

// GroupFor returns a person's group after their sections in the LMS have changed. Each list has one name per line.
// A group that staff chose stays. A section joins an existing group whose name differs only in case.
func (l *Learner) GroupFor(before, after string, groups []string) string {
	find := func(names []string, name string) string {
		if i := slices.IndexFunc(names, func(other string) bool { return sameSection(name, other) }); i >= 0 {
			return names[i]
		}
		return ""
	}
	sections := strings.Split(after, "\n")
	if l.Group != "" && (find(sections, l.Group) != "" || find(strings.Split(before, "\n"), l.Group) == "") {
		return l.Group
	}
	group := ""
	for _, name := range sections {
		group = cmp.Or(group, find(groups, name))
	}
	return cmp.Or(group, sections[0])
}

// sameSection ignores case. It also matches a shortened name with the one that earlier releases cut off without an
// ellipsis, so that an existing group keeps its members and its dates.
func sameSection(a, b string) bool {
	if IsShortened(b) {
		a, b = b, a
	}
	if IsShortened(a) && !IsShortened(b) && len([]rune(b)) >= MaxName-1 {
		return strings.HasPrefix(strings.ToLower(b), strings.ToLower(shortenedEnd.ReplaceAllString(a, "")))
	}
	return strings.EqualFold(a, b)
}

// Enrollment describes an unusual place in an LMS course, or is "". The values appear in exports.
func (l *Learner) Enrollment() string {
	switch {
	case l.Test:
		return "test"
	case !l.Left.IsZero():
		return "left"
	}
	return ""
}

// Access returns why a person cannot sign in, or nil.
func (l *Learner) Access() error {
	switch {
	case !l.Deleted.IsZero():
		return ErrDeleted
	case !l.Left.IsZero() && !l.Readmitted:
		return Invalid("you are no longer enrolled in this workshop's course. Staff still have your work and grades")
	}
	return nil
}
