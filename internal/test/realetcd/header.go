package realetcd

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"quorumlab/internal/layout/sitespec"
	"quorumlab/lab/recording"
)

const defaultMembers = 3

var setting = regexp.MustCompile(`\b([a-z][a-z-]*)=(\S*)`)

// header is the comment in a script's first line.
type header struct {
	world             recording.World
	sites, roundTrips []string
	topology          string
	helpers           bool
}

func parseHeader(line string) (*header, error) {
	h := &header{}
	if !strings.HasPrefix(line, "#") {
		line = ""
	}
	line, _, _ = strings.Cut(line, "want:")
	line = strings.NewReplacer("--members ", " members=", `"`, " ").Replace(line) // as in flags="--members 5"
	for _, match := range setting.FindAllStringSubmatch(line, -1) {
		if err := h.set(match[1], match[2]); err != nil {
			return nil, fmt.Errorf("%s: %w", match[0], err)
		}
	}
	if err := sitespec.Apply(&h.world, h.sites, h.roundTrips); err != nil {
		return nil, err
	}
	if h.topology != "" {
		machines := Machines(h.topology, h.world.Members)
		machines.Etcd = h.world.Etcd
		h.world = machines
		return h, nil
	}
	h.world.Members = cmp.Or(h.world.Members, defaultMembers)
	return h, new(h.world).Check() // Check fills in defaults
}

func (h *header) set(name, value string) error {
	number, _ := strconv.Atoi(value)
	switch name {
	case "members":
		if h.world.Members = number; number < 1 || number > recording.MaxMembers {
			return fmt.Errorf("expected 1 to %d members", recording.MaxMembers)
		}
	case "tls", "helpers":
		on, err := strconv.ParseBool(value)
		switch {
		case err != nil:
			return errors.New("expected true or false")
		case name == "helpers":
			h.helpers = on
		case on:
			h.world.TLS = &recording.TLS{}
		}
	case "topology":
		h.topology = value
		if value != recording.Kubeadm && value != recording.Stacked && value != recording.External {
			return errors.New("expected kubeadm, stacked or external")
		}
	case "etcd":
		return h.world.SetEtcd(value)
	case "site":
		h.sites = append(h.sites, value)
	case "rtt":
		h.roundTrips = append(h.roundTrips, value)
	case "fsync":
		fsync, _ := time.ParseDuration(value)
		if h.world.FsyncMicros = fsync.Microseconds(); h.world.FsyncMicros < 1 {
			return errors.New("expected a duration, such as 10ms")
		}
	case "heartbeat-interval", "election-timeout":
		switch {
		case number < 1:
			return errors.New("expected a number of milliseconds")
		case name == "heartbeat-interval":
			h.world.HeartbeatMillis = number
		default:
			h.world.ElectionMillis = number
		}
	case "seed", "flags": // notes on how to run the script with `quorumlab play`
	default:
		return errors.New("expected members, tls, helpers, etcd, topology, site, rtt, fsync, heartbeat-interval or election-timeout")
	}
	return nil
}

// Header returns the first line that declares the script's cluster.
func (s *Script) Header() string {
	return fmt.Sprintf("# members=%d tls=%t%s", s.World.Members, s.World.TLS != nil, s.layoutSettings())
}

// layoutSettings returns the settings other than members and tls, each after a space.
func (s *Script) layoutSettings() (text string) {
	w := s.World
	if w.Etcd != "" {
		text += " etcd=" + w.Etcd
	}
	for _, site := range w.Sites {
		text += fmt.Sprintf(" site=%s=%s", site.Name, strings.Join(site.Machines, ","))
	}
	for _, trip := range w.RoundTrips {
		text += " rtt="
		if len(trip.Between) > 0 {
			text += strings.Join(trip.Between, ",") + "="
		}
		text += fmt.Sprintf("%gms", float64(trip.Micros)/1000)
	}
	if w.FsyncMicros != 0 {
		text += fmt.Sprintf(" fsync=%gms", float64(w.FsyncMicros)/1000)
	}
	if w.HeartbeatMillis != 0 {
		text += fmt.Sprint(" heartbeat-interval=", w.HeartbeatMillis)
	}
	if w.ElectionMillis != 0 {
		text += fmt.Sprint(" election-timeout=", w.ElectionMillis)
	}
	return text
}

// Machines returns the world of a topology. With another number of members than its own, it has that many machines that
// run etcd under systemd, one control plane node and one worker.
func Machines(topology string, members int) recording.World {
	world := recording.World{Topology: topology}
	if members == 0 || members == world.Size() {
		world.Members = world.Size()
		return world
	}
	world = recording.World{Members: members}
	for i := 1; i <= members; i++ {
		world.Layout = append(world.Layout, recording.Computer{
			Name: fmt.Sprint("etcd-", i), IP: fmt.Sprint("10.0.0.", 10+i), Role: recording.EtcdOnly, Member: i,
		})
	}
	world.Layout = append(world.Layout,
		recording.Computer{Name: "controlplane-1", IP: "10.0.0.21", Role: recording.ControlPlane},
		recording.Computer{Name: "node01", IP: "10.0.0.31", Role: recording.Worker})
	return world
}
