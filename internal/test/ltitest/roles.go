package ltitest

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// Role is what a user is in the platform's own terms. A launch and a roster can describe it differently.
type Role string

// The roles.
const (
	Learner     Role = "Learner"
	Instructor  Role = "Instructor"
	Assistant   Role = "TeachingAssistant" // in Moodle, a non-editing teacher
	Manager     Role = "Manager"           // not enrolled: a Moodle category's manager, or a Canvas account's administrator
	Designer    Role = "Designer"          // only in Canvas
	StudentView Role = "StudentView"       // only in Canvas
)

// Member is a user with access to a course. The ID is the sub claim.
type Member struct {
	ID       string   `json:"id"`
	Name     string   `json:"name"`
	Email    string   `json:"email"`
	Role     Role     `json:"role"`
	Also     Role     `json:"also"`     // a second role, if any
	Sections []string `json:"sections"` // in Moodle, groups
	Inactive bool     `json:"inactive"` // the enrollment is suspended or has ended
}

func (m Member) has(roles ...Role) bool {
	return !m.Inactive && (slices.Contains(roles, m.Role) || slices.Contains(roles, m.Also))
}

// listed reports whether the roster has the member. Moodle's memberships::get_members_json asks for active enrollments
// only, and Canvas's CourseMembershipsProvider for the course's active_users.
func (m Member) listed() bool { return m.has(Learner, Instructor, Assistant, Designer) }

// canvasRoles follows LIS_V2_LTI_ADVANTAGE_ROLE_MAP in lib/lti/substitutions_helper.rb.
var canvasRoles = map[Role][]string{
	Learner:     {vocabulary + "membership#Learner"},
	Instructor:  {vocabulary + "membership#Instructor"},
	Assistant:   {vocabulary + "membership/Instructor#TeachingAssistant", vocabulary + "membership#Instructor"},
	Manager:     {vocabulary + "institution/person#Administrator"},
	Designer:    {vocabulary + "membership#ContentDeveloper"},
	StudentView: {vocabulary + "membership#Learner", "http://purl.imsglobal.org/vocab/lti/system/person#TestUser"},
}

// moodleRole follows lti_get_ims_role in mod/lti/locallib.php. For an activity, it asks for mod/lti:manage, which
// non-editing teachers have. Without one, as in a roster, it asks for moodle/course:manageactivities, which they lack.
func (m Member) moodleRole(inActivity bool) string {
	if m.has(Instructor, Manager) || inActivity && m.has(Assistant) {
		return "Instructor"
	}
	return "Learner"
}

// launchRoles returns the roles claim.
func (p *Platform) launchRoles(m Member, inActivity bool) []string {
	switch {
	case p.mode == Canvas: // all_roles adds the roles from other courses, and everyone here teaches one
		roles := []string{vocabulary + "institution/person#Instructor", vocabulary + "system/person#User"}
		if m.Inactive {
			return roles
		}
		return slices.Concat(roles, canvasRoles[m.Role], canvasRoles[m.Also])
	case m.Role == "" || m.Inactive: // Moodle would not have let them in
		return []string{}
	}
	return []string{vocabulary + "membership#" + m.moodleRole(inActivity)}
}

func (p *Platform) rosterRoles(m Member) []string {
	return byMode(p, []string{m.moodleRole(false)}, slices.Concat(canvasRoles[m.Role], canvasRoles[m.Also]))
}

// variables returns the substitutions for custom parameters. Canvas's are in doc/api/tools_variable_substitutions.md.
// Moodle's lti_calculate_custom_parameter has the IDs of groups, but not their names.
func (p *Platform) variables(c *course, m Member) map[string]string {
	all := map[string]string{"$Context.id.history": strings.Join(c.history, ",")}
	if p.mode == Canvas {
		names, _ := json.Marshal(append([]string{}, m.Sections...))
		all["$com.instructure.User.sectionNames"] = string(names)
		return all
	}
	var ids []string
	for _, name := range m.Sections {
		if !slices.Contains(c.groups, name) {
			c.groups = append(c.groups, name)
		}
		ids = append(ids, strconv.Itoa(1+slices.Index(c.groups, name)))
	}
	all["$Moodle.Person.userGroupIds"] = strings.Join(ids, ",")
	return all
}
