package controller

import (
	"context"
	"fmt"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
)

// scaleEvery is how often the autoscaler looks.
const scaleEvery = 15 * time.Second

// unmeasured is why nothing is known of what pods use: nobody has installed a metrics server.
const unmeasured = "unable to get metrics for resource %s: unable to fetch metrics from resource metrics API: the server could not find the requested resource (get pods.metrics.k8s.io)"

// autoscale keeps the number of pods between its bounds. What they use is not measured.
func (w *work) autoscale(ctx context.Context, o object.Object) (time.Duration, error) {
	if leaving(o) {
		return 0, nil
	}
	last, looked := w.looked[o.UID()]
	if !looked {
		last = time.Now()
		w.looked[o.UID()] = last
	}
	if wait := scaleEvery - time.Since(last); wait > 0 {
		return wait, nil
	}
	w.looked[o.UID()] = time.Now()
	to := object.Object(o.Map("spec", "scaleTargetRef"))
	of := resource.OfKind(to.APIVersion(), to.Kind())
	now := object.Seconds(time.Now())
	var conditions object.List
	state := func(kind, status, reason, message string) {
		c := object.Map{"type": kind, "status": status, "reason": reason, "message": message, "lastTransitionTime": now}
		if was := object.Condition(o, kind); was.Text("status") == status {
			c["lastTransitionTime"] = was["lastTransitionTime"]
		}
		conditions = append(conditions, c)
	}
	status := object.Map{"currentMetrics": object.List(nil), "desiredReplicas": int64(0), "lastScaleTime": o.At("status", "lastScaleTime")}
	var scaled object.Object
	var err error
	// Asked for by itself: the copies that the controllers share are of whole objects.
	ask := func(r *rest.Request) (object.Object, error) {
		r.Path = of.Path(o.Namespace(), to.Text("name")) + "/scale"
		a, err := w.Ask(ctx, r)
		if err != nil {
			return nil, err
		}
		return a.Object()
	}
	if of != nil {
		scaled, err = ask(&rest.Request{Method: "GET"})
	}
	if scaled == nil {
		if err != nil && !object.IsReason(err, "NotFound") {
			return 0, err
		}
		why := fmt.Sprintf("the HPA controller was unable to get the target's current scale: %v", err)
		state("AbleToScale", "False", "FailedGetScale", why)
		status["conditions"] = conditions
		w.Tell(ctx, o, object.Happening{Warning: true, Reason: "FailedGetScale", Message: fmt.Sprint(err)})
		return scaleEvery, w.setStatus(ctx, o, status, "desiredReplicas")
	}
	is := scaled.Int("spec", "replicas")
	least, most := max(1, o.Int("spec", "minReplicas")), o.Int("spec", "maxReplicas")
	wanted := min(max(is, least), most)
	status["currentReplicas"], status["desiredReplicas"] = is, wanted
	switch {
	case is == 0:
		status["desiredReplicas"] = int64(0)
		state("AbleToScale", "True", "SucceededGetScale", "the HPA controller was able to get the target's current scale")
		state("ScalingActive", "False", "ScalingDisabled", "scaling is disabled since the replica count of the target is zero")
	case wanted != is:
		why := "Current number of replicas below Spec.MinReplicas"
		if is > most {
			why = "Current number of replicas above Spec.MaxReplicas"
		}
		scaled = scaled.Clone()
		scaled.Set(wanted, "spec", "replicas")
		if _, err := ask(&rest.Request{Method: "PUT", Type: "application/json", Body: scaled.Encode()}); err != nil {
			return 0, err
		}
		w.Tell(ctx, o, object.Happening{Reason: "SuccessfulRescale", Message: fmt.Sprintf("New size: %d; reason: %s", wanted, why)})
		state("AbleToScale", "True", "SucceededRescale", fmt.Sprintf("the HPA controller was able to update the target scale to %d", wanted))
		status["lastScaleTime"] = now
	default:
		name := "cpu"
		if first := o.Items("spec", "metrics"); len(first) > 0 {
			name = first[0].Text("resource", "name")
		}
		why := fmt.Sprintf("failed to get %s utilization: "+unmeasured, name, name)
		state("AbleToScale", "True", "SucceededGetScale", "the HPA controller was able to get the target's current scale")
		state("ScalingActive", "False", "FailedGetResourceMetric", "the HPA was unable to compute the replica count: "+why)
		w.Tell(ctx, o, object.Happening{Warning: true, Reason: "FailedGetResourceMetric", Message: why})
	}
	status["conditions"] = conditions
	return scaleEvery, w.setStatus(ctx, o, status, "desiredReplicas")
}
