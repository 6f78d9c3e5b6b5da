package settingsweb

import (
	"strings"
	"testing"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/exercises"
)

func TestPlansFitTheCourseAndTheirTime(t *testing.T) {
	minutes := map[string]int{}
	lessons, err := content.Course(content.Folder{FS: content.Embedded(), Name: "content"})
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range lessons {
		minutes["lesson:"+l.ID] = l.Minutes
	}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range all {
		minutes[e.ID] = e.Minutes
	}
	for _, plan := range allPlans {
		t.Run(plan.ID, func(t *testing.T) {
			notes, err := plan.Notes()
			if err != nil {
				t.Fatal(err)
			}
			total := 0
			for _, s := range plan.Sections {
				if !strings.Contains(string(notes), "<td>"+s.Title+"</td>") {
					t.Errorf("the schedule lacks %q", s.Title)
				}
				for _, item := range s.Items {
					if total += minutes[item]; minutes[item] == 0 {
						t.Errorf("%s is not in the course", item)
					}
				}
			}
			if total > plan.Minutes*3/4 {
				t.Errorf("%d minutes of work leave too little of %d for discussion", total, plan.Minutes)
			}
		})
	}
}
