package author

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/server/engine"
)

// objectKind is a kind of Kubernetes object that goals can be about.
type objectKind struct {
	name, directory string // in the registry
	content, filter string // what a repair must restore, in words and for jq; empty if only existence counts
	workload        bool   // a goal for its Pods already requires that it exists
}

var objectKinds = []objectKind{
	{"namespace", "namespaces/", "", "", false},
	{"PersistentVolumeClaim", "persistentvolumeclaims/", "", "", false},
	{"ConfigMap", "configmaps/", "data", ".data", false},
	{"Secret", "secrets/", "data", ".data", false},
	{"Service", "services/specs/", "type, selector and ports",
		".spec | [.type, .selector, (.ports[]? | {port, targetPort})]", false},
	{"Deployment", "deployments/", "Pod spec", ".spec.template.spec", true},
	{"StatefulSet", "statefulsets/", "Pod spec", ".spec.template.spec", true},
	{"DaemonSet", "daemonsets/", "Pod spec", ".spec.template.spec", true},
}

// objectAt returns the kind and name of the object under a key. The name is empty unless people manage the object.
func objectAt(key string) (objectKind, string) {
	for _, kind := range objectKinds {
		name, ok := strings.CutPrefix(key, registry+kind.directory)
		if ok && !strings.HasSuffix(name, "/kube-root-ca.crt") {
			return kind, name
		}
	}
	return objectKind{}, ""
}

// declaredObject reports whether a key holds an object whose existence no other goal covers.
func declaredObject(key string) bool {
	kind, name := objectAt(key)
	return name != "" && !kind.workload
}

// These keep a task readable, and an exercise within the size that a workshop accepts.
const (
	maxObjects      = 15
	maxContentBytes = 2000
)

// sameContent uses a list, which an API server answers from its cache. After a restore, that can differ from etcd.
const sameContent = `same() { # KIND NAMESPACE NAME FILTER CONTENT
  found=$(kubectl -n $2 get $1 -o json | jq -cS ".items[] | select(.metadata.name == \"$3\") | $4")
  [ -n "$found" ] || fail "kubectl does not list the $1 $2/$3"
  [ "$found" = "$5" ] || fail "The $1 $2/$3 is not as it was before the failure"
}
`

// singleQuoted escapes text for the shell. It also splits double braces, which would be a variant's placeholder.
var singleQuoted = strings.NewReplacer("'", `'\''`, "{{", "{''{''")

// contents has the content of objects as JSON, by key.
type contents map[string]string

// goal returns the sentences and the check that require the contents.
func (c contents) goal() (clauses []clause, check string) {
	if len(c) > 0 {
		check = sameContent
	}
	for _, key := range slices.Sorted(maps.Keys(c)) {
		kind, name := objectAt(key)
		task := fmt.Sprintf("The %s `%s` must have the same %s as before the failure.", kind.name, name, kind.content)
		clauses = append(clauses, clause{task: task})
		content := "'" + singleQuoted.Replace(c[key]) + "'"
		check += fmt.Sprintln("same", kind.name, strings.Replace(name, "/", " ", 1), quote(kind.filter), content)
	}
	return clauses, strings.TrimSpace(check)
}

// restoredObjects returns the objects that the fault deleted or changed, and that the repair put back. It notes the
// others that the repair changed.
func (v Verifier) restoredObjects(ctx context.Context, d *Draft) contents {
	s := &d.states
	written := slices.DeleteFunc(slices.Sorted(maps.Keys(s.end.keys)), func(key string) bool {
		kind, _ := objectAt(key)
		return kind.filter == "" || s.mark.keys[key] == s.end.keys[key]
	})
	if len(written) == 0 || !d.world.HasComputers() {
		return nil
	}
	v.Progress("Comparing the Kubernetes objects")
	broken := *d
	broken.solution = []action{{command: &command{text: "true"}}}
	intact := broken
	intact.fault = nil
	before, atMark, after := v.contentsAfter(ctx, &intact, 0), v.contentsAfter(ctx, &broken, 0), v.contentsAfter(ctx, d, 60)

	restored, stale := contents{}, false
	var unchecked []string
	for _, key := range written {
		first, last, deleted := s.baseline.keys[key], s.end.keys[key], s.mark.keys[key].Key == ""
		changed, repaired := atMark[key] != before[key], atMark[key] != after[key]
		if atMark[key] == "" { // the API server may be down, so only etcd shows what the fault wrote
			changed = first != s.mark.keys[key]
			repaired = changed || before[key] != after[key]
		}
		damaged := before[key] != "" && (deleted || changed)
		fromSnapshot := first == last || deleted && first.Create == last.Create && after[key] == ""
		fits := len(restored) < maxObjects && len(before[key]) <= maxContentBytes
		switch {
		case damaged && fits && (after[key] == before[key] || fromSnapshot):
			restored[key], stale = before[key], stale || after[key] != before[key]
		case !fromSnapshot && (deleted || repaired):
			kind, name := objectAt(key)
			unchecked = append(unchecked, kind.name+" `"+readable.Text(name)+"`")
		}
	}
	if len(atMark) == 0 && len(restored) > 0 {
		d.note("`kubectl` did not work at the mark, so the goals may name objects that were written but not damaged. " +
			"Remove those from task.md and from the check.")
	}
	if stale {
		d.note("After your repair, etcd has objects that `kubectl` does not show. " +
			"Restore with `--bump-revision` and `--mark-compacted`, or restart the API servers.")
	}
	if len(unchecked) > maxKeys {
		unchecked = append(unchecked[:maxKeys], "…")
	}
	if len(unchecked) > 0 {
		d.note("No goal checks the content of %s. If it matters, write a check.", strings.Join(unchecked, ", "))
	}
	if slices.ContainsFunc(written, func(key string) bool {
		return restored[key] != "" && s.mark.keys[key].Create == s.end.keys[key].Create
	}) {
		d.note("Your repair edits some objects in place. To let learners re-create one instead, " +
			"list it under `allow.delete` as RESOURCE/NAMESPACE/NAME.")
	}
	return restored
}

// contentsAfter asks the API server some seconds after a draft's solution, because events have only the beginning of a
// value. The result is empty if that fails; the later runs report the errors of the draft.
func (v Verifier) contentsAfter(ctx context.Context, d *Draft, seconds int) contents {
	e, err := d.load()
	if err != nil {
		return nil
	}
	var queries []string
	for _, kind := range objectKinds {
		if kind.filter != "" {
			queries = append(queries, fmt.Sprintf(
				`kubectl get %s -A -o json | jq -cS '.items[] | {(%q + .metadata.namespace + "/" + .metadata.name): (%s)}'`,
				kind.name, registry+kind.directory, kind.filter))
		}
	}
	found := contents{}
	read := func(c engine.Command) {
		for line := range strings.Lines(c.Stdout) {
			var entry map[string]json.RawMessage
			if slices.Contains(queries, c.Cmd) && json.Unmarshal([]byte(line), &entry) == nil {
				for key, content := range entry {
					found[key] = string(content)
				}
			}
		}
	}
	_, _ = engine.Here{Module: v.Module}.Play(ctx, &engine.Attempt{
		Exercise: engine.Exercise{SHA256: e.SHA256, JSON: e.JSON, Spec: &e.Spec}, Seed: v.Seeds[0], OnCommand: read,
		Script: e.Solution + sleep(seconds) + strings.Join(queries, "\n") + "\n", Checkpoints: v.Checkpoints,
	})
	return found
}
