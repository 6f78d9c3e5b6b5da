package author

import (
	"context"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/internal/course/exercises"
	"quorumlab/lab/observe/damage"
	"quorumlab/lab/recording"
)

// maxTries bounds the machines on which one line tries its damage, because the solution may have taken some down.
const maxTries = 3

// Sabotage returns attempts that run the solution with damage, none of which may pass: each entry of the catalog at the
// end, and one entry after each action. Entries that `allow` excuses are left out.
func Sabotage(e *exercises.Exercise, seed uint64) (all []*ProbeAttempt) {
	e = e.ForSeed(seed)
	r := randomFor(e, seed)
	work, last := unitsOf(e.Solution), []unit(nil)
	if work == nil { // the input of an editor is no shell syntax
		work = []unit{{text: strings.TrimSpace(e.Solution)}}
	}
	if e.Kind == exercises.Incident { // it ends with `lab resolve`
		lines := strings.Split(strings.TrimSpace(e.Solution), "\n")
		work, last = []unit{{text: strings.Join(lines[:len(lines)-1], "\n")}}, []unit{{text: lines[len(lines)-1]}}
	}
	add := func(h harm, position int) {
		line := []unit{{text: h.do}}
		when := "after " + strconv.Quote(firstLine(work[position-1].text))
		if position == len(work) { // the pause lets the steps pass first, so that only the final check can notice
			line, when = slices.Insert(line, 0, unit{text: "sleep 20"}), "at the end"
		}
		all = append(all, &ProbeAttempt{
			Exercise: e, Seed: seed, Base: "solution", Changes: []string{h.name + " " + when}, Expect: Fails,
			units: slices.Concat(work[:position], line, work[position:], last), remains: h.remains,
		})
	}

	var harms []harm
	for _, h := range probeCatalog {
		machines := slices.DeleteFunc(candidates(&e.World, h.on), func(m recording.Computer) bool {
			return e.Spec.Allow.Unexcused([]damage.Finding{{Kind: h.kind, Machines: []string{m.Name}}}) == nil
		})
		if len(machines) == 0 {
			continue
		}
		r.Shuffle(len(machines), func(i, j int) { machines[i], machines[j] = machines[j], machines[i] })
		h.do, h.remains = h.commands(&e.World, machines[:min(len(machines), maxTries)])
		harms = append(harms, h)
		add(h, len(work))
	}
	for _, h := range []harm{{name: "data deleted", do: collateralDamage(e)}, {name: "the repair undone", do: undoRepair(e)}} {
		if h.do != "" && e.Kind != exercises.Incident {
			h.do, h.remains = h.do+" && "+done+"=yes", `[ "$`+done+`" ]`
			add(h, len(work))
		}
	}
	for i := 1; i < len(work) && len(harms) > 0; i++ {
		if work[i-1].kind != look && !opensSession.MatchString(e.Solution) {
			add(harms[r.IntN(len(harms))], i)
		}
	}
	return all
}

// opensSession matches a solution whose lines do not all go to one shell.
var opensSession = regexp.MustCompile(`(?m)^\s*((sudo +)?(vi|vim|nano) |kubectl .*\bedit |crontab -e|systemctl edit|ssh \S+$|sudo -i)`)

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

// damageRemains plays an attempt with damage again, and reports whether it passes while that damage is still there. The
// solution may repair it, or replace its machine. One run must show both, because a native player can elect another
// leader each time. An attempt has no output, so a line waits forever if the damage is gone.
func (p Prober) damageRemains(ctx context.Context, a *ProbeAttempt) (bool, error) {
	problem, err := p.problem(ctx, a, append(slices.Clone(a.units), unit{text: a.remains + " || read"}))
	return problem == passes, err
}

// collateralDamage returns a command that deletes initial data, or "" if the exercise allows that or has none.
func collateralDamage(e *exercises.Exercise) string {
	protected := func(name string) bool {
		return !slices.ContainsFunc(e.Spec.Allow.Delete, func(pattern string) bool {
			prefix, _, _ := strings.Cut(pattern, "*")
			return strings.HasPrefix(name, prefix)
		})
	}
	if e.World.HasComputers() && protected("configmaps/billing/rates") {
		return "kubectl -n billing delete configmap rates"
	}
	for _, u := range unitsOf(e.Spec.Start) {
		if c := u.call; c != nil && c.says("etcdctl", "put") && len(c.words) == 4 && protected(c.words[2]) {
			return `[ "$(etcdctl del ` + c.words[2] + `)" = 1 ]`
		}
	}
	return ""
}

// inverses map commands of a solution to commands that undo them.
var inverses = []struct {
	command *regexp.Regexp
	inverse string
}{
	{regexp.MustCompile(`^etcdctl put ([\w/.-]+) [\w/.-]+$`), `[ "$$(etcdctl del $1)" = 1 ]`},
	{regexp.MustCompile(`^lab start (m\d|all)\b.*$`), `lab stop $1`},
	{regexp.MustCompile(`^.*etcdctl .*snapshot save ([\w/.][\w/.-]*)$`), `rm $1`},
	{regexp.MustCompile(`^((?:ssh \S+ )?systemctl) enable (?:--now )?(\w+)$`), `$1 disable $2`},
	{regexp.MustCompile(`^((?:ssh \S+ )?systemctl) (?:re)?start (\w+)$`), `$1 stop $2`},
	{regexp.MustCompile(`^(kubectl .*scale .*--replicas[= ])[1-9]\d*$`), `${1}0`},
	{regexp.MustCompile(`^kubectl uncordon (\S+)$`), `kubectl cordon $1`},
	{regexp.MustCompile(`^kubectl (?:apply|create) -f ([\w/.][\w/.-]*)$`), `kubectl delete -f $1`},
	{regexp.MustCompile(`^(?:sed -i .*|vi) (/etc/kubernetes/manifests/[\w.-]+)$`), `mv $1 /tmp`},
}

// undoRepair returns the inverse of the solution's last command that has one. Earlier commands may describe
// intermediate states, which need not last.
func undoRepair(e *exercises.Exercise) string {
	for _, line := range slices.Backward(strings.Split(e.Solution, "\n")) {
		for _, one := range inverses {
			if one.command.MatchString(line) {
				return one.command.ReplaceAllString(line, one.inverse)
			}
		}
	}
	return ""
}
