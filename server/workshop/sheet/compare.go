package sheet

import (
	"slices"
	"strings"

	"quorumlab/server/workshop/personname"
)

// Person is somebody in a workshop.
type Person struct {
	ID, Name string
	Key      string // of the Entry by which they were taken in, nobody else's; "" for others
	Email    string
}

// Plan is what an import would change. Everybody of the workshop is in one of its lists,
// and nobody leaves by an import.
type Plan struct {
	New       []Entry
	Renamed   []Change // the same key, another name
	Matched   []Change // the same name, and a key for somebody who had none
	Unchanged []Change
	Questions []Question
	Absent    []Person // they are not on the list, and stay
}

// Change is somebody of a workshop who is on the list.
type Change struct {
	Before, After Person
	Entry         Entry
}

// Question is an entry that could be one of several people, or somebody else.
type Question struct {
	Entry  Entry
	People []Person
}

// Compare tells what an import would change. With all of its changes made, the same list
// changes nothing.
func Compare(have []Person, roster *Roster) Plan {
	var plan Plan
	index := map[string][]int{} // by key, by name, by e-mail address, by both
	for i, p := range have {
		for _, key := range []string{"key " + nameKey(p.Key), both(p.Name, p.Email), both(p.Name, p.Key)} {
			index[key] = append(index[key], i)
		}
		for _, key := range NameKeys(p.Name) {
			index["name "+key] = append(index["name "+key], i)
		}
		address := "address " + strings.ToLower(p.Email)
		index[address] = append(index[address], i)
	}
	found := make([]bool, len(have))
	free := func(key string) []int {
		return slices.DeleteFunc(slices.Clone(index[key]), func(i int) bool { return found[i] })
	}

	// The surest signs come first, so that nobody is taken for somebody who follows.
	unknown := roster.Entries
	for _, keys := range []func(*Entry) []string{
		func(e *Entry) []string { return []string{"key " + e.Key} },
		func(e *Entry) []string {
			if e.Email == "" {
				return nil
			}
			if e.Unnamed() {
				return []string{both(e.Email, e.Email), "address " + strings.ToLower(e.Email)}
			}
			return []string{both(e.Name, e.Email), both(e.Email, e.Email)} // the second came from a list of addresses
		},
		func(e *Entry) (keys []string) {
			for _, id := range e.identifiers() { // an earlier list can have had fewer columns
				if id != strings.ToLower(e.Email) { // families share one
					keys = append(keys, "key "+id)
				}
			}
			return keys
		},
	} {
		var left []Entry
		for _, e := range unknown {
			all := keys(&e)
			at := slices.IndexFunc(all, func(key string) bool { return len(free(key)) > 0 })
			if at < 0 {
				left = append(left, e)
				continue
			}
			i := free(all[at])[0]
			found[i] = true
			plan.add(have[i], e)
		}
		unknown = left
	}

	namesakes := map[string]int{}
	for _, e := range unknown {
		namesakes[words(e.Name)]++
	}
	asked := make([]bool, len(have))
	for _, e := range unknown {
		same := free("name " + words(e.Name))
		switch {
		case len(same) == 0:
			plan.New = append(plan.New, e)
		case len(same) == 1 && namesakes[words(e.Name)] == 1 && (!strong(have[same[0]]) || len(e.identifiers()) == 0):
			found[same[0]] = true
			plan.add(have[same[0]], e)
		default:
			q := Question{Entry: e}
			for _, i := range same {
				asked[i] = true
				q.People = append(q.People, have[i])
			}
			plan.Questions = append(plan.Questions, q)
		}
	}
	for i, p := range have {
		if !found[i] && !asked[i] {
			plan.Absent = append(plan.Absent, p)
		}
	}
	return plan
}

func (plan *Plan) add(p Person, e Entry) {
	c := Change{Before: p, After: p, Entry: e}
	// A list of bare names does not respell somebody who was imported with an ID.
	respelled := personname.FirstLast(e.Name) != p.Name && (!strong(p) || len(e.identifiers()) > 0)
	// An address never replaces a name, which the person may have chosen when they joined.
	if respelled && (!e.Unnamed() || p.Name == p.Email) {
		c.After.Name = e.Name
	}
	if p.Key == "" || len(e.identifiers()) > 0 && !(strong(p) && strong(c.After)) {
		c.After.Key = e.Key
	}
	if e.Email != "" {
		c.After.Email = e.Email
	}
	identified := c.After.Key != p.Key
	if !identified && !strong(p) && c.After.Name != p.Name { // the old name would otherwise count as an ID
		c.After.Key = e.Key
	}
	switch {
	case identified && words(e.Name) == words(p.Name):
		plan.Matched = append(plan.Matched, c)
	case c.After.Name != p.Name:
		plan.Renamed = append(plan.Renamed, c)
	default:
		plan.Unchanged = append(plan.Unchanged, c)
	}
}

func both(name, address string) string { return "both " + words(name) + " " + strings.ToLower(address) }

// strong tells whether somebody has a key that is more than a name.
func strong(p Person) bool {
	login := strings.ContainsAny(p.Key, ".-") && !strings.Contains(p.Key, " ") && !strings.EqualFold(p.Key, p.Name)
	return login || p.Key != "" && words(p.Key) != words(p.Name)
}

func words(name string) string { return personname.Key(Clean(name)) }
