package kubelet

import (
	"encoding/json"
	"fmt"
	"io"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

const crictlUsage = `crictl inspects and stops containers on this machine.

  crictl ps [-a] [-q] [--name NAME] [--pod POD]    list containers; -a includes exited ones
  crictl pods [-q] [--name NAME]                   list pods
  crictl logs [-f] [--tail N] [-t] CONTAINER       show a container's logs
  crictl inspect CONTAINER                         show a container's details as JSON
  crictl exec [-it] CONTAINER COMMAND [ARG]...     run a command in a container
  crictl stop CONTAINER...                         stop a container; the kubelet restarts it
  crictl stopp POD...                              stop a pod's sandbox; the kubelet creates a new one
  crictl rmp [-f] [-a] POD...                      remove a stopped sandbox
  crictl images                                    list images
`

// verb is one command of crictl, with the options that it has.
type verb struct {
	options []string
	run     func(c *crictl) int
}

var verbs = map[string]verb{
	"ps":      {[]string{"a,all", "q,quiet", "name=", "pod,p=", "state,s=", "latest,l", "last,n=", "output,o=", "no-trunc", "verbose,v", "label="}, (*crictl).ps},
	"pods":    {[]string{"q,quiet", "name=", "namespace=", "state,s=", "output,o=", "latest,l", "no-trunc", "label="}, (*crictl).pods},
	"logs":    {[]string{"f,follow", "tail=", "t,timestamps", "p,previous", "since="}, (*crictl).logs},
	"inspect": {[]string{"output,o=", "q,quiet"}, (*crictl).inspect},
	"exec":    {[]string{"i,interactive", "t,tty", "s,sync", "timeout="}, (*crictl).exec},
	"stop":    {[]string{"timeout,t="}, (*crictl).stop},
	"rm":      {[]string{"f,force", "a,all"}, (*crictl).stop},
	"stopp":   {nil, (*crictl).stopPods},
	"rmp":     {[]string{"f,force", "a,all"}, (*crictl).removePods},
	"images":  {[]string{"q,quiet", "v,verbose", "digests", "no-trunc"}, (*crictl).images},
	"version": {nil, (*crictl).version},
	"info":    {nil, (*crictl).version},
}

// InContainer is a variable that commands in a container have, as systemd knows it.
const InContainer = "container"

// crictl is one call of the command.
type crictl struct {
	*shell.Process
	k     *Kubelet
	given shell.OptionSet
	args  []string
}

// Crictl is the command of a machine; up tells whether its containerd runs.
func (k *Kubelet) Crictl(p *shell.Process, up bool) int {
	args := p.Args[1:]
	for len(args) > 0 && strings.HasPrefix(args[0], "-") && args[0] != "-h" && args[0] != "--help" { // where containerd is
		takesNext := !strings.Contains(args[0], "=") && slices.Contains([]string{"-r", "--runtime-endpoint", "-i", "--image-endpoint", "-t", "--timeout", "-c", "--config"}, args[0])
		args = args[min(len(args), 1+map[bool]int{true: 1}[takesNext]):]
	}
	if len(args) == 0 || args[0] == "help" || strings.HasSuffix(args[0], "-h") || args[0] == "--help" {
		_, _ = io.WriteString(p.Stdout, crictlUsage)
		return 0
	}
	if args[0] == "container" && len(args) > 1 {
		args = args[1:]
	}
	name := map[string]string{"log": "logs", "image": "images", "img": "images"}[args[0]]
	if name == "" {
		name = args[0]
	}
	v, ok := verbs[name]
	if !ok {
		return p.Fail("the lab does not simulate %q; use ps, pods, logs, inspect, exec, stop, rm, stopp, rmp or images", args[0])
	}
	words, behind := args[1:], []string(nil)
	if name == "exec" { // what follows the container is the command's own
		if at := slices.IndexFunc(words, func(w string) bool { return !strings.HasPrefix(w, "-") }); at >= 0 {
			words, behind = words[:at], words[at:]
		}
	}
	given, rest, err := shell.ParseOptions(words, v.options...)
	if err != nil {
		return p.Fail("%v", err)
	}
	if !up {
		fmt.Fprintln(p.Stderr, `FATA[0002] validate service connection: validate CRI v1 runtime API for endpoint "unix:///run/containerd/containerd.sock": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix /run/containerd/containerd.sock: connect: no such file or directory"`)
		return 1
	}
	return v.run(&crictl{p, k, given, append(rest, behind...)})
}

func (c *crictl) version() int {
	fmt.Fprint(c.Stdout, "Version:  0.1.0\nRuntimeName:  containerd\nRuntimeVersion:  v2.1.4\nRuntimeApiVersion:  v1\n")
	return 0
}

// all are the containers there are, the newest first.
func (k *Kubelet) all() (all []*container) {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, p := range k.pods {
		all = append(all, p.containers...)
	}
	slices.SortStableFunc(all, func(a, b *container) int { return b.Created.Compare(a.Created) })
	return all
}

func (c *crictl) ps() int {
	named, err := regexp.Compile(c.given["name"])
	if err != nil {
		return c.Fail("--name: %v", err)
	}
	rows := [][]string{{"CONTAINER", "IMAGE", "CREATED", "STATE", "NAME", "ATTEMPT", "POD ID", "POD", "NAMESPACE"}}
	for _, one := range c.k.all() {
		state := one.state()
		pod := one.pod.name
		switch {
		case !one.running() && !c.given.Has("a") && !c.given.Has("state"),
			!named.MatchString(one.Name),
			!strings.HasPrefix(one.sandbox.id, c.given["pod"]), c.k.isRemoved(one.sandbox),
			!strings.EqualFold(state, c.given["state"]) && c.given.Has("state"):
			continue
		}
		if c.given.Has("q") {
			fmt.Fprintln(c.Stdout, one.ID)
			continue
		}
		rows = append(rows, []string{one.ID[:13], id(one.Image)[:13], ago(time.Since(one.Created)), state, one.Name, fmt.Sprint(one.Attempt), one.sandbox.id[:13], pod, one.pod.Metadata.Namespace})
	}
	if !c.given.Has("q") {
		columns(c.Stdout, rows)
	}
	return 0
}

func (c *container) state() string {
	if c.running() {
		return "Running"
	}
	return "Exited"
}

// find gives the container that an id or its beginning names.
func (c *crictl) find(name string) *container {
	for _, one := range c.k.all() {
		if strings.HasPrefix(one.ID, name) && name != "" {
			return one
		}
	}
	fmt.Fprintf(c.Stderr, "E%s remote_runtime.go:1: container %q not found\n", time.Now().UTC().Format("0102 15:04:05.000000"), name)
	return nil
}

// one is the container that the command is about.
func (c *crictl) one() *container {
	if len(c.args) == 0 {
		c.Fail("ID cannot be empty: crictl ps -a lists containers")
		return nil
	}
	return c.find(c.args[0])
}

func (c *crictl) logs() int {
	one := c.one()
	if one == nil {
		return 1
	}
	lines, seen := one.from(0)
	if n, err := strconv.Atoi(c.given["tail"]); err == nil && n >= 0 {
		lines = lines[max(0, len(lines)-n):]
	}
	for {
		for _, l := range lines {
			if c.given.Has("t") {
				fmt.Fprint(c.Stderr, l.when.UTC().Format(time.RFC3339Nano), " ")
			}
			fmt.Fprintln(c.Stderr, l.text)
		}
		if !c.given.Has("f") || !one.running() || c.Sleep(100*time.Millisecond) != nil {
			return 0
		}
		lines, seen = one.from(seen)
	}
}

func (c *crictl) inspect() int {
	one := c.one()
	if one == nil {
		return 1
	}
	when := func(t time.Time) string {
		if t.IsZero() {
			return "0001-01-01T00:00:00Z"
		}
		return t.UTC().Format(time.RFC3339Nano)
	}
	type mount struct {
		ContainerPath string `json:"containerPath"`
		HostPath      string `json:"hostPath"`
	}
	status := struct {
		ID       string `json:"id"`
		Metadata struct {
			Attempt int    `json:"attempt"`
			Name    string `json:"name"`
		} `json:"metadata"`
		State      string            `json:"state"`
		CreatedAt  string            `json:"createdAt"`
		FinishedAt string            `json:"finishedAt"`
		ExitCode   int               `json:"exitCode"`
		Image      map[string]string `json:"image"`
		Mounts     []mount           `json:"mounts"`
		LogPath    string            `json:"logPath"`
	}{
		ID: one.ID, State: "CONTAINER_" + strings.ToUpper(one.state()), CreatedAt: when(one.Created), FinishedAt: when(one.finished()),
		ExitCode: one.exit, Image: map[string]string{"image": one.Image}, LogPath: one.logPath(),
	}
	status.Metadata.Name, status.Metadata.Attempt = one.Name, one.Attempt
	for _, m := range one.Mounts {
		status.Mounts = append(status.Mounts, mount{m.Path, one.pod.Place(one.Container, one.pod.own(), m.Path)})
	}
	text, err := json.MarshalIndent(map[string]any{"status": status}, "", "  ")
	if err != nil {
		return c.Fail("%v", err)
	}
	fmt.Fprintf(c.Stdout, "%s\n", text)
	return 0
}

func (c *crictl) exec() int {
	one := c.one()
	switch {
	case one == nil:
		return 1
	case len(c.args) < 2:
		return c.Fail("a command is missing: crictl exec CONTAINER COMMAND [ARG]...")
	case !one.running():
		return c.Fail("container %s is not running", one.ID[:13])
	}
	c.NoticeImage(one.Image, c.args[1])
	code, err := c.Inside([]string{InContainer + "=" + one.Name}, c.args[1:], c.given.Has("i"))
	if err != nil {
		return c.Fail("%v", err)
	}
	return code
}

func (c *crictl) stop() int {
	status := 0
	for _, name := range c.args {
		one := c.find(name)
		if one == nil {
			status = 1
			continue
		}
		if one.running() {
			c.Changed(event.ChangedStop, one.Name)
			one.stop(grace)
			for one.running() {
				if c.Sleep(10*time.Millisecond) != nil {
					return 130
				}
			}
		}
		fmt.Fprintln(c.Stdout, name)
	}
	return status
}

func (c *crictl) images() int {
	rows := [][]string{{"IMAGE", "TAG", "IMAGE ID", "SIZE"}}
	for _, one := range c.k.all() {
		name, tag := one.Image, "latest"
		if at := strings.LastIndexByte(name, ':'); at > strings.LastIndexByte(name, '/') {
			name, tag = name[:at], name[at+1:]
		}
		row := []string{name, tag, id(one.Image)[:13], "-"}
		if !slices.ContainsFunc(rows, func(r []string) bool { return r[2] == row[2] }) {
			rows = append(rows, row)
		}
	}
	columns(c.Stdout, rows)
	c.Notice("these are the images of existing containers: the lab does not simulate an image store or image sizes")
	return 0
}

// logPath is the file that a container's log is in.
func (c *container) logPath() string {
	return path.Join("/var/log/pods", fmt.Sprintf("%s_%s_%s", c.pod.Metadata.Namespace, c.pod.name, c.pod.UID), c.Name, fmt.Sprint(c.Attempt, ".log"))
}

// columns writes rows as crictl does: at least 20 letters wide, and 3 spaces between.
func columns(w io.Writer, rows [][]string) {
	width := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			width[i] = max(width[i], 20, len(cell)+3)
		}
	}
	for _, row := range rows {
		var b strings.Builder
		for i, cell := range row {
			if i == len(row)-1 {
				b.WriteString(cell)
				break
			}
			fmt.Fprintf(&b, "%-*s", width[i], cell)
		}
		fmt.Fprintln(w, b.String())
	}
}

// ago says how long ago something was, as containers' tools do.
func ago(d time.Duration) string {
	switch n := int(d.Seconds()); {
	case n < 1:
		return "Less than a second ago"
	case n == 1:
		return "1 second ago"
	case n < 60:
		return fmt.Sprint(n, " seconds ago")
	case n < 120:
		return "About a minute ago"
	case n < 3600:
		return fmt.Sprint(n/60, " minutes ago")
	case n < 7200:
		return "About an hour ago"
	}
	return fmt.Sprint(int(d.Hours()), " hours ago")
}
