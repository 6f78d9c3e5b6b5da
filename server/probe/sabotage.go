package probe

import (
	"regexp"
	"slices"
	"strings"

	"quorumlab/exercises"
	"quorumlab/grader"
)

// orWait follows a command that may have no effect. The attempt then never finishes, so it is not reported.
const orWait = " || read"

// sabotage returns attempts that run the solution and then spoil it. None of them may pass. Version 1 exercises get
// none, because their result is final as soon as the last step passes.
func sabotage(e *exercises.Exercise, seed uint64) (all []*Attempt) {
	if e.Spec.Version < grader.OutcomeVersion {
		return nil
	}
	add := func(name, line string) {
		if line != "" {
			// The pause lets the steps pass first, so that only the final check can notice.
			units := []unit{{text: strings.TrimSpace(e.Solution)}, {text: "sleep 20"}, {text: line + orWait}}
			all = append(all, &Attempt{
				Exercise: e, Seed: seed, Base: "solution", Changes: []string{name}, Expect: Fails, units: units,
			})
		}
	}
	add("collateral damage", collateralDamage(e))
	add("the repair undone", undoRepair(e))
	return all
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
