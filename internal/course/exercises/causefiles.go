package exercises

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/course/courseyaml"
	"quorumlab/lab/recording"
)

var (
	declaresIncident = regexp.MustCompile(`(?m)(^|[{,]) *["']?kind["']? *: *["']?incident\b`)
	incidentMembers  = []string{"m1", "m2", "m3"}
)

// causeVariations returns the variables that every cause has, or nil if the file does not describe a cause.
// The root of a text with a syntax error is zero.
func causeVariations(text []byte, root *yaml.Node) []variation {
	// A file with errors still gets its placeholders, so that the reader reports the real error.
	isCause := courseyaml.Field(root, "kind").Value == Incident || root.IsZero() && declaresIncident.Match(text)
	if !isCause {
		return nil
	}
	listed := courseyaml.Field(courseyaml.Field(root, "incident"), "topologies").Content
	topologies := slices.DeleteFunc(slices.Clone(incidentTopologies), func(name string) bool {
		return !slices.ContainsFunc(listed, func(n *yaml.Node) bool { return n.Value == name })
	})
	if len(topologies) == 0 {
		topologies = incidentTopologies
	}
	return []variation{{"topology", topologies}, {"member", incidentMembers}}
}

const (
	etcdManifest  = "/etc/kubernetes/manifests/etcd.yaml"
	stopStaticPod = "mv " + etcdManifest + " /root/; sleep 3; while crictl ps | grep -qw etcd; do sleep 1; done"
	runStaticPod  = "mv /root/etcd.yaml " + etcdManifest
)

// etcdCommands are the placeholders that depend on how etcd is supervised. They contain no quotes.
var etcdCommands = map[string]choice{
	recording.Stacked: {
		"config": etcdManifest, "stop": stopStaticPod, "start": runStaticPod, "restart": stopStaticPod + "; " + runStaticPod,
		"logs": "crictl logs $(crictl ps -a --name etcd -q | head -1) 2>&1",
	},
	recording.External: {
		"config": "/etc/etcd/etcd.env", "stop": "systemctl stop etcd", "start": "systemctl start --no-block etcd",
		"restart": "systemctl restart --no-block etcd", "logs": "journalctl -u etcd --no-pager",
	},
}

// addMachines adds the placeholders that follow from a cause's topology and member.
func (c choice) addMachines() {
	world := recording.World{Topology: c["topology"]}
	faulty := slices.Index(incidentMembers, c["member"])
	var hosts, controlPlanes, endpoints []string
	for _, m := range world.Computers() {
		if m.Role == recording.ControlPlane {
			controlPlanes = append(controlPlanes, m.Name)
		}
		if m.Member == 0 {
			continue
		}
		hosts, endpoints = append(hosts, m.Name), append(endpoints, fmt.Sprintf("https://%s:%d", m.IP, recording.ClientPort))
		role := []string{"host", "peer", "third"}[(m.Member-1-faulty+3)%3]
		prefix := strings.TrimPrefix(role+"_", "host_")
		c[role], c[prefix+"ip"], c[prefix+"member"] = m.Name, m.IP, incidentMembers[m.Member-1]
	}
	c["hosts"], c["control_planes"] = strings.Join(hosts, " "), strings.Join(controlPlanes, " ")
	c["endpoints"] = strings.Join(endpoints, ",")
	maps.Copy(c, etcdCommands[world.Topology])
}

func isMachinePlaceholder(name string) bool {
	c := choice{"topology": incidentTopologies[0], "member": incidentMembers[0]}
	c.addMachines()
	return c[name] != ""
}

// readCauseFiles reads the files beside the exercise.yaml of a cause.
func (r *reader) readCauseFiles() {
	e := r.exercise
	if r.exists("task.md") || e.Cause != nil && e.Cause.confirm != "" && !slices.Contains(detectedSymptoms, e.Cause.Symptom) {
		e.Task = r.text("task.md", "the user's complaint")
	}
	e.Solution = r.text(r.forTopology("solution"), "a reference repair for the "+r.choice["topology"]+" topology")
	e.Alternatives, e.Wrong = r.causeScripts("alternatives"), r.causeScripts("wrong")
	for i := range e.Wrong {
		e.Wrong[i].StopsAt = grader.RepairStep
	}
}

func (r *reader) exists(name string) bool {
	_, err := fs.Stat(r.folder.FS, r.file(name))
	return !errors.Is(err, fs.ErrNotExist)
}

// forTopology returns NAME.TOPOLOGY.sh if that file exists, and otherwise NAME.sh.
func (r *reader) forTopology(name string) string {
	if specific := name + "." + r.choice["topology"] + ".sh"; r.exists(specific) {
		return specific
	}
	return name + ".sh"
}

// causeScripts returns the same names for every variant. A script that is only for another topology has no text.
func (r *reader) causeScripts(dir string) (all []Script) {
	for _, s := range r.scripts(dir) {
		for _, topology := range incidentTopologies {
			s.Name = strings.TrimSuffix(s.Name, "."+topology)
		}
		if slices.ContainsFunc(all, func(other Script) bool { return other.Name == s.Name }) {
			continue
		}
		text, _ := fs.ReadFile(r.folder.FS, r.file(r.forTopology(path.Join(dir, s.Name)))) // scripts reported any error
		all = append(all, Script{Name: s.Name, Text: string(r.choice.fill(text))})
	}
	return all
}
