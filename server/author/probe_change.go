package author

import (
	"encoding/base64"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
)

// ProbeExpect is what must come of an attempt.
type ProbeExpect string

// What is expected of an attempt.
const (
	Passes   ProbeExpect = "has to pass"
	Fails    ProbeExpect = "must not pass"
	Anything ProbeExpect = "may pass or not" // it is only looked at for nonsense
)

// change is one way to make another attempt of a script. It gives nil where it does
// not apply.
type change struct {
	name   string
	weight int // how often it is drawn
	// keeps: whoever passes by the script passes by the other one as well.
	keeps bool
	// adds: everything of the script is there, in its order, and something more that
	// could matter.
	adds bool
	make func(units []unit, r *rand.Rand) []unit
}

var changes = []change{
	{name: "an unrelated command inserted", weight: 4, keeps: true, make: insert(
		"date", "ls -l", "true", "echo hello", "lab status", "env | grep ETCD", "nosuchcommand", "cat /etc/hosts")},
	{name: "an invalid command inserted", weight: 4, keeps: true, make: insert(
		"etcdctl put", "etcdctl gte name", "lab kil leader", "etcdctl del", "lab start m99", "etcdutl snapshot status nosuch.db", "etcdctl txn --nosuch < /dev/null")},
	{name: "an equivalent request", weight: 8, keeps: true, make: reform},
	{name: "a read-only command repeated", weight: 3, keeps: true, make: repeat(look)},
	{name: "a wait at the end", weight: 1, keeps: true, make: atEnd("lab wait 20s")},
	{name: "a short wait inserted", weight: 1, adds: true, make: insert("lab wait 2s")},
	{name: "a long wait inserted", weight: 1, adds: true, make: insert("lab wait 45s")},
	{name: "an action repeated", weight: 1, adds: true, make: repeat(deed)},
	{name: "an action run early and then repeated", adds: true, weight: 2, make: tooEarly},
	{name: "another member", weight: 1, make: rename},
	{name: "an unrelated write inserted", weight: 1, adds: true, make: insert("etcdctl --command-timeout=1s put /notes/today x")},
	{name: "another election first", weight: 1, adds: true, make: first("lab partition leader", "lab wait 5s", "lab heal", "lab wait 5s")},
}

// drawChange picks one by its weight.
func drawChange(r *rand.Rand) *change {
	all := 0
	for i := range changes {
		all += changes[i].weight
	}
	at := r.IntN(all)
	for i := range changes {
		if at -= changes[i].weight; at < 0 {
			return &changes[i]
		}
	}
	return nil // not reached: at is below the sum
}

// places of units of a kind.
func places(units []unit, k kind) (at []int) {
	for i, u := range units {
		if u.kind == k {
			at = append(at, i)
		}
	}
	return at
}

func insert(lines ...string) func([]unit, *rand.Rand) []unit {
	return func(units []unit, r *rand.Rand) []unit {
		line := unit{text: lines[r.IntN(len(lines))]}
		return slices.Insert(slices.Clone(units), r.IntN(len(units)+1), line)
	}
}

func first(lines ...string) func([]unit, *rand.Rand) []unit {
	return func(units []unit, _ *rand.Rand) []unit {
		var before []unit
		for _, line := range lines {
			before = append(before, unit{text: line})
		}
		return append(before, units...)
	}
}

func atEnd(line string) func([]unit, *rand.Rand) []unit {
	return func(units []unit, _ *rand.Rand) []unit { return append(slices.Clone(units), unit{text: line}) }
}

func repeat(k kind) func([]unit, *rand.Rand) []unit {
	return func(units []unit, r *rand.Rand) []unit {
		at := places(units, k)
		if len(at) == 0 {
			return nil
		}
		i := at[r.IntN(len(at))]
		if probeWaits.MatchString(units[i].text) {
			return nil // time is another matter
		}
		return slices.Insert(slices.Clone(units), i, units[i])
	}
}

// tooEarly does first what is to be done later.
func tooEarly(units []unit, r *rand.Rand) []unit {
	at := slices.DeleteFunc(places(units, deed), func(i int) bool { return i == 0 })
	if len(at) == 0 {
		return nil
	}
	return append([]unit{units[at[r.IntN(len(at))]]}, units...)
}

var probeWaits = regexp.MustCompile(`\b(sleep|wait|until|timeout)\b`)

