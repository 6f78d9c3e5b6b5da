package controlplane

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/machine"
	"quorumlab/lab/machine/shell"
)

// block is a statement of keepalived.conf, with the statements between its braces.
type block struct {
	name, value string
	children    []*block
}

func parseKeepalivedConfig(text string) (*block, error) {
	open := []*block{{}}
	for line := range strings.Lines(text) {
		line = line[:strings.IndexAny(line+"#", "#!")]
		if !strings.Contains(line, `"`) {
			line = strings.NewReplacer("{", "\n{\n", "}", "\n}\n").Replace(line)
		}
		for statement := range strings.Lines(line) {
			switch words, parent := strings.Fields(statement), open[len(open)-1]; {
			case len(words) == 0:
			case words[0] == "{" && len(parent.children) > 0:
				open = append(open, parent.children[len(parent.children)-1])
			case words[0] == "}" && len(open) > 1:
				open = open[:len(open)-1]
			default:
				parent.children = append(parent.children, &block{name: words[0], value: strings.Trim(strings.Join(words[1:], " "), `"`)})
			}
		}
	}
	if len(open) > 1 {
		return nil, fmt.Errorf("there are %d missing '}'s", len(open)-1)
	}
	return open[0], nil
}

// get returns a statement, or an empty one.
func (b *block) get(name string) *block {
	if i := slices.IndexFunc(b.children, func(c *block) bool { return c.name == name }); i >= 0 {
		return b.children[i]
	}
	return &block{}
}

func (b *block) number(name string, fallback int) int {
	if n, err := strconv.ParseInt(b.get(name).value, 10, 16); err == nil {
		return int(n)
	}
	return fallback
}

// unsimulated returns the names of the statements that have no effect.
func (b *block) unsimulated() (names []string) {
	for _, c := range b.children {
		switch c.name {
		case "vrrp_instance", "vrrp_script":
			names = append(names, c.unsimulated()...)
		case "interface", "virtual_router_id", "priority", "advert_int", "nopreempt", "virtual_ipaddress", "track_script",
			"script", "interval", "weight", "fall", "rise":
		default:
			names = append(names, c.name)
		}
	}
	return names
}

// runKeepalived runs keepalived, which moves a virtual IP address between machines with VRRP.
func (n *Node) runKeepalived(s shell.ProgramStart) shell.Program {
	return machine.Go(s, nil, func(ctx context.Context) int {
		_, text, err := n.readConfig(s, "/etc/keepalived/keepalived.conf")
		config, syntaxErr := parseKeepalivedConfig(text)
		if err = cmp.Or(err, syntaxErr); err != nil {
			s.Log(err.Error())
			return 2
		}
		if names := config.unsimulated(); names != nil {
			s.Log("keepalived: the lab does not simulate " + strings.Join(names, ", "))
		}
		var running sync.WaitGroup
		for _, instance := range config.children {
			if instance.name != "vrrp_instance" {
				continue
			}
			if device := instance.get("interface").value; device != "eth0" {
				s.Log(fmt.Sprintf("(%s) interface %s doesn't exist; this machine has eth0", instance.value, device))
				return 2
			}
			r := &virtualRouter{node: n, config: instance, log: s.Log}
			for _, script := range config.children {
				if script.name == "vrrp_script" && instance.get("track_script").get(script.value).name != "" {
					t := &trackedScript{config: script}
					r.scripts = append(r.scripts, t)
					go t.run(ctx, n, s)
				}
			}
			running.Go(func() { r.run(ctx) })
		}
		<-ctx.Done()
		running.Wait()
		return 0
	})
}

// trackedScript is a health check whose result changes a router's priority.
type trackedScript struct {
	config  *block
	failing atomic.Bool
}

func (t *trackedScript) run(ctx context.Context, n *Node, s shell.ProgramStart) {
	in := shell.Invocation{
		Host: n.Name(), Args: []string{"sh", "-c", t.config.get("script").value}, Stdout: io.Discard, Stderr: io.Discard,
	}
	if s.Image != "" {
		in.Container = &shell.Container{Image: s.Image, Place: s.Place}
	}
	interval := time.Duration(max(1, t.config.number("interval", 1))) * time.Second
	for streak, first := 0, true; ctx.Err() == nil; first = false {
		round, cancel := context.WithTimeout(ctx, interval)
		failed, threshold, result := n.Fleet.Shell.Spawn(round, in) != 0, "rise", "succeeded"
		if failed {
			threshold, result = "fall", "failed"
		}
		if streak++; failed == t.failing.Load() {
			streak = 0
		} else if first || streak >= t.config.number(threshold, 1) {
			streak = 0
			t.failing.Store(failed)
			s.Log(fmt.Sprintf("VRRP_Script(%s) %s", t.config.value, result))
		}
		<-round.Done()
		cancel()
	}
}
