package registry

import (
	"bytes"
	_ "embed" // cluster.txt
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// recorded are the objects of a small cluster that kubeadm set up (Kubernetes 1.35.12), as its
// API server gave them, one a line; the roles and bindings among them are the defaults that
// every Kubernetes has (Apache-2.0). What differs from one world to the next stands between
// tildes, which no object has:
//
//	~uKIND/NAMESPACE/NAME~   the uid of an object (and ~xTEXT~ 64 digits, ~mTEXT~ 32)
//	~t12~                    the twelfth second of the cluster; ~T12~ with its microseconds
//	~w1~ ~h1~ ~p1.3~         a worker's name, its address, and the address of a pod there
//	~ca~ and the like        what Machines says
//
// A line that begins with ~each~, ~plane~ or ~worker~ is there for every such node, with its
// ~N~ame, ~I~P and pod ~C~IDR. A line of fields between tabs is an event.
//
//go:embed cluster.txt
var recorded string

// Machines are what a cluster of kubeadm runs on.
type Machines struct {
	ControlPlanes, Workers []Node
	Server                 string // HOST:PORT at which everybody finds an API server
	Etcd                   string // what kubeadm's configuration says below etcd
	CA, FrontProxyCA       []byte // PEM
	Now                    time.Time
}

// age is how long a cluster has been there when a world begins.
const age = 15 * time.Minute

// EventsLast is how long events are kept, since the cluster began.
const EventsLast = time.Hour

// EventsLeft is how much longer those are that are there at first.
const EventsLeft = EventsLast - age

// Began is when the pods of the control plane began.
func (m *Machines) Began() time.Time { return m.at("3") }

// NodeUID is that of a node that a fresh cluster has.
func NodeUID(name string) string { return uid("Node//" + name) }

// EphemeralStorage returns the quantities that a kubelet reports for a disk of whole gibibytes. Pods cannot have the
// default eviction threshold of 10%, which the kubelet stores as a float32.
func EphemeralStorage(diskBytes int64) (capacity, allocatable string) {
	threshold := int64(float64(diskBytes) * float64(float32(0.1)))
	return fmt.Sprintf("%dGi", diskBytes>>30), strconv.FormatInt(diskBytes-threshold, 10)
}

// Begin gives the objects that a fresh cluster has, in an order in which nothing comes before
// its owner. The pods of the control plane are not among them: kubelets make these of their
// manifests.
func (m *Machines) Begin() (all []Object) {
	nodes := append(append([]Node(nil), m.ControlPlanes...), m.Workers...)
	for line := range strings.Lines(recorded) {
		line = strings.TrimSuffix(line, "\n")
		var among []Node
		from := 0
		switch {
		case strings.HasPrefix(line, "~each~"):
			among = nodes
		case strings.HasPrefix(line, "~plane~"):
			among = m.ControlPlanes
		case strings.HasPrefix(line, "~worker~"):
			among, from = m.Workers, len(m.ControlPlanes)
		default:
			all = append(all, m.object(line))
			continue
		}
		_, line, _ = strings.Cut(line[1:], "~")
		for i, node := range among {
			fill := strings.NewReplacer("~N~", node.Name, "~I~", node.IP, "~C~", cidr(from+i)+"0/24", "~s~", suffix(5, "proxy", node.Name), "~a~", suffix(5, "access", node.Name))
			all = append(all, m.object(strings.TrimPrefix(fill.Replace(line), "\t")))
		}
	}
	return all
}

// cidr is what the addresses of a node's pods begin with.
func cidr(node int) string { return fmt.Sprintf("10.244.%d.", node) }

// object makes one of a line.
func (m *Machines) object(line string) Object {
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(line, "~")
		b.WriteString(before)
		if !found {
			break
		}
		var token string
		token, line, _ = strings.Cut(rest, "~")
		b.WriteString(m.value(token))
	}
	text := b.String()
	if event, ok := strings.CutPrefix(text, "!\t"); ok {
		return m.event(strings.Split(event, "\t"))
	}
	kind, version := field(text, "kind"), field(text, "apiVersion")
	t := resource.OfKind(version, kind)
	return Object{Key: t.Key(field(text, "namespace"), field(text, "name")), Value: text}
}

