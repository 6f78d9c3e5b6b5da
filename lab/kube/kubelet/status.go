package kubelet

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

// report tells the API server how the pods are, and takes away those that have ended because
// somebody deleted them. It tells whether all of that was taken.
func (a *agent) report(ctx context.Context) (done bool) {
	a.k.mu.Lock()
	byID := map[string]*pod{}
	for _, p := range a.k.pods {
		byID[p.UID] = p
	}
	a.k.mu.Unlock()
	done = a.reflect(ctx)
	for _, o := range a.All(podType, "") {
		id := o.UID()
		hash := o.Annotation(configMirror)
		if hash != "" {
			id = hash
		}
		p := byID[id]
		var err error
		switch {
		case hash == "" && p == nil && o.Text("metadata", "deletionTimestamp") != "":
			err = a.Informer.Client.Delete(ctx, podType, o.Namespace(), o.Name(), object.Object{"gracePeriodSeconds": int64(0), "preconditions": object.Map{"uid": o.UID()}})
		case p != nil:
			err = a.update(ctx, p, o)
		}
		if err != nil && !object.IsReason(err, "NotFound") && !object.IsReason(err, "Conflict") {
			return false
		}
	}
	return done
}

// update writes the status of a pod if it has changed.
func (a *agent) update(ctx context.Context, p *pod, o object.Object) error {
	if o.True("spec", "hostNetwork") {
		p.ip = a.k.machine.Address()
	} else if p.ip == "" {
		p.ip = a.address()
	}
	a.k.mu.Lock()
	status, news := p.status(o, a.k.machine.Address(), a.k.fresh)
	a.k.mu.Unlock()
	if string(object.Encode(status)) == string(object.Encode(o.Map("status"))) {
		return nil
	}
	next := maps.Clone(o)
	next["status"] = status
	_, err := a.Update(ctx, podType, next, "status")
	if err != nil {
		return err
	}
	for _, h := range news {
		a.Tell(ctx, o, h)
	}
	return nil
}

// status is how a pod is; k.mu is held. news are what has happened to its containers since the
// API server was told. Static pods of a fresh world have been there before it.
func (p *pod) status(o object.Object, host string, fresh bool) (status object.Map, news []object.Happening) {
	status = object.Clone(o.Map("status")).(object.Map)
	now, generation := object.Seconds(time.Now()), o.Int("metadata", "generation")
	all, initialized := map[string]object.List{}, p.unready(firstOnes) == ""
	running, started, succeeded, failed, up := true, true, true, false, false
	for _, spec := range p.Spec.Containers {
		was := statusOf(o, spec.Name)
		s, is := p.container(spec.Name, spec.Image, was)
		if c := p.last(spec.Name); c != nil && s["containerID"] != was.Text("containerID") && (!fresh || !p.Static() || c.Attempt > 0) {
			news = append(news, begun(c)...)
		}
		if reason := object.At(s, "state", "waiting", "reason"); reason == "CrashLoopBackOff" && was.Text("state", "waiting", "reason") != reason {
			news = append(news, object.Happening{Warning: true, Reason: "BackOff", Message: fmt.Sprintf("Back-off restarting failed container %s in pod %s_%s(%s)", spec.Name, p.name, p.Metadata.Namespace, p.UID), Field: field(spec)})
		}
		if c := p.last(spec.Name); c != nil && c.refusal() != "" && (was.True("ready") || s["containerID"] != was["containerID"]) {
			news = append(news, object.Happening{Warning: true, Reason: "Unhealthy", Message: c.refusal(), Field: field(spec)})
		}
		if l := p.pulls[spec.Name]; l != nil {
			if waiting := l.waiting(); was.Text("state", "waiting", "reason") != waiting["reason"] {
				news = append(news, l.news(spec)...)
			}
		}
		up = up || p.last(spec.Name) != nil
		if !initialized && object.At(s, "state", "waiting", "reason") == "ContainerCreating" {
			s["state"] = object.Map{"waiting": object.Map{"reason": "PodInitializing"}}
		}
		if spec.Part != "" && !spec.Stays { // only the end of a first one is what others wait for
			s["ready"] = spec.Part == firstOnes && p.passed(spec)
		}
		all[spec.Part] = append(all[spec.Part], s)
		if over := p.last(spec.Name); spec.Part != "" {
			failed = failed || spec.Part == firstOnes && over != nil && !over.running() && over.code() != 0 && !p.again(over)
			continue
		}
		running = running && is
		started = started && p.last(spec.Name) != nil
		over := p.last(spec.Name) != nil && !p.last(spec.Name).running() && !p.again(p.last(spec.Name))
		succeeded = succeeded && over && p.last(spec.Name).code() == 0
		failed = failed || over && p.last(spec.Name).code() != 0
	}
	phase, why := "Pending", ""
	switch {
	case succeeded:
		phase, why = "Succeeded", "PodCompleted"
	case failed && !running:
		phase, why = "Failed", "PodFailed"
	case started:
		phase = "Running"
	}
	status["phase"], status["containerStatuses"], status["hostIP"], status["hostIPs"] = phase, all[""], host, object.List{object.Map{"ip": host}}
	for _, part := range []string{firstOnes, laterOnes} {
		if all[part] != nil {
			status[strings.TrimSuffix(part, "s")+"Statuses"] = all[part]
		}
	}
	if status["startTime"] == nil {
		status["startTime"] = now
	}
	if generation > 0 {
		status["observedGeneration"] = generation
	}
	if p.ip != "" && up {
		status["podIP"], status["podIPs"] = p.ip, object.List{object.Map{"ip": p.ip}}
	}
	var conditions object.List
	for _, one := range []struct {
		kind string
		is   bool
	}{{"PodReadyToStartContainers", up && why == ""}, {"Initialized", initialized}, {"Ready", running}, {"ContainersReady", running}, {"PodScheduled", true}} {
		c := object.Map{"type": one.kind, "status": "True", "lastProbeTime": nil, "lastTransitionTime": now}
		if !one.is {
			c["status"] = "False"
			if strings.HasSuffix(one.kind, "Ready") && why != "" {
				c["reason"] = why
			} else if strings.HasSuffix(one.kind, "Ready") {
				c["reason"], c["message"] = "ContainersNotReady", "containers with unready status: ["+p.unready("")+"]"
			} else if one.kind == "Initialized" {
				c["reason"], c["message"] = "ContainersNotInitialized", "containers with incomplete status: ["+p.unready(firstOnes)+"]"
			}
		}
		if generation > 0 {
			c["observedGeneration"] = generation
		}
		for _, was := range o.Items("status", "conditions") {
			if was.Text("type") == one.kind && was.Text("status") == c["status"] {
				c["lastTransitionTime"] = was["lastTransitionTime"]
			}
		}
		conditions = append(conditions, c)
	}
	status["conditions"] = conditions
	return status, news
}