var aMember = regexp.MustCompile(`\bm[123]\b|10\.0\.0\.1[123]\b`)

// rename lets each of the first three members take the part of the next.
func rename(units []unit, _ *rand.Rand) []unit {
	changed := slices.Clone(units)
	found := false
	for i := range changed {
		text := aMember.ReplaceAllStringFunc(changed[i].text, func(name string) string {
			last := len(name) - 1
			return name[:last] + string('1'+(name[last]-'1'+1)%3)
		})
		found = found || text != changed[i].text
		changed[i] = newUnits(text, changed[i])
	}
	if !found {
		return nil
	}
	return changed
}

// newUnits is a unit with another text.
func newUnits(text string, was unit) unit {
	if units := unitsOf(text); len(units) == 1 {
		return units[0]
	}
	return unit{text: text, kind: was.kind}
}

// reform asks the same in other words.
func reform(units []unit, r *rand.Rand) []unit {
	type choice struct {
		at   int
		text string
	}
	var choices []choice
	for i, u := range units {
		if u.call == nil {
			continue
		}
		for _, text := range u.call.forms() {
			choices = append(choices, choice{i, text})
		}
	}
	if len(choices) == 0 {
		return nil
	}
	chosen := choices[r.IntN(len(choices))]
	changed := slices.Clone(units)
	changed[chosen.at] = newUnits(chosen.text, units[chosen.at])
	return changed
}

// plain is a key or a value that needs no quotes, in a shell or in a transaction.
var plain = regexp.MustCompile(`^[A-Za-z0-9/_.:-]+$`)

// forms are other ways to ask what a command asks.
func (c *call) forms() (all []string) {
	prefix := strings.Join(append(slices.Clone(c.assigns), ""), " ")
	switch {
	case c.says("sleep") && len(c.words) == 2 && !strings.ContainsAny(c.words[1], "smh."):
		return []string{"lab wait " + c.words[1] + "s"}
	case c.words[0] != "etcdctl":
		return nil
	}
	all = append(all, prefix+"etcdctl "+strings.Join(append(slices.Clone(c.words[1:]), "--dial-timeout=2s"), " "))
	if endpoints := c.endpoints(); endpoints != "" && len(c.assigns) == 1 {
		all = append(all, "etcdctl --endpoints="+endpoints+" "+strings.Join(c.words[1:], " "))
	}
	if c.says("etcdctl", "compaction") {
		all = append(all, prefix+strings.Replace(strings.Join(c.words, " "), "compaction", "compact", 1))
	}
	return append(all, c.requests(prefix)...)
}

func (c *call) endpoints() string {
	for _, a := range c.assigns {
		if urls, ok := strings.CutPrefix(a, "ETCDCTL_ENDPOINTS="); ok {
			return urls
		}
	}
	return ""
}

// requests are a put, a get or a deletion in a transaction, and through the gateway
// if it is known which member is asked.
func (c *call) requests(prefix string) (all []string) {
	args := c.words[2:]
	if slices.ContainsFunc(args, func(w string) bool { return !plain.MatchString(w) || strings.HasPrefix(w, "-") }) {
		return nil
	}
	method, body := "", ""
	switch {
	case c.words[1] == "put" && len(args) == 2:
		method, body = "put", fmt.Sprintf(`{"key":"%s","value":"%s"}`, base64Of(args[0]), base64Of(args[1]))
	case c.words[1] == "get" && len(args) == 1:
		method, body = "range", fmt.Sprintf(`{"key":"%s"}`, base64Of(args[0]))
	case c.words[1] == "del" && len(args) == 1:
		method, body = "deleterange", fmt.Sprintf(`{"key":"%s"}`, base64Of(args[0]))
	default:
		return nil
	}
	const txn = "timeout 5 etcdctl txn" // unlike the other commands, txn has no deadline of its own
	all = append(all, fmt.Sprintf(`printf '\n%s %s\n\n\n' | %s`, c.words[1], strings.Join(args, " "), prefix+txn))
	if url := c.endpoints(); strings.HasPrefix(url, "http://") && !strings.Contains(url, ",") {
		all = append(all, fmt.Sprintf(`curl -s -m 5 %s/v3/kv/%s -d '%s'`, url, method, body))
	}
	return all
}

func base64Of(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
