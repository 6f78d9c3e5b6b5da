package workshop

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
)

var termStart = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

func TestEntrances(t *testing.T) {
	const vocabulary = "http://purl.imsglobal.org/vocab/lis/v2/"
	for roles, want := range map[string]string{ // an activity, an activity of an unconnected course, Deep Linking
		"membership#Learner institution/person#Instructor":              "learner refused refused",
		"membership#Learner institution/person#Administrator":           "learner refused refused",
		"membership#Learner membership#Instructor":                      "staff staff staff",
		"membership#Learner membership#ContentDeveloper":                "learner refused designer",
		"membership#Instructor membership/Instructor#TeachingAssistant": "staff refused refused",
		"membership#ContentDeveloper":                                   "designer designer designer",
		"institution/person#Administrator":                              "designer designer designer",
		"membership#Mentor institution/person#Instructor":               "refused refused refused",
	} {
		r := ReadRoles(strings.Fields(vocabulary + strings.ReplaceAll(roles, " ", " "+vocabulary)))
		var got []string
		for _, launch := range [][2]bool{{false, true}, {false, false}, {true, true}} {
			entrance, err := r.Entrance("Course", launch[0], launch[1])
			got = append(got, []string{"refused", "learner", "staff", "designer"}[entrance])
			if missing, _ := errors.AsType[RoleError](err); entrance == 0 && (missing.Needs == "" || !IsInvalid(err)) {
				t.Errorf("%s: the refusal %v names no role", roles, err)
			}
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: %q, want %s", roles, got, want)
		}
	}
}

func memberAs(subject string, role CourseRole) CourseMember {
	return CourseMember{Identity: Identity{Subject: subject}, CourseRoles: CourseRoles{Role: role}}
}

// TestRolesOverTime has one step per word: a launch in capitals, a roster in lower case, and "+" for a day.
func TestRolesOverTime(t *testing.T) {
	roles := map[string]CourseRole{"l": CourseLearner, "a": CourseAssistant, "i": CourseInstructor}
	for steps, want := range map[string]string{
		"l I l":       "instructor, expiring", // a non-editing teacher
		"l I l + l":   "no role",
		"l I l + l L": "learner",
		"l I -":       "no role",
		"- I -":       "instructor, expiring", // a manager
		"- I - + -":   "no role",
		"- I i + i":   "instructor",
		"i I l":       "learner", // demoted
		"i I a":       "assistant",
		"i I -":       "no role",
		"I":           "instructor", // the LMS shares no roster
		"- L -":       "no role",
		"i L":         "learner, test",
		"i L i":       "instructor",
		"i L l":       "learner",
	} {
		var e Enrollment
		now, hasRoster := termStart, false
		for step := range strings.FieldsSeq(steps) {
			now = now.Add(time.Minute)
			switch m := memberAs("", roles[strings.ToLower(step)]); {
			case step == "+":
				now = now.Add(LaunchRoleLife)
			case step == strings.ToLower(step):
				e, hasRoster = e.afterRoster(m, now), true
			default:
				e = e.AfterLaunch(m, now, hasRoster)
			}
		}
		got := e.Role.String() + strings.Repeat(", expiring", Bit(!e.Until.IsZero())) + strings.Repeat(", test", Bit(e.Test))
		if got != want {
			t.Errorf("%s: %s, want %s", steps, got, want)
		}
	}
}

func TestStaffSeats(t *testing.T) {
	tomorrow := termStart.Add(time.Hour)
	invited, fromLMS := StaffSeat{Role: "assistant"}, StaffSeat{Role: "co-instructor", FromLMS: true}
	lasting, expiring := &Enrollment{Role: CourseInstructor}, &Enrollment{Role: CourseInstructor, Until: tomorrow}
	for name, test := range map[string]struct {
		before, want StaffSeat
		enrollments  []*Enrollment
	}{
		"gone":                {fromLMS, StaffSeat{}, nil},
		"a learner":           {fromLMS, StaffSeat{}, []*Enrollment{{Role: CourseLearner}}},
		"expired":             {fromLMS, StaffSeat{}, []*Enrollment{{Role: CourseInstructor, Until: termStart}}},
		"expiring":            {StaffSeat{}, StaffSeat{"co-instructor", true, tomorrow}, []*Enrollment{expiring}},
		"lasting in another":  {StaffSeat{}, fromLMS, []*Enrollment{expiring, lasting, expiring}},
		"invited":             {invited, invited, nil},
		"invited and raised":  {invited, fromLMS, []*Enrollment{lasting}},
		"invited, and a day":  {invited, invited, []*Enrollment{expiring}},
		"invited as the same": {invited, invited, []*Enrollment{{Role: CourseAssistant}}},
	} {
		if got := test.before.Follow(test.enrollments, termStart); got != test.want {
			t.Errorf("%s: %+v, want %+v", name, got, test.want)
		}
	}
}

