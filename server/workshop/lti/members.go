package lti

import (
	"cmp"
	"context"
	"encoding/json"
	"strings"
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
	Roles                []string // URIs or short names
	Sections             []string // nil if the platform does not say
}

func (u User) member(subject, studentID string, roles []string, custom any) Member {
	name := cmp.Or(strings.TrimSpace(u.Name), strings.TrimSpace(u.GivenName+" "+u.FamilyName))
	if strings.HasPrefix(studentID, "$") { // Canvas leaves the variable if there is no ID
		studentID = ""
	}
	return Member{subject, name, u.Email, studentID, roles, sectionsIn(custom)}
}

// sectionsIn reads the custom parameter for sections. Canvas sends names as a JSON array, and Moodle the IDs of groups,
// separated by commas. Either leaves a variable that it does not know unchanged.
func sectionsIn(custom any) []string {
	all, _ := custom.(map[string]any)
	text, sent := all[sectionsParameter].(string)
	names := []string{}
	if !sent || strings.HasPrefix(text, "$") {
		return nil
	} else if strings.HasPrefix(text, "[") && json.Unmarshal([]byte(text), &names) == nil {
		return names
	}
	for _, id := range strings.FieldsFunc(text, func(r rune) bool { return r == ',' }) {
		names = append(names, "Group "+id)
	}
	return names
}

// Members returns the active members of a course. It returns all of them or an error, because the caller removes
// everyone who is missing.
func (t *Tool) Members(ctx context.Context, p *Platform, address string) (all []Member, err error) {
	type page struct {
		Members []struct {
			User
			ID        string   `json:"user_id"`
			SourcedID string   `json:"lis_person_sourcedid"`
			Status    string   `json:"status"`
			Roles     []string `json:"roles"`
			Message   []struct {
				Custom any `json:"https://purl.imsglobal.org/spec/lti/claim/custom"`
			} `json:"message"`
		} `json:"members"`
	}
	get := request{url: address, scope: rosterScope, accept: "application/vnd.ims.lti-nrps.v2.membershipcontainer+json"}
	pages, err := list[page](ctx, t, p, get)
	if err != nil {
		return nil, err
	}
	for _, one := range pages {
		for _, m := range one.Members {
			var custom any
			if len(m.Message) > 0 {
				custom = m.Message[0].Custom
			}
			if m.ID != "" && len(m.ID) <= 255 && cmp.Or(m.Status, "Active") == "Active" {
				all = append(all, m.member(m.ID, m.SourcedID, m.Roles, custom))
			}
		}
	}
	return all, nil
}
