package lti

import (
	"cmp"
	"context"
	"errors"
	"strings"
)

// Role is a person's role in a course, in ascending order of rights.
type Role int

// Roles. They are stored, so their values must not change.
const (
	NoRole Role = iota
	Learner
	Assistant
	Instructor
)

// User is what a launch or a roster says about a person. A platform's privacy settings can omit the names and address.
type User struct {
	Subject    string `json:"sub"`
	Name       string `json:"name"`
	GivenName  string `json:"given_name"`
	FamilyName string `json:"family_name"`
	Email      string `json:"email"`
}

// Member is a person in a course. Only Subject is always set.
type Member struct {
	Subject, Name, Email string
	StudentID            string
	Role                 Role
}

func (u User) member(subject, studentID string, roles []string) Member {
	name := cmp.Or(strings.TrimSpace(u.Name), strings.TrimSpace(u.GivenName+" "+u.FamilyName))
	if strings.HasPrefix(studentID, "$") { // Canvas leaves the variable if there is no ID
		studentID = ""
	}
	return Member{Subject: subject, Name: name, Email: u.Email, StudentID: studentID, Role: roleOf(roles)}
}

// roleOf considers only course roles. A student can be an instructor at the institution, and an assistant also has the
// role Instructor, of which theirs is a sub-role.
func roleOf(roles []string) Role {
	const membership = "http://purl.imsglobal.org/vocab/lis/v2/membership"
	has := map[string]bool{}
	for _, role := range roles {
		has[strings.TrimLeft(strings.TrimPrefix(role, membership), "#/")] = true
	}
	switch {
	case has["Instructor#TeachingAssistant"] || has["TeachingAssistant"]:
		return Assistant
	case has["Instructor"]:
		return Instructor
	case has["Learner"]:
		return Learner
	}
	return NoRole
}

// Members returns the active members of a course who have a role. It returns all of them or an error, because the
// caller removes everyone who is missing.
func (t *Tool) Members(ctx context.Context, p *Platform, address string) (all []Member, err error) {
	type page struct {
		Members []struct {
			User
			ID        string   `json:"user_id"`
			SourcedID string   `json:"lis_person_sourcedid"`
			Status    string   `json:"status"`
			Roles     []string `json:"roles"`
		} `json:"members"`
	}
	get := request{url: address, scope: rosterScope, accept: "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"}
	pages, err := list[page](ctx, t, p, get)
	if err != nil {
		return nil, err
	}
	for _, one := range pages {
		for _, m := range one.Members {
			member := m.member(m.ID, m.SourcedID, m.Roles)
			if member.Role != NoRole && m.ID != "" && len(m.ID) <= 255 && cmp.Or(m.Status, "Active") == "Active" {
				all = append(all, member)
			}
		}
	}
	if len(all) == 0 {
		return nil, errors.New("the LMS returned an empty roster, which was ignored")
	}
	return all, nil
}
