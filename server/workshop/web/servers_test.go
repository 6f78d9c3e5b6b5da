package web_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/store/sqldb"
	"quorumlab/server/workshop/web/handler"
)

func TestLiveTeachingAcrossServers(t *testing.T) {
	one, two := TwoServers(t)
	follower, u := one.NewClient().Join("Learner").On(two), firstUpdate()
	staff, own := one.Present()
	u.Inputs = []recording.Input{{Tick: 50, Data: []byte(`{"type":"line","text":"typed live"}`)}}
	one.Instructor.Do(200, "POST "+staff+"/update.json", JSONText(u))
	ExpectText(t, follower.Do(200, "GET "+own+"/stream.json", ""), "typed live", "Is there a quorum?")
	follower.Do(200, "POST "+own+"/answer.json", pollAnswer("Yes"))
	ExpectText(t, one.Instructor.Do(200, "GET "+staff+"/stream.json?presenter", ""), `"answer":"Yes","count":1`)
	WaitFor(t, "the presenter's server counts the follower", func() bool {
		follower.Do(200, "GET "+own+"/stream.json", "")
		return strings.Contains(one.Instructor.Do(200, "GET "+staff+"/stream.json?presenter", ""), `"followers":1`)
	})
	// These updates are not stored, so only a notification can deliver them.
	u = &workshop.PresenterUpdate{Tab: someID, Run: someID, From: 1}
	for _, u.Tick = range []int{150, 250} {
		WaitFor(t, "the follower has the presenter's tick", func() bool {
			u.Sequence++
			one.Instructor.Do(200, "POST "+staff+"/update.json", JSONText(u))
			return strings.Contains(follower.Do(200, "GET "+own+"/stream.json", ""), `"tick":`+JSONText(u.Tick))
		})
		NoError(t, PostgresServer.Exec("postgres",
			"SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE query LIKE 'LISTEN%'"))
	}
}

func TestFailedAttemptsAddUpAcrossServers(t *testing.T) {
	one, two := TwoServers(t)
	for range handler.MaxFailedGuesses / 2 {
		ExpectText(t, one.NewClient().Do(422, "POST /join", "code=wrong"), "No workshop has")
		ExpectText(t, two.NewClient().Do(422, "POST /join", "code=wrong"), "No workshop has")
	}
	ExpectText(t, two.NewClient().Do(422, "POST /join", "name=Ana&code="+one.Code), "Too many failed attempts")
	one.Wait(sqldb.FailureWindow)
	two.NewClient().Join("Ana")
}

func TestTheLatestOverrideWinsAfterAClockChange(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	form := "learner=" + c.NewClient().Join("Ana").Learner + "&exercise=" + ExerciseA + "&reason=so&points="
	c.Staff("/mark", form+"1")
	c.Wait(-time.Hour)
	c.Staff("/mark", form+"2")
	c.ExpectTotal(2)
}

// PostgreSQL rejects NUL and invalid UTF-8 in any parameter. Each value of each route gets them in turn.
func TestUnstorableTextIsNoServerError(t *testing.T) {
	PostgresOnly(t)
	c := newTown(t)
	app := c.app
	ask := func(route, body string) {
		w := c.ask(app, whose(route), route, body, c.adas)
		if w.Code >= 500 {
			t.Errorf("%s %q: %d %s", route, body, w.Code, w.Body)
		}
		if w.Code < 400 && strings.HasPrefix(route, "POST") {
			c.reset()
		}
	}
	insert := func(text, after, bad string, do func(string)) {
		for _, at := range regexp.MustCompile(after).FindAllStringIndex(text, -1) {
			do(text[:at[1]] + bad + text[at[1]:])
		}
	}
	for _, row := range access {
		body := row.body
		for name, value := range c.adas {
			body = strings.ReplaceAll(body, name, value)
		}
		insert(row.route, `[a-z}]/|=`, "%00%ff", func(route string) { ask(route, body) })
		if strings.HasPrefix(body, "{") {
			insert(body, `:"`, `\u0000`+"\xff", func(body string) { ask(row.route, body) })
		} else {
			insert(body, `=`, "%00%ff", func(body string) { ask(row.route, body) })
		}
	}
}
