package lms_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"quorumlab/internal/test/ltitest"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/server/workshop"
)

func TestStaffLearnOfTheLimitsThatACourseReaches_slow(t *testing.T) {
	c := newCampus(t, ltitest.Canvas).connect(ExerciseA)
	if page := c.page("/lms").Submit("/groups", "on=1").Body; strings.Contains(page, "the limit") ||
		strings.Contains(page, "shortened") {
		t.Errorf("a small course has a notice: %s", page)
	}
	long := strings.Repeat("x", workshop.MaxEmail)
	for _, user := range []string{"one", "two"} {
		m := ltitest.Member{ID: user, Name: long + user, Role: ltitest.Learner}
		for i := range 21 {
			m.Sections = append(m.Sections, fmt.Sprint(long, user, i))
		}
		c.SetMember(c.course, m)
	}
	Execute(t, c.store, `WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 899)
		INSERT INTO lti_columns (id, course, item, link, url, gone) SELECT 'c' || n, id, 'i' || n, '', 'u' || n, 1
		FROM numbers, lti_courses`)
	c.settle(time.Hour)
	c.earn("one", ExerciseA, 1)
	people, err := c.store.Records.Learners(t.Context(), c.workshop().ID)
	NoError(t, err)
	if a, b := people[0], people[1]; a.Name == b.Name || a.Group == b.Group || !strings.Contains(a.Name, "x…") {
		t.Errorf("the people are %q in %q, and %q in %q", a.Name, a.Group, b.Name, b.Group)
	}
	c.page("/lms").Expect(200, "were shortened", "limit of 20 sections", "limit of 900 grade columns")
}
