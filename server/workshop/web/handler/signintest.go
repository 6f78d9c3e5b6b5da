package handler

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/lti"
	"quorumlab/server/workshop/sso"
	"quorumlab/server/workshop/store/ltistore"
	"quorumlab/server/workshop/store/signinstore"
)

// With a link from the operator, a browser can have its next sign-in or launch explained instead of performed.

// SignInTestPath is followed by the secret of a [store.SignInTestTicket].
const SignInTestPath = "/class/test-sign-in/"

// finding is one conclusion. Change says what would lead to another, if that may be wanted.
type finding struct{ Topic, Result, Change string }

// claimRow has no value if the server does not use the claim, because an unknown one could be a credential.
type claimRow struct{ Name, Source, Value string }

var shownClaims = strings.Fields(`iss aud azp sub name given_name family_name preferred_username email email_verified
	xms_edov hd message_type version deployment_id roles context`)

func claimRows(source string, claims workshop.Claims) (rows []claimRow) {
	for _, name := range slices.Sorted(maps.Keys(claims)) {
		row := claimRow{Name: name, Source: source}
		if slices.Contains(shownClaims, strings.TrimPrefix(name, "https://purl.imsglobal.org/spec/lti/claim/")) {
			text, _ := json.MarshalIndent(claims[name], "", " ") // it was decoded from JSON
			row.Value = fmt.Sprintf("%.2000s", text)
		}
		rows = append(rows, row)
	}
	return rows
}

// TestCookie also arrives with the requests that an LMS starts.
func (c *Call) TestCookie(word string) *http.Cookie {
	cookie := c.ProofCookie("test", word)
	if cookie.Partitioned = false; cookie.Secure {
		cookie.SameSite = http.SameSiteNoneMode
	}
	return cookie
}

// PendingTest returns the secret of the link with which this browser has started a test, or "".
func (c *Call) PendingTest() string {
	cookie, err := c.Cookie(c.TestCookie("").Name)
	if err == nil {
		_, err = c.Store.SignIn.Ticket(c.Ctx(), signinstore.SignInTestTicket, cookie.Value)
	}
	if err != nil {
		return ""
	}
	return cookie.Value
}

// renderTestResult ends the test.
func (c *Call) renderTestResult(findings []finding, claims []claimRow) error {
	word := c.PendingTest()
	c.SetCookie(c.TestCookie(""))
	return c.RenderPage(http.StatusOK, "sign-in-test", "Test result", View{"Word": word, "Findings": findings, "Claims": claims})
}

func (c *Call) ExplainSignIn(result *sso.Result, _ string) error {
	if c.PendingTest() == "" {
		return workshop.Invalid("the test has expired. Open its link again")
	}
	who := result.Identity
	_, err := c.Store.SignIn.AccountOf(c.Ctx(), who)
	if workshop.IgnoreNone(err) != nil {
		return err
	}
	doubt := Unless(who.Doubt == "", capital(who.Doubt)+".")
	findings := []finding{
		{"Profile", cmp.Or(result.UserInfoProblem, Unless(result.UserInfo == nil, "From the ID token and UserInfo"),
			"From the ID token"), ""},
		{"Name", who.DisplayName(), Unless(who.Name != "", "Have the provider release the claim name, with the scope profile.")},
		{"Email address", cmp.Or(who.Email, "None that counts. Roster entries that have an address do not match."),
			Unless(who.Email != "", doubt)},
		{"Email domain", "Admitted where a workshop requires the domain of this address", ""},
		{"Staff", "Gets an account that can create workshops", ""},
	}
	if who.Doubt != "" {
		findings[3] = finding{"Email domain", "Refused where a workshop requires a domain", doubt}
	}
	if !c.SignIn.Policy().MayInstruct(who) {
		findings[4].Result = cmp.Or(Unless(err == nil, "Gets no staff account"), "Signs in to an existing staff account")
		findings[4].Change = cmp.Or(doubt, "To allow creating workshops, list the address in --oidc-instructor.")
	}
	return c.renderTestResult(findings, append(claimRows("ID token", result.Token), claimRows("UserInfo", result.UserInfo)...))
}

func (c *Call) ExplainLaunch(course *ltistore.Course, launch *lti.Launch, m workshop.CourseMember) error {
	entrance, err := m.Entrance(launch.CourseTitle(), launch.IsDeepLinking(), course.Connected())
	access := finding{Topic: "Access", Result: map[workshop.Entrance]string{
		workshop.AsLearner: "Enters as a learner" + Unless(!m.Test, ", marked as a test user, whose grades are not sent"),
		workshop.AsStaff: "Enters as staff, as the course's " + m.Role.String() +
			". If the roster does not confirm that role, it lasts for 24 hours after each launch",
		workshop.AsDesigner: "Can add activities, and sees no learners or grades",
	}[entrance]}
	if missing, ok := errors.AsType[workshop.RoleError](err); ok {
		access.Result, access.Change = "Refused: "+Sentence(err), "It needs the role "+missing.Needs+"."
	}
	const privacy = "In the tool's privacy settings, share names and email addresses."
	sections := Unless(m.Sections == nil, cmp.Or(strings.Join(m.Sections, ", "), "None"))
	return c.renderTestResult([]finding{
		access,
		{"Course", launch.CourseTitle() + Unless(course.Connected(), " (not connected to a workshop)"),
			Unless(!course.NeedsWorkshop(), "An instructor chooses its workshop by opening an activity.")},
		{"Name", m.DisplayName(), Unless(m.Name != "", privacy)},
		{"Email address", cmp.Or(m.Email, "Not sent"), Unless(m.Email != "" || m.Test, privacy)},
		{"Activity", cmp.Or(launch.Item(), Unless(!launch.IsDeepLinking(), "Choosing content"), "The learner's list"), ""},
		{"Roster", cmp.Or(Unless(launch.Roster.URL != "", "Not shared, so no one ever leaves"), "Shared"),
			Unless(launch.Roster.URL != "", "Turn on the tool's service for names and roles.")},
		{"Grades", cmp.Or(Unless(launch.AcceptsScores(), "Cannot be sent to this course"), "Can be sent to this course"),
			Unless(launch.AcceptsScores(), "Turn on the tool's service for assignments and grades.")},
		{"Sections", cmp.Or(sections, "Not sent"), Unless(m.Sections != nil, "Add the custom parameter "+
			lti.CanvasSectionsSetting+" in Canvas, or "+lti.MoodleSectionsSetting+" in Moodle.")},
	}, claimRows("ID token", launch.Claims))
}
