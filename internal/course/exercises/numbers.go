package exercises

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"quorumlab/grader"
)

// MaxIncident is the highest incident number of the first series.
const MaxIncident = 999_999_999

// A number with ten digits belongs to the series that its first digit names.
const seriesSize, newestSeries = MaxIncident + 1, 2

// addedInSeries has the keys that the first series lacks. A new key would win some of the released numbers, so it is
// only eligible for numbers that no release has accepted. static/src/page/oncall/numbers.ts has the same table.
var addedInSeries = map[string]uint64{"members-restored-separately": 2}

// ParseIncident returns the incident number in a text such as "42" or "#42".
func ParseIncident(text string) (uint64, error) {
	const second, last = 2 * seriesSize, newestSeries*seriesSize + MaxIncident
	number, err := strconv.ParseUint(strings.TrimPrefix(strings.TrimSpace(text), "#"), 10, 64)
	if err != nil || number < 1 || number > MaxIncident && number < second || number > last {
		return 0, fmt.Errorf("expected a number from 1 to %d, or from %d to %d, not %q",
			MaxIncident, uint64(second), uint64(last), text)
	}
	return number, nil
}

// seriesRange returns the earliest series that has any of the keys, and the earliest that has all of them.
func seriesRange(keys []string) (some, all uint64) {
	some = newestSeries
	for _, key := range keys {
		some, all = min(some, addedInSeries[key]), max(all, addedInSeries[key])
	}
	return some, all
}

// IncidentLevel returns the ID of the exercise that an incident number belongs to.
func IncidentLevel(number uint64) string { return levelID(int((number - 1) % uint64(len(levels)))) }

func levelID(level int) string { return "on-call-" + levels[level].name }

// IncidentKey identifies the cause, or the pair of causes, of an incident.
func IncidentKey(spec *grader.Spec) string { return strings.Join(spec.Incident.CauseIDs(), "+") }

// PickIncident returns the variant of a level that a number stands for, given each variant's [IncidentKey]. It uses
// rendezvous hashing, so every cause of the number's series is equally likely, and a custom cause changes only the
// numbers that it wins.
func PickIncident(keys []string, number uint64) int {
	var best, sum [sha256.Size]byte
	var candidates []int
	earliest, _ := seriesRange(keys) // the task of a sealed exam can consist of one cause
	for i, key := range keys {
		if addedInSeries[key] > max(number/seriesSize, earliest) {
			continue
		}
		if i == 0 || key != keys[i-1] {
			sum = sha256.Sum256(fmt.Appendf(nil, "%d\n%s", number, key))
		}
		if order := bytes.Compare(sum[:], best[:]); order > 0 {
			best, candidates = sum, []int{i}
		} else if order == 0 {
			candidates = append(candidates, i)
		}
	}
	return candidates[binary.BigEndian.Uint32(best[sha256.Size-4:])%uint32(len(candidates))]
}

// ForIncident returns the variant of a level that an incident number stands for. The number is also its seed.
func (e *Exercise) ForIncident(number uint64) *Exercise {
	var keys []string
	for _, variant := range e.Variants {
		keys = append(keys, IncidentKey(&variant.Spec))
	}
	return e.Variants[PickIncident(keys, number)]
}

// DealIncident returns an incident number of a level for one seat in a group. Consecutive seats get different causes
// until each has been dealt, and then other topologies and machines. Workshops rely on the result never changing.
func DealIncident(level string, keys []string, group string, seat int) uint64 {
	hash := func(text string) int {
		sum := sha256.Sum256([]byte(group + "\n" + text))
		return int(binary.BigEndian.Uint32(sum[:]) >> 2)
	}
	causes := slices.Compact(slices.Clone(keys))
	slices.SortStableFunc(causes, func(a, b string) int { return hash(a) - hash(b) })
	cause := causes[seat%len(causes)]
	var variants []int
	for i, key := range keys {
		if key == cause {
			variants = append(variants, i)
		}
	}
	want := variants[(hash(cause)+seat/len(causes))%len(variants)]
	_, series := seriesRange(keys)
	number := series*seriesSize + uint64(1+hash(fmt.Sprint(seat))%(MaxIncident/2))
	for i := 0; i < len(levels) && IncidentLevel(number) != level; i++ {
		number++
	}
	for PickIncident(keys, number) != want {
		number += uint64(len(levels))
	}
	return number
}
