package controller

import (
	"time"

	"quorumlab/lab/kube/object"
)

// ready tells whether a pod takes part.
func ready(pod object.Object) bool { return object.Condition(pod, "Ready").Text("status") == "True" }

// leaving tells whether an object is being deleted.
func leaving(o object.Object) bool { return o.Text("metadata", "deletionTimestamp") != "" }

// available tells whether a pod has been ready for so long; otherwise when it will have been.
func available(pod object.Object, seconds int64) (bool, time.Duration) {
	if !ready(pod) {
		return false, 0
	}
	wait := time.Until(object.Condition(pod, "Ready").Time("lastTransitionTime").Add(time.Duration(seconds) * time.Second))
	return seconds == 0 || wait <= 0, wait
}
