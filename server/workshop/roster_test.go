package workshop

import (
	"testing"
	"time"

	"quorumlab/server/workshop/sheet"
)

func TestAnImportSkipsDeletedPeopleWithMisreadNames(t *testing.T) {
	people := []*Learner{
		{ID: "a", RosterEntry: "a", Name: "1. Ada Example", Key: "1. ada example", Deleted: time.Now()},
		{ID: "m", RosterEntry: "m", Name: "Jr. Martin King", Key: "jr. martin king", Deleted: time.Now()},
	}
	roster := &sheet.Roster{Entries: []sheet.Entry{
		{Name: "Ada Example", Key: "ada example"}, {Name: "Martin King, Jr.", Key: "martin king, jr."},
	}}
	if plan, skipped := CompareRoster(people, roster); len(plan.New) > 0 || len(skipped) != 2 {
		t.Errorf("added %v, and skipped %v", plan.New, skipped)
	}
}