func TestRosterPlans(t *testing.T) {
	now := termStart.Add(time.Hour)
	for name, test := range map[string]struct {
		enrolled, left, listed string // a letter is a learner, who has worked unless it is x or y; n joined recently
		over, pending          bool
		want                   string
	}{
		"unchanged":                 {enrolled: "ab", listed: "ab"},
		"the term ends":             {enrolled: "ab", over: true, want: "-a -b"},
		"a reset":                   {enrolled: "ab", listed: "c", over: true, want: "-a -b new term"},
		"a reset after the end":     {left: "ab", listed: "c", over: true, want: "new term"},
		"one of three repeats":      {left: "abc", listed: "ad", over: true, want: "+a new term"},
		"a late enrollment":         {enrolled: "ab", listed: "ac", over: true, want: "-b +c"},
		"the first week":            {enrolled: "ab", listed: "c", want: "-a -b +c"},
		"an earlier reset":          {enrolled: "n", left: "ab", listed: "nc", over: true, want: "+c"},
		"only the idle leave":       {enrolled: "axy", listed: "ac", over: true, want: "+c -x -y"},
		"staff have not chosen yet": {enrolled: "ab", listed: "abc", pending: true, want: "new term"},
	} {
		facts := CourseFacts{Workshop: &Workshop{}, People: map[string]*Learner{}, ExamTaken: test.over, NewTerm: test.pending}
		facts.Enrollments = []*Enrollment{{Subject: "teacher", Role: CourseInstructor, Listed: CourseInstructor}}
		for subject := range strings.SplitSeq(test.enrolled+test.left, "") {
			l := &Learner{}
			if facts.People[subject] = l; subject < "x" {
				l.Seen = termStart
			}
			if subject == "n" {
				l.Joined = termStart.Add(time.Minute)
			}
			if strings.Contains(test.left, subject) {
				l.Left = termStart
			} else {
				enrolled := &Enrollment{Subject: subject, Role: CourseLearner, Listed: CourseLearner}
				facts.Enrollments = append(facts.Enrollments, enrolled)
			}
		}
		roster := []CourseMember{memberAs("teacher", CourseInstructor)}
		for subject := range strings.SplitSeq(test.listed, "") {
			roster = append(roster, memberAs(subject, CourseLearner))
		}
		plan, err := facts.Plan(roster, now, now)
		var got []string
		for _, c := range plan.Changes {
			got = append(got, []string{"-", "+"}[c.After.Role]+c.After.Subject)
		}
		if plan.NewTerm {
			got = append(got, "new term")
		}
		if err != nil || strings.Join(got, " ") != test.want {
			t.Errorf("%s: %q, %v, want %q", name, got, err, test.want)
		}
	}
	if _, err := (CourseFacts{}).Plan([]CourseMember{memberAs("observer", NoCourseRole)}, now, now); err != ErrEmptyRoster {
		t.Errorf("a roster without roles: %v", err)
	}
}

func TestDepartures(t *testing.T) {
	for i, test := range []struct {
		person Learner
		facts  DepartureFacts
		want   Departure
	}{
		{Learner{}, DepartureFacts{}, Leaves},
		{Learner{}, DepartureFacts{InAnother: true}, Stays},
		{Learner{}, DepartureFacts{Role: CourseInstructor}, Hides},
		{Learner{}, DepartureFacts{Role: CourseInstructor, Graded: true}, Leaves},
		{Learner{Seen: termStart}, DepartureFacts{Role: CourseAssistant}, Leaves},
		{Learner{Deleted: termStart}, DepartureFacts{Role: CourseAssistant}, Leaves}, // a return must not restore them
	} {
		if got := test.person.Departure(test.facts); got != test.want {
			t.Errorf("row %d: %d, want %d", i, got, test.want)
		}
	}
}

func TestGroupsFromSections(t *testing.T) {
	for _, test := range []struct{ group, before, after, want string }{
		{"", "", "Lab B", "Lab B"},
		{"", "", "LAB A", "Lab A"},
		{"", "", "Lecture\nlab a", "Lab A"},
		{"Lab A", "lab a", "Lab B", "Lab B"},
		{"Lab A", "Lab A", "Lab B\nLab A", "Lab A"},
		{"Lab A", "Lab A", "", ""},
		{"Extra time", "Lab A", "Lab B", "Extra time"},
	} {
		l := &Learner{Group: test.group}
		if got := l.GroupFor(test.before, test.after, []string{"Extra time", "Lab A"}); got != test.want {
			t.Errorf("%+v: %q", test, got)
		}
	}
}

func TestLikelyDuplicates(t *testing.T) {
	member := &Learner{ID: "member", Name: "Zoë van Dijk", Email: "z@example.edu", Key: "s1", NotSameAs: "known"}
	for want, others := range map[string][]Learner{
		"a similar name":         {{Name: "van Dijk, Zoe"}, {Name: "zoë"}, {Name: "Zoë Maria van Dijk"}},
		"the same email address": {{Name: "Z", Email: "Z@example.edu"}},
		"the same ID":            {{Name: "Z", Key: "s1"}},
		"":                       {{Name: "Zoë Smit"}, {Name: "Zoë", ID: "known"}},
	} {
		for _, other := range others {
			other.ID, other.Seen = cmp.Or(other.ID, "other"), termStart
			if got := append(FindDuplicates([]*Learner{member}, []*Learner{&other}), Duplicate{})[0].Reason; got != want {
				t.Errorf("%s: %q, want %q", other.Name, got, want)
			}
		}
	}
}

