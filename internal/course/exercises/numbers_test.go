package exercises

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"testing"
)

func incidentKeys(t *testing.T) (levels map[string]*Exercise, keys map[string][]string) {
	byLevel, _, err := OnCall(nil)
	if err != nil {
		t.Fatal(err)
	}
	levels, keys = map[string]*Exercise{}, map[string][]string{}
	for _, level := range byLevel {
		levels[level.ID] = level
		for _, variant := range level.Variants {
			keys[level.ID] = append(keys[level.ID], IncidentKey(&variant.Spec))
		}
	}
	return levels, keys
}

// When a release has a new series, add the hash of that series.
func TestReleasedNumbersKeepTheirIncidents(t *testing.T) {
	levels, keys := incidentKeys(t)
	hash := sha256.New()
	for number := uint64(1); number <= MaxIncident; number += 1_000_003 {
		level := IncidentLevel(number)
		i := PickIncident(keys[level], number)
		fmt.Fprintln(hash, number, keys[level][i], levels[level].Variants[i].Fill("{{host}}"))
	}
	if got := fmt.Sprintf("%.8x", hash.Sum(nil)); got != "8548d960289b66f3" {
		t.Errorf("released numbers select other incidents (hash %s); enter a new cause in addedInSeries", got)
	}
}

func TestEveryCauseIsDealtWithAValidNumber(t *testing.T) {
	_, keys := incidentKeys(t)
	for level, keys := range keys {
		left := slices.Compact(slices.Clone(keys))
		for seat := range len(left) {
			number, err := ParseIncident(fmt.Sprint(DealIncident(level, keys, "group", seat)))
			if err != nil || IncidentLevel(number) != level {
				t.Fatalf("%s, seat %d: got %d, %v", level, seat, number, err)
			}
			left = slices.DeleteFunc(left, func(key string) bool { return key == keys[PickIncident(keys, number)] })
		}
		if len(left) > 0 {
			t.Errorf("%s: no seat has %v", level, left)
		}
	}
}

func TestEarlyNumberPicksALaterCauseIfThereIsNoOther(t *testing.T) {
	for key := range addedInSeries {
		if got := PickIncident([]string{key}, 1); got != 0 {
			t.Errorf("%s: got variant %d", key, got)
		}
	}
}
