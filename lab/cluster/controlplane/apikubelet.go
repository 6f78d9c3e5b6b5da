package controlplane

import (
	"bytes"
	"context"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
)

// kubelet asks the kubelet of a pod's node for what only that knows: what a container has
// printed.
func (a *apiServer) kubelet(_ context.Context, pod object.Object, r *rest.Request) *rest.Answer {
	text := func(code int, format string, args ...any) *rest.Answer {
		return &rest.Answer{Code: code, Type: "text/plain", Body: fmt.Appendf(nil, format, args...)}
	}
	refuse := func(s *object.Status) *rest.Answer {
		return &rest.Answer{Code: s.Code, Type: "application/json", Body: s.Object().Encode()}
	}
	container := r.Query.Get("container")
	var names []string
	for _, list := range []string{"containers", "initContainers", "ephemeralContainers"} {
		for _, c := range pod.Items("spec", list) {
			names = append(names, c.Text("name"))
		}
	}
	switch {
	case !strings.HasSuffix(r.Path, "/log"):
		return refuse(object.Refuse(501, "NotImplemented", "the lab does not simulate the processes in this container"))
	case container == "" && len(names) > 1:
		return refuse(object.Refuse(400, "BadRequest", "a container name must be specified for pod %s, choose one of: %v", pod.Name(), names))
	case container == "":
		container = names[0]
	case !slices.Contains(names, container):
		return refuse(object.Refuse(400, "BadRequest", "container %s is not valid for pod %s", container, pod.Name()))
	}
	node := a.node.rt.Node(pod.Text("spec", "nodeName"))
	at := pod.Text("status", "hostIP")
	if node == nil { // the Node is not named after its machine
		node = a.node.rt.Node(a.node.Fleet.Net.NameAt(at))
	}
	if node != nil {
		at = node.Address()
	}
	if why := a.unreachable(node); why != "" {
		return refuse(object.Refuse(500, "InternalError", `Get "https://%s:10250/containerLogs/%s/%s/%s": dial tcp %s:10250: %s`, at, pod.Namespace(), pod.Name(), container, at, why))
	}
	if why := silent(pod, container, r.Query.Get("previous") == "true"); why != "" {
		return refuse(object.Refuse(400, "BadRequest", "%s", why))
	}
	lines := node.printed(pod, container, r.Query.Get("previous") == "true")
	if tail, err := strconv.Atoi(r.Query.Get("tailLines")); err == nil && tail < len(lines) {
		lines = lines[len(lines)-max(0, tail):]
	}
	return text(200, "%s", bytes.Join(lines, nil))
}

// silent tells why a container has no log yet, or none of the run before.
func silent(pod object.Object, container string, previous bool) string {
	var s object.Object
	for _, list := range []string{"containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"} {
		for _, one := range pod.Items("status", list) {
			if one.Text("name") == container {
				s = one
			}
		}
	}
	why := s.Text("state", "waiting", "reason")
	switch {
	case s == nil:
		return fmt.Sprintf("container %q in pod %q is not available", container, pod.Name())
	case s.At("lastState", "terminated") != nil:
		return ""
	case previous:
		return fmt.Sprintf("previous terminated container %q in pod %q not found", container, pod.Name())
	case why == "":
		return ""
	case why == "ErrImagePull":
		why = "image can't be pulled"
	case why == "ImagePullBackOff":
		why = "trying and failing to pull image"
	}
	return fmt.Sprintf("container %q in pod %q is waiting to start: %s", container, pod.Name(), why)
}

// unreachable returns why the API server cannot connect to a machine's kubelet, or "".
func (a *apiServer) unreachable(node *Node) string {
	reachable := false
	if node != nil {
		reachable, _ = a.node.Host.Probe(node.Address(), 10250)
	}
	switch {
	case !reachable:
		return "connect: no route to host"
	case !node.Runs("kubelet"):
		return "connect: connection refused"
	}
	return ""
}

// printed are the lines of a container's log, the last of a static pod's or the one before.
func (n *Node) printed(pod object.Object, container string, previous bool) (lines [][]byte) {
	const folder = "/var/log/pods"
	pods, err := n.Files().ReadDir(folder)
	if err != nil {
		return nil
	}
	for _, one := range pods {
		if !strings.HasPrefix(one.Name, pod.Namespace()+"_"+pod.Name()+"_") {
			continue
		}
		logs, err := n.Files().ReadDir(path.Join(folder, one.Name, container))
		at := len(logs) - 1
		if previous {
			at--
		}
		if err != nil || at < 0 {
			continue
		}
		text, err := n.Files().ReadFile(path.Join(folder, one.Name, container, logs[at].Name))
		if err != nil {
			continue
		}
		for line := range bytes.Lines(text) { // TIME stdout F TEXT
			if words := bytes.SplitN(line, []byte(" "), 4); len(words) == 4 {
				lines = append(lines, words[3])
			}
		}
	}
	return lines
}
