package scheduler

import (
	"strconv"
	"time"

	"quorumlab/lab/kube/object"
)

// The code in fit*.go knows which node a pod may run on: by its labels, its taints, its resources and the
// volumes that it has; and which volume a claim gets.

// Changed tells whether a node has changed in what matters to pods; its heartbeats do not.
func Changed(was, is object.Object) bool {
	for _, path := range [][]string{{"spec"}, {"metadata", "labels"}, {"status", "allocatable"}} {
		if string(object.Encode(was.At(path...))) != string(object.Encode(is.At(path...))) {
			return true
		}
	}
	return false
}

// Effects of taints.
const (
	NoSchedule = "NoSchedule"
	NoExecute  = "NoExecute"
)

// Tolerates tells whether a pod puts up with a taint, and for how long; 0 is for ever.
func Tolerates(pod, taint object.Object) (ok bool, wait time.Duration) {
	for _, t := range pod.Items("spec", "tolerations") {
		if key := t.Text("key"); key != "" && key != taint.Text("key") || t.Text("effect") != "" && t.Text("effect") != taint.Text("effect") ||
			t.Text("operator") != "Exists" && (key == "" || t.Text("value") != taint.Text("value")) {
			continue
		}
		seconds := t.At("tolerationSeconds")
		if seconds == nil {
			return true, 0
		}
		if d := time.Duration(max(0, object.Int(seconds))) * time.Second; !ok || d < wait {
			ok, wait = true, d
		}
	}
	return ok, wait
}

// repels tells whether a taint of one of these effects keeps a pod away.
func repels(pod, node object.Object, effects ...string) bool {
	for _, taint := range node.Items("spec", "taints") {
		for _, effect := range effects {
			if taint.Text("effect") != effect {
				continue
			}
			if ok, _ := Tolerates(pod, taint); !ok {
				return true
			}
		}
	}
	return false
}

// terms are those of which a pod's node has to fulfil one; nil if the pod has none.
func terms(pod object.Object) []object.Object {
	return pod.Items("spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms")
}

// Bound is the node that a pod is on, or the only one that it can go to.
func Bound(pod object.Object) string {
	if node := pod.Text("spec", "nodeName"); node != "" {
		return node
	}
	for _, term := range terms(pod) {
		for _, f := range term.Items("matchFields") {
			if values := f.List("values"); f.Text("key") == "metadata.name" && len(values) == 1 {
				name, _ := values[0].(string)
				return name
			}
		}
	}
	return ""
}

// selects tells whether a node is one of those that a pod asks for.
func selects(pod, node object.Object) bool {
	return object.SelectorOf(object.Map{"matchLabels": pod.Map("spec", "nodeSelector")}).Matches(node.Labels()) && meetsOne(terms(pod), node)
}

// meetsOne tells whether a node fulfils one of several terms, if there are any.
func meetsOne(terms []object.Object, node object.Object) bool {
	for _, term := range terms {
		if meets(term.List("matchExpressions"), node.Labels()) && meets(term.List("matchFields"), map[string]string{"metadata.name": node.Name()}) {
			return true
		}
	}
	return len(terms) == 0
}

// meets knows two operators more than other selectors have: Gt and Lt.
func meets(expressions object.List, labels map[string]string) bool {
	var others object.List
	for _, e := range object.Objects(expressions) {
		op := e.Text("operator")
		if op != "Gt" && op != "Lt" {
			others = append(others, object.Map(e))
			continue
		}
		limit, _ := strconv.Atoi(e.List("values")[0].(string)) // it was validated
		n, err := strconv.Atoi(labels[e.Text("key")])
		if err != nil || op == "Gt" && n <= limit || op == "Lt" && n >= limit {
			return false
		}
	}
	return object.SelectorOf(object.Map{"matchExpressions": others}).Matches(labels)
}

// Daemon tells whether a pod of a daemon set is to run on a node, and whether one that is there
// may stay.
func Daemon(pod, node object.Object) (run, stay bool) {
	stay = selects(pod, node) && !repels(pod, node, NoExecute)
	return stay && !repels(pod, node, NoSchedule), stay
}

// resources are those that pods ask for and nodes have.
var resources = []string{"cpu", "memory", "ephemeral-storage"}

// Load is how much of a node is taken.
type Load struct {
	Pods int64
	used [3]int64 // of resources, in thousandths
}

// Requests is what one pod takes.
func Requests(pod object.Object) (l Load) {
	l.Pods = 1
	for _, c := range pod.Items("spec", "containers") {
		for i, name := range resources {
			if v := c.At("resources", "requests", name); v != nil {
				q, _ := object.ParseQuantity(v) // it was validated
				l.used[i] += q.Milli
			}
		}
	}
	return l
}

// Add puts a pod on a node.
func (l *Load) Add(more Load) {
	l.Pods += more.Pods
	for i, n := range more.used {
		l.used[i] += n
	}
}

// CPU is how much of the processors is taken, in thousandths of one.
func (l *Load) CPU() int64 { return l.used[0] }

// Refusal is why a pod cannot run on a node.
type Refusal struct {
	Why  []string
	Full bool // it could if others went
}

// Refuse gives the reasons against a node, in the scheduler's words; none if the pod fits.
func Refuse(pod, node object.Object, load, wants Load) Refusal {
	unschedulable := object.Object{"key": "node.kubernetes.io/unschedulable", "effect": NoSchedule}
	if ok, _ := Tolerates(pod, unschedulable); node.True("spec", "unschedulable") && !ok {
		return Refusal{Why: []string{"node(s) were unschedulable"}}
	}
	if repels(pod, node, NoSchedule, NoExecute) {
		return Refusal{Why: []string{"node(s) had untolerated taint(s)"}}
	}
	if !selects(pod, node) {
		return Refusal{Why: []string{"node(s) didn't match Pod's node affinity/selector"}}
	}
	r := Refusal{Full: true}
	if pods, err := object.ParseQuantity(node.At("status", "allocatable", "pods")); err == nil && load.Pods+1 > pods.Value() {
		r.Why = append(r.Why, "Too many pods")
	}
	for i, name := range resources {
		has, _ := object.ParseQuantity(node.At("status", "allocatable", name))
		if wants.used[i] > 0 && load.used[i]+wants.used[i] > has.Milli {
			r.Why = append(r.Why, "Insufficient "+name)
			r.Full = r.Full && wants.used[i] <= has.Milli
		}
	}
	return r
}