// field reads a text of the beginning of an object, before its labels.
func field(text, name string) string {
	head, _, _ := strings.Cut(text, `"creationTimestamp"`)
	_, rest, _ := strings.Cut(head, `"`+name+`":"`)
	value, _, _ := strings.Cut(rest, `"`)
	return value
}

// value is what stands for a token.
func (m *Machines) value(token string) string {
	switch token {
	case "ca":
		return quoted(m.CA)
	case "front":
		return quoted(m.FrontProxyCA)
	case "ca64":
		return base64.StdEncoding.EncodeToString(m.CA)
	case "server":
		return m.Server
	case "etcd":
		return quoted([]byte(m.Etcd))
	case "disk":
		capacity, _ := EphemeralStorage(files.DiskBytes)
		return capacity
	case "allocatable":
		_, allocatable := EphemeralStorage(files.DiskBytes)
		return allocatable
	case "count":
		return strconv.Itoa(len(m.ControlPlanes) + len(m.Workers))
	case "apis", "slices":
		form := map[string]string{"apis": `{"ip":%q}`, "slices": `{"addresses":[%q],"conditions":{"ready":true}}`}[token]
		var parts []string
		for _, node := range m.ControlPlanes {
			parts = append(parts, fmt.Sprintf(form, node.IP))
		}
		return strings.Join(parts, ",")
	}
	rest := token[1:]
	switch token[0] {
	case 'u':
		return uid(rest)
	case 'x', 'm':
		return hex.EncodeToString([]byte(uid(rest) + uid(token)))[:map[byte]int{'x': 64, 'm': 32}[token[0]]]
	case 't':
		return object.Seconds(m.at(rest))
	case 'T':
		return object.Micros(m.at(rest))
	}
	// A worker of the recording, which had two. A single one has the pods of both.
	number, pod, _ := strings.Cut(rest, ".")
	n, _ := strconv.Atoi(number)
	worker := (n - 1) % len(m.Workers)
	switch token[0] {
	case 'w':
		return m.Workers[worker].Name
	case 'h':
		return m.Workers[worker].IP
	}
	last, _ := strconv.Atoi(pod)
	if worker != n-1 {
		last += 5
	}
	return cidr(len(m.ControlPlanes)+worker) + strconv.Itoa(last)
}

// at is a second of the cluster's time.
func (m *Machines) at(seconds string) time.Time {
	n, _ := strconv.Atoi(seconds)
	return m.Now.Add(time.Duration(n)*time.Second - age)
}

// quoted is a text as it stands within a JSON string.
func quoted(text []byte) string {
	b, err := json.Marshal(string(text))
	if err != nil {
		panic(err) // a text
	}
	return string(bytes.Trim(b, `"`))
}

// event makes one of: second, kind, namespace, name, type, reason, program[@machine], message, field.
func (m *Machines) event(f []string) Object {
	about := object.Map{"kind": f[1], "apiVersion": "v1", "name": f[3], "uid": uid(f[1] + "/" + f[2] + "/" + f[3])}
	if f[1] == "Deployment" || f[1] == "ReplicaSet" || f[1] == "DaemonSet" {
		about["apiVersion"] = "apps/v1"
	}
	if f[2] != "" {
		about["namespace"] = f[2]
	}
	source, host, _ := strings.Cut(f[6], "@")
	at := m.at(f[0])
	o := object.Happening{Reason: f[5], Message: f[7], Source: source, Host: host, Field: f[8]}.Event(about, at)
	o.Set(object.Seconds(at), "metadata", "creationTimestamp")
	o.Set(uid(o.Name()), "metadata", "uid")
	return Object{Key: "/registry/events/" + o.Namespace() + "/" + o.Name(), Value: string(o.Encode()), Event: true}
}
