package table

import (
	"fmt"
	"strconv"
	"time"

	"quorumlab/lab/kube/object"
)

// pod is what a list tells of a pod's containers.
type pod struct {
	ready, total int // containers
	status       string
	restarts     int
	last         time.Time // when a container ended that was started again
}

func podOf(o object.Object) pod {
	status := o.Text("status", "phase")
	if reason := o.Text("status", "reason"); reason != "" {
		status = reason
	}
	if object.Condition(o, "PodScheduled").Text("reason") == "SchedulingGated" {
		status = "SchedulingGated"
	}
	total, ready, restarts := len(o.List("spec", "containers")), 0, 0
	var last time.Time
	count := func(c object.Object) {
		restarts += int(c.Int("restartCount"))
		if t := c.Time("lastState", "terminated", "finishedAt"); t.After(last) {
			last = t
		}
	}

	beginning := false
	first := o.Items("status", "initContainerStatuses")
	stays := map[string]bool{} // sidecars are init containers that go on
	for _, c := range o.Items("spec", "initContainers") {
		if c.Text("restartPolicy") == "Always" {
			stays[c.Text("name")] = true
			total++
		}
	}
	for i, c := range first {
		count(c)
		if ended := c.Map("state", "terminated"); ended != nil && object.Int(ended["exitCode"]) == 0 {
			continue
		}
		if stays[c.Text("name")] && c.True("started") {
			if c.True("ready") {
				ready++
			}
			continue
		}
		status = "Init:" + strconv.Itoa(i) + "/" + strconv.Itoa(len(o.List("spec", "initContainers")))
		if why := reason(c); why != "" && why != "PodInitializing" {
			status = "Init:" + why
		}
		beginning = true
		break
	}

	if !beginning || object.Condition(o, "Initialized").Text("status") == "True" {
		restarts, last = 0, time.Time{}
		for _, c := range first {
			if stays[c.Text("name")] {
				count(c)
			}
		}
		running := false
		all := o.Items("status", "containerStatuses")
		for i := range all { // the first container's reason counts
			c := all[len(all)-1-i]
			count(c)
			if why := reason(c); why != "" {
				status = why
			} else if c.True("ready") && c.At("state", "running") != nil {
				running = true
				ready++
			}
		}
		if status == "Completed" && running {
			status = "NotReady"
			if object.Condition(o, "Ready").Text("status") == "True" {
				status = "Running"
			}
		}
	}

	if phase := o.Text("status", "phase"); o.At("metadata", "deletionTimestamp") != nil {
		if o.Text("status", "reason") == "NodeLost" {
			status = "Unknown"
		} else if phase != "Succeeded" && phase != "Failed" {
			status = "Terminating"
		}
	}
	return pod{ready, total, status, restarts, last}
}

// again tells how often containers were started again, and when last.
func (p pod) again(now time.Time) string {
	if p.restarts == 0 || p.last.IsZero() {
		return strconv.Itoa(p.restarts)
	}
	return strconv.Itoa(p.restarts) + " (" + object.Since(now, p.last) + " ago)"
}

// reason tells why a container does not run, or "".
func reason(c object.Object) string {
	if why := c.Text("state", "waiting", "reason"); why != "" {
		return why
	}
	ended := object.Object(c.Map("state", "terminated"))
	switch {
	case ended == nil:
		return ""
	case ended.Text("reason") != "":
		return ended.Text("reason")
	case ended.Int("signal") != 0:
		return fmt.Sprintf("Signal:%d", ended.Int("signal"))
	}
	return fmt.Sprintf("ExitCode:%d", ended.Int("exitCode"))
}
