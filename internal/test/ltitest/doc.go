// Package ltitest is a fake LTI 1.3 platform for tests. It shares no code with the tool that it tests, and it is as
// strict as Moodle or Canvas, depending on its [Mode]. Comments name the source that a behavior follows; neither
// system was run. A refusal gives the reason in its body. It has no sign-in and no cookies, so serve it on loopback only.
//
// # Without a browser
//
//	p := ltitest.New(ltitest.Moodle)
//	server := httptest.NewTLSServer(p)
//	p.Set(func(o *ltitest.Options) { o.URL, o.Client = server.URL, toolServer.Client() })
//
//	tool := p.Register(ltitest.Tool{…})  // or open p.RegistrationURL(link), and then read p.Tools()
//	course := p.AddCourse("Course One")
//	p.SetMember(course, ltitest.Member{ID: "learner-1", Name: "Learner One", Role: ltitest.Learner})
//	link := p.AddLink(course, ltitest.Link{ClientID: tool.ClientID, URL: …, Maximum: 100})
//
//	login := p.LaunchForm("learner-1", course, link.ID) // post it to the tool, which redirects
//	launch, err := p.Authorize(location)                // post this to the tool as well
//
// Deep Linking starts with [Platform.DeepLinkForm] instead. Post the tool's response form to the platform, and read
// [Platform.Links]. [Platform.Scores] and [Platform.Gradebook] show what the tool has sent. [Options] holds the
// faults. Methods panic when they are given an unknown ID.
//
// # In a browser
//
// The command in cmd/fakelms serves a platform with one course. The pages use the tool that was registered last.
//
//	GET /admin                       field "Registration URL" and button "Register". The status becomes
//	                                 "Registration closed" when the tool sends org.imsglobal.lti.close.
//	GET /courses/{course}?user={id}  links "Add activity", "TITLE" and "TITLE in a new window", and a frame named tool
//
//	GET    /control/courses/{course}/gradebook       a JSON array of [Grade]
//	GET    /control/scores                           a JSON array of [Score]
//	PUT    /control/courses/{course}/members/{user}  a [Member] as JSON: adds or replaces it
//	DELETE /control/courses/{course}/members/{user}
//	POST   /control/courses/{course}/copy            responds with the ID of a copy that has no members
//	PUT    /control/outage                           true or false
//
// # Modes
//
//	                       Moodle                             Canvas
//	Issuer                 the base URL                       on [CanvasHost], like the configuration
//	Discovery              open                               needs the registration token
//	Registration response  application_type is an array       no deployment_id
//	Names and addresses    sent                               sent only as privacy_level allows
//	Platform storage       none                               lti_storage_target=_parent
//	Service URLs           need ?type_id=                     need a User-Agent
//	Next page              rel=next                           rel="next"
//	Roles in a roster      short names                        URIs
//	Assistant              Instructor, but listed as Learner  Instructor and TeachingAssistant
//	Manager                Instructor, and not listed         the institution's Administrator, and not listed
//	Sections               IDs, in a launch                   names, in a launch and in a roster with rlid
//	Stale score            409 unless newer in whole seconds  400 if older
//	Not FullyGraded        blanks the grade                   the same, unless PendingManual
//	Each score             replaces the grade                 uses an attempt, unless new_submission is false
//	Not a student          400                                422, as for an unpublished item
package ltitest
