package controller

import (
	"context"
	"math"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// evictionTimeout is how long an evicted Pod counts as disrupted if its deletion does not follow.
const evictionTimeout = 2 * time.Minute

// budget counts how many pods may go at a time: evictions are refused when there is none.
func (w *work) budget(ctx context.Context, o object.Object) (time.Duration, error) {
	selector := object.SelectorOf(o.Map("spec", "selector"))
	var healthy, there, wanted int64
	var again time.Duration
	status := object.Object{}
	owners := map[string]bool{}
	for _, pod := range w.All(pods, o.Namespace()) {
		if !selector.Matches(pod.Labels()) || object.Finished(pod) {
			continue
		}
		there++
		evicted := o.Time("status", "disruptedPods", pod.Name())
		if left := time.Until(evicted.Add(evictionTimeout)); left > 0 && !leaving(pod) {
			status.Set(object.Seconds(evicted), "disruptedPods", pod.Name())
			again = max(again, left)
		} else if ready(pod) && !leaving(pod) {
			healthy++
		}
		if n, uid := w.planned(pod); !owners[uid] { // of all pods that their owners want
			owners[uid] = true
			wanted += n
		}
	}
	least, most := o.At("spec", "minAvailable"), o.At("spec", "maxUnavailable")
	desired := share(least, wanted, math.Ceil)
	if most != nil {
		desired = max(0, wanted-share(most, wanted, math.Ceil))
	} else if _, isNumber := least.(int64); isNumber {
		wanted = there // owners do not matter then
	}
	allowed := max(0, healthy-desired)
	state, reason := "True", "SufficientPods"
	if allowed == 0 {
		state, reason = "False", "InsufficientPods"
	}
	c := object.Map{"type": "DisruptionAllowed", "status": state, "reason": reason, "message": "", "observedGeneration": o.Int("metadata", "generation"), "lastTransitionTime": object.Seconds(time.Now())}
	if was := object.Condition(o, "DisruptionAllowed"); was.Text("status") == state {
		c["lastTransitionTime"] = was["lastTransitionTime"]
	}
	return again, w.setStatus(ctx, o, object.Map{
		"disruptedPods": status["disruptedPods"],
		"conditions":    object.List{c}, "currentHealthy": healthy, "desiredHealthy": desired, "disruptionsAllowed": allowed, "expectedPods": wanted, "observedGeneration": o.Int("metadata", "generation"),
	}, "currentHealthy", "desiredHealthy", "disruptionsAllowed", "expectedPods")
}

// planned tells how many pods the owner of one wants, and who that is.
func (w *work) planned(pod object.Object) (int64, string) {
	by := pod.Owner()
	if t := resource.OfKind(by.APIVersion(), by.Kind()); t == replicaSets || t == statefuls {
		if o := w.One(t, pod.Namespace(), by.Text("name")); o != nil {
			return o.Int("spec", "replicas"), o.UID()
		}
	}
	return 1, pod.UID()
}

// aboutGuarded hears of pods that budgets are about.
func aboutGuarded(m *manager, n *informer.News) (keys []string) {
	if n.Type != pods {
		return nil
	}
	for _, b := range m.All(budgets, n.Of().Namespace()) {
		if object.SelectorOf(b.Map("spec", "selector")).Matches(n.Of().Labels()) {
			keys = append(keys, informer.Key(b))
		}
	}
	return keys
}