func TestWhichAddressesCount(t *testing.T) {
	const email = "A@Example.edu"
	entra, trusting, google := SignInPolicy{}, SignInPolicy{TrustEmail: true}, SignInPolicy{Issuer: googleIssuer}
	for name, test := range map[string]struct {
		policy          SignInPolicy
		token, userInfo Claims
		want, names     string // what the address counts for, and a claim that the doubt names
	}{
		"verified":          {entra, Claims{"email": email, "email_verified": "true"}, nil, "domain", ""},
		"xms_edov":          {entra, Claims{"email": email, "xms_edov": true}, nil, "domain", ""},
		"neither":           {entra, Claims{"email": email}, Claims{"email": email}, "nothing", "xms_edov"},
		"unverified":        {entra, Claims{"email": email, "email_verified": false}, nil, "nothing", "--oidc-trust-email"},
		"no address":        {trusting, Claims{"preferred_username": email}, nil, "nothing", "email is missing"},
		"trusted":           {trusting, Claims{"email": email, "email_verified": false}, nil, "domain", ""},
		"trusted but false": {trusting, Claims{"email": email, "xms_edov": false}, Claims{"email": email}, "nothing", "xms_edov"},
		"at UserInfo":       {entra, Claims{}, Claims{"email": email, "email_verified": true}, "domain", ""},
		"mixed":             {entra, Claims{"email_verified": true}, Claims{"email": email}, "nothing", "email_verified"},
		"Workspace":         {google, Claims{"email": email, "email_verified": true, "hd": "example.edu"}, nil, "domain", ""},
		"personal":          {google, Claims{"email": email, "email_verified": true}, nil, "address", "hd"},
		"another Workspace": {google, Claims{"email": email, "email_verified": true, "hd": "ample.edu"}, nil, "address", "hd"},
	} {
		who, got := test.policy.Identify(test.token, test.userInfo), "nothing"
		byAddress, byDomain := SignInPolicy{Instructors: []string{email}}, SignInPolicy{Instructors: []string{"@Example.edu"}}
		if byAddress.MayInstruct(who) {
			got = "address"
		}
		if byDomain.MayInstruct(who) {
			got = "domain"
		}
		admitted := Rules{EmailDomain: "example.edu"}.CheckDomain(who) == nil
		if got != test.want || admitted != (got == "domain") || !strings.Contains(who.Doubt, test.names) {
			t.Errorf("%s: it counts for %s (admitted: %v), want %s; doubt: %q", name, got, admitted, test.want, who.Doubt)
		}
	}
}

func TestAdmissionOfASignIn(t *testing.T) {
	w := &Workshop{Rules: Rules{RosterOnly: true, EmailDomain: "example.edu"}}
	listed, inside, outside := &Learner{Key: "s1"}, Identity{Email: "a@example.edu"}, Identity{Email: "a@example.org"}
	for want, test := range map[string]struct {
		who   Identity
		facts SignInFacts
	}{
		"<nil>":              {inside, SignInFacts{IsNew: true, Person: listed}},
		"nil":                {outside, SignInFacts{Person: listed, FromLMS: true}},
		"only addresses at":  {outside, SignInFacts{Person: listed}},
		"is not on it":       {inside, SignInFacts{IsNew: true}},
		"only the members":   {inside, SignInFacts{IsNew: true, FollowsCourse: true}},
		"with your address":  {inside, SignInFacts{IsNew: true, Person: listed, AddressInLMS: true}},
		"no longer enrolled": {inside, SignInFacts{Person: &Learner{Left: termStart}}},
		"have removed you":   {inside, SignInFacts{IsNew: true, Person: &Learner{Key: "s1", Deleted: termStart}}},
	} {
		if got := fmt.Sprint(w.AdmitSignedIn(test.who, test.facts, termStart)); !strings.Contains(got, want) {
			t.Errorf("%+v: %s, want %s", test.facts, got, want)
		}
	}
}

func TestShorteningKeepsPeopleApartAndGroupsTogether(t *testing.T) {
	long := strings.Repeat("é", MaxEmail)
	entry := func(end string) *Learner { return Identity{Issuer: LMSIssuerPrefix, Subject: long + end}.NewEntry("w") }
	if entry("a").Key == entry("b").Key {
		t.Error("two people have the same key")
	}
	stored, now := strings.Repeat("é", MaxName), Enrollment{}.withSections(CourseMember{Sections: []string{long}}).Sections
	for l, before := range map[*Learner]string{{Group: stored}: stored, {}: ""} {
		if got := l.GroupFor(before, now, []string{stored}); got != stored {
			t.Errorf("a group from an earlier release has become %q", got)
		}
	}
}
