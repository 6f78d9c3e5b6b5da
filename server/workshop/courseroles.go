package workshop

import (
	"strings"
	"time"
)

// CourseRole is a person's role in an LMS course, in ascending order of rights.
type CourseRole int

// The roles. They are stored, so their values must not change.
const (
	NoCourseRole CourseRole = iota
	CourseLearner
	CourseAssistant
	CourseInstructor
)

func (r CourseRole) String() string {
	return [...]string{"no role", "learner", "assistant", "instructor"}[r]
}

// CourseRoles is what the roles in a launch or a roster mean here.
type CourseRoles struct {
	Role    CourseRole
	Designs bool // a designer or an administrator, who may add activities whatever their role
	Test    bool // a stand-in for a student, such as Canvas's Student View
}

// ReadRoles takes LTI role URIs or their short names. Only course roles give access: a student can be an instructor at
// the institution. An assistant also has the role Instructor, of which theirs is a sub-role.
func ReadRoles(uris []string) (r CourseRoles) {
	has := map[string]bool{}
	for _, uri := range uris {
		name := strings.TrimPrefix(uri, "http://purl.imsglobal.org/vocab/lis/v2/")
		has[strings.TrimLeft(strings.TrimPrefix(name, "membership"), "#/")] = true
	}
	switch {
	case has["Instructor#TeachingAssistant"] || has["TeachingAssistant"]:
		r.Role = CourseAssistant
	case has["Instructor"]:
		r.Role = CourseInstructor
	case has["Learner"]:
		r.Role = CourseLearner
	}
	// Canvas reports an administrator of any of its accounts as the institution's, even in a course that they attend.
	administers := has["institution/person#Administrator"] || has["system/person#Administrator"] || has["person#Administrator"]
	r.Designs = has["ContentDeveloper"] || has["Administrator"] || administers && r.Role != CourseLearner
	r.Test = r.Role == CourseLearner && has["http://purl.imsglobal.org/vocab/lti/system/person#TestUser"]
	return r
}

// Entrance is the part of a workshop that a launch leads to.
type Entrance int

// The entrances.
const (
	AsLearner  Entrance = iota + 1
	AsStaff             // with an account, and the grades
	AsDesigner          // only the content, without an account
)

// RoleError is a refusal that another role would have avoided.
type RoleError struct {
	error
	Needs string // the LTI roles that would do
}

func (e RoleError) Unwrap() error { return e.error }

// Entrance decides where a launch leads. choosing is true for Deep Linking, and connected if the course has a workshop.
func (r CourseRoles) Entrance(course string, choosing, connected bool) (Entrance, error) {
	switch {
	case r.Role == CourseInstructor:
		return AsStaff, nil
	case r.Designs && (choosing || r.Role == NoCourseRole):
		return AsDesigner, nil
	case r.Role == NoCourseRole:
		return 0, RoleError{Invalid("you are not a learner, assistant or instructor in %s. Enroll in the course first", course),
			"Learner, TeachingAssistant or Instructor in the course"}
	case choosing:
		return 0, RoleError{Invalid("only an instructor, designer or administrator of the course can add activities"),
			"Instructor without TeachingAssistant, ContentDeveloper or Administrator"}
	case !connected:
		return 0, RoleError{Invalid("%s is not connected to a workshop. Ask an instructor, who can connect it by opening "+
			"this activity", course), "Instructor without TeachingAssistant, to connect the course"}
	case r.Role == CourseLearner:
		return AsLearner, nil
	}
	return AsStaff, nil
}

// StaffSeat is an account's place on a workshop's staff. The zero value is none.
type StaffSeat struct {
	Role    string // a key of [StaffRoles]
	FromLMS bool
	Until   time.Time // zero if it does not expire
}

// Follow returns the seat that an account has with its enrollments in the workshop's connected courses. A role from an
// invitation is never lowered, and is never replaced by one that expires.
func (s StaffSeat) Follow(enrollments []*Enrollment, now time.Time) StaffSeat {
	var best Enrollment
	for _, e := range enrollments {
		lasting := e.Until.IsZero()
		if !lasting && (!e.Until.After(now) || s.Role != "" && !s.FromLMS) {
			continue
		}
		if e.Role > best.Role || e.Role == best.Role && !best.Until.IsZero() && (lasting || e.Until.After(best.Until)) {
			best = *e
		}
	}
	role := map[CourseRole]string{CourseAssistant: "assistant", CourseInstructor: "co-instructor"}[best.Role]
	switch {
	case !s.FromLMS && StaffRoles[role] <= StaffRoles[s.Role]:
		return s
	case role == "":
		return StaffSeat{}
	}
	return StaffSeat{role, true, best.Until}
}
