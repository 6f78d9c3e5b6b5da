package controller

import (
	"context"
	"time"

	"quorumlab/lab/kube/informer"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

// countEvery is how often a quota is counted anew though nothing seems to have changed.
const countEvery = 5 * time.Minute

// quota counts what there is when a quota is new or another, and when a pod has ended; the API
// server counts what comes and goes.
func (w *work) quota(ctx context.Context, o object.Object) (time.Duration, error) {
	last, counted := w.looked[o.UID()]
	hard := o.Map("spec", "hard")
	if wait := countEvery - time.Since(last); counted && wait > 0 && object.Equal(hard, o.Map("status", "hard")) {
		return wait, nil
	}
	total := resource.Amounts{}
	for _, t := range resource.QuotaTypes(o) {
		a, err := w.Ask(ctx, &rest.Request{Method: "GET", Path: t.Path(o.Namespace(), "")})
		if err != nil {
			return 0, err
		}
		list, err := a.Object()
		if err != nil {
			return 0, err
		}
		for _, one := range list.Items("items") {
			if !resource.QuotaCovers(o, t, one) {
				continue
			}
			for name, n := range resource.QuotaUsage(t, one) {
				total[name] = total[name].Add(n)
			}
		}
	}
	used := object.Map{}
	for name := range hard {
		used[name] = total[name].String()
	}
	w.looked[o.UID()] = time.Now()
	return countEvery, w.setStatus(ctx, o, object.Map{"hard": hard, "used": used})
}

// aboutEnded hears of pods that have ended: they are no longer counted.
func aboutEnded(m *manager, n *informer.News) (keys []string) {
	if n.Type != pods || n.Is == nil || !object.Finished(n.Is) || n.Was != nil && object.Finished(n.Was) {
		return nil
	}
	for _, q := range m.All(quotas, n.Is.Namespace()) {
		delete(m.looked, q.UID())
		keys = append(keys, informer.Key(q))
	}
	return keys
}
