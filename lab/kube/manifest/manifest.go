// Package manifest reads the pods that a kubelet runs from files, holds them to what
// the API asks of a pod, and tells which file of the machine a container means by a
// path.
package manifest

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"
	"time"

	yaml "go.yaml.in/yaml/v2"
)

// Pod is a static pod, as far as a machine of the lab has what it asks for.
type Pod struct {
	APIVersion string `yaml:"apiVersion"`
	Kind       string `yaml:"kind"`
	Metadata   struct {
		Name      string `yaml:"name"`
		Namespace string `yaml:"namespace"`
	} `yaml:"metadata"`
	Spec struct {
		Containers []*Container `yaml:"containers"`
		Volumes    []Volume     `yaml:"volumes"`

		RestartPolicy string `yaml:"restartPolicy"`
	} `yaml:"spec"`

	// UID is made of the file: a pod whose file has changed is another pod.
	UID string `yaml:"-"`
	// Text is the file; a pod of the API server has none.
	Text []byte `yaml:"-"`
}

// Static tells whether a kubelet runs the pod because of a file.
func (p *Pod) Static() bool { return p.Text != nil }

// Container is one program of a pod.
type Container struct {
	Name     string   `yaml:"name"`
	Image    string   `yaml:"image"`
	Command  []string `yaml:"command"`
	Args     []string `yaml:"args"`
	Mounts   []Mount  `yaml:"volumeMounts"`
	Ports    []Port   `yaml:"ports"`
	Liveness *Probe   `yaml:"livenessProbe"`
	Startup  *Probe   `yaml:"startupProbe"`
	Ready    *Probe   `yaml:"readinessProbe"`

	// Part is the list of a pod of the API server that it stands in; "" is that of all pods.
	Part string `yaml:"-"`
	// Stays tells that it goes on, though it stands among those that begin.
	Stays bool `yaml:"-"`
}

// Mount puts a volume at a path of the container.
type Mount struct {
	Path     string `yaml:"mountPath"`
	Name     string `yaml:"name"`
	ReadOnly bool   `yaml:"readOnly"`
}

// Port has a name that probes can use.
type Port struct {
	Name   string `yaml:"name"`
	Number int    `yaml:"containerPort"`
}

// Volume is a directory of the machine, or an empty one.
type Volume struct {
	Name     string `yaml:"name"`
	HostPath *struct {
		Path string `yaml:"path"`
		Type string `yaml:"type"`
	} `yaml:"hostPath"`
}

// Probe asks a container over HTTP how it is.
type Probe struct {
	HTTPGet struct {
		Path string `yaml:"path"`
		Port string `yaml:"port"`
	} `yaml:"httpGet"`
	InitialDelay int `yaml:"initialDelaySeconds"`
	Period       int `yaml:"periodSeconds"`
	Failures     int `yaml:"failureThreshold"`
}

// Every is the time between two questions.
func (p *Probe) Every() time.Duration { return time.Duration(max(p.Period, 1)) * time.Second }

// Port is the number of the port that a probe asks; 0 if there is none.
func (c *Container) Port(p *Probe) int {
	if n, err := strconv.Atoi(p.HTTPGet.Port); err == nil {
		return n
	}
	for _, port := range c.Ports {
		if port.Name == p.HTTPGet.Port {
			return port.Number
		}
	}
	return 0
}

// Read reads a file. Its errors are the kubelet's: the file's name stands before them
// in its log.
func Read(text []byte, file, node string) (*Pod, error) {
	p := new(Pod)
	if err := yaml.Unmarshal(text, p); err != nil {
		return nil, fmt.Errorf("%s: couldn't parse as pod(%s), please check config file", file, plain(err))
	}
	switch {
	case p.Kind == "":
		return nil, fmt.Errorf("%s: couldn't parse as pod(Object 'Kind' is missing in '%.60s'), please check config file", file, text)
	case p.Kind != "Pod":
		return nil, fmt.Errorf("%s: couldn't parse as pod(object is not a pod: %s), please check config file", file, p.Kind)
	case p.APIVersion != "v1":
		return nil, fmt.Errorf(`%s: couldn't parse as pod(no kind "Pod" is registered for version %q), please check config file`, file, p.APIVersion)
	}
	if p.Metadata.Namespace == "" {
		p.Metadata.Namespace = "default"
	}
	sum := sha256.Sum256(fmt.Appendf(text, "host:%sfile:%s", node, file))
	p.UID, p.Text = hex.EncodeToString(sum[:16]), text
	if err := p.check(); err != nil {
		return nil, fmt.Errorf("%s: invalid pod: %w", file, err)
	}
	return p, nil
}

// plain leaves out the Go types that yaml names.
func plain(err error) string {
	text := strings.Join(strings.Fields(err.Error()), " ")
	text, _, _ = strings.Cut(text, " into ")
	return text
}

// check wants what a machine cannot do without, in the API's words.
func (p *Pod) check() error {
	var problems []error
	wrong := func(format string, args ...any) { problems = append(problems, fmt.Errorf(format, args...)) }
	if p.Metadata.Name == "" {
		wrong("metadata.name: Required value: name or generateName is required")
	}
	if len(p.Spec.Containers) == 0 {
		wrong("spec.containers: Required value")
	}
	volumes := map[string]bool{}
	for i, v := range p.Spec.Volumes {
		if v.Name == "" {
			wrong("spec.volumes[%d].name: Required value", i)
		}
		if v.HostPath != nil && v.HostPath.Path == "" {
			wrong("spec.volumes[%d].hostPath.path: Required value", i)
		}
		volumes[v.Name] = true
	}
	for i, c := range p.Spec.Containers {
		at := fmt.Sprintf("spec.containers[%d]", i)
		if c == nil || c.Name == "" {
			wrong("%s.name: Required value", at)
			continue
		}
		if c.Image == "" {
			wrong("%s.image: Required value", at)
		}
		for j, m := range c.Mounts {
			if !volumes[m.Name] {
				wrong("%s.volumeMounts[%d].name: Not found: %q", at, j, m.Name)
			}
			if m.Path == "" {
				wrong("%s.volumeMounts[%d].mountPath: Required value", at, j)
			}
		}
	}
	return errors.Join(problems...)
}

// Volume finds a volume; the pod was checked, so it is there.
func (p *Pod) Volume(name string) *Volume {
	for i := range p.Spec.Volumes {
		if p.Spec.Volumes[i].Name == name {
			return &p.Spec.Volumes[i]
		}
	}
	return nil
}

// Place tells where on the machine a container finds a path: below the volume that is
// mounted there, or in its own files, which lie at own and go with it.
func (p *Pod) Place(c *Container, own, name string) string {
	name = path.Clean("/" + name)
	best, at := "", ""
	for _, m := range c.Mounts {
		mount := path.Clean("/" + m.Path)
		if name != mount && !strings.HasPrefix(name, strings.TrimSuffix(mount, "/")+"/") || len(mount) < len(best) {
			continue
		}
		best = mount
		if v := p.Volume(m.Name); v.HostPath != nil {
			at = path.Join(v.HostPath.Path, strings.TrimPrefix(name, mount))
		} else {
			at = path.Join(own, "volumes", m.Name, strings.TrimPrefix(name, mount))
		}
	}
	if best == "" {
		return path.Join(own, "rootfs", name)
	}
	return at
}