// begun are the three events of a container that has begun.
func begun(c *container) []object.Happening {
	at := field(c.Container)
	return []object.Happening{
		{Reason: "Pulled", Message: fmt.Sprintf("Container image %q already present on machine and can be accessed by the pod", c.Image), Field: at},
		{Reason: "Created", Message: "Container created", Field: at},
		{Reason: "Started", Message: "Container started", Field: at},
	}
}

// imageID names an image by its content.
func imageID(image string) string {
	name := image
	if at := strings.LastIndexByte(name, ':'); at > strings.LastIndexByte(name, '/') {
		name = name[:at]
	}
	return name + "@sha256:" + id(image)
}

// container is the status of one, and whether it is ready.
func (p *pod) container(name, image string, was object.Object) (s object.Map, ready bool) {
	c := p.last(name)
	s = object.Map{"name": name, "image": image, "imageID": "", "lastState": object.Map{}, "ready": false, "restartCount": int64(0), "started": false}
	if c == nil {
		s["state"] = object.Map{"waiting": object.Map{"reason": "ContainerCreating"}}
		if w := p.workload; w != nil && w.problem != nil {
			s["state"] = object.Map{"waiting": object.Map{"reason": w.reason}}
		}
		if l := p.pulls[name]; l != nil {
			s["state"] = object.Map{"waiting": l.waiting()}
		}
		return s, false
	}
	s["containerID"], s["imageID"], s["restartCount"] = "containerd://"+c.ID, imageID(image), int64(c.Attempt+p.restarts[name])
	if was.Text("containerID") == s["containerID"] {
		s["imageID"] = was["imageID"]
	}
	for _, before := range p.containers {
		if before.Name == name && before.Attempt == c.Attempt-1 {
			s["lastState"] = object.Map{"terminated": before.result()}
		}
	}
	if c.running() {
		ready = c.ready()
		s["state"], s["started"], s["ready"] = object.Map{"running": object.Map{"startedAt": object.Seconds(c.Created)}}, true, ready
		return s, ready
	}
	if l := p.pulls[name]; l != nil {
		s["state"], s["lastState"] = object.Map{"waiting": l.waiting()}, object.Map{"terminated": c.result()}
		return s, false
	}
	if p.again(c) && !p.ending && p.backoff[name] != nil && p.backoff[name].Wait() > 0 {
		s["state"], s["lastState"] = object.Map{"waiting": object.Map{"reason": "CrashLoopBackOff", "message": p.backingOff(name)}}, object.Map{"terminated": c.result()}
		return s, false
	}
	s["state"] = object.Map{"terminated": c.result()}
	return s, false
}

// end is how a container ended.
func (c *container) result() object.Map {
	reason := "Error"
	if c.code() == 0 {
		reason = "Completed"
	}
	return object.Map{"containerID": "containerd://" + c.ID, "exitCode": int64(c.code()), "reason": reason, "startedAt": object.Seconds(c.Created), "finishedAt": object.Seconds(c.finished())}
}
