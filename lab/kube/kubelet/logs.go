package kubelet

import (
	"io/fs"
	"path"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
)

// Logs is the folder of containers' logs, /var/log/pods: a folder for each pod, one in it
// for each container, and there a file for each time that it ran.
type Logs struct {
	files.Generated
	Kubelet *Kubelet
	Flat    bool // /var/log/containers, which has them all without folders
}

// content gives the log files there are, by their paths below the folder.
func (l Logs) content() map[string]*container {
	all := map[string]*container{}
	for _, c := range l.Kubelet.all() {
		name := strings.TrimPrefix(c.logPath(), "/var/log/pods/")
		if l.Flat {
			name = c.pod.name + "_" + c.pod.Metadata.Namespace + "_" + c.Name + "-" + c.ID + ".log"
		}
		all[name] = c
	}
	return all
}

// Stat implements files.Tree.
func (l Logs) Stat(name string) (files.Entry, error) {
	if name == "." {
		return files.Entry{Name: map[bool]string{false: "pods", true: "containers"}[l.Flat], Mode: fs.ModeDir | 0o755, Time: time.Now(), Owner: "root"}, nil
	}
	for file, c := range l.content() {
		if file == name {
			text := c.text()
			return files.Entry{Name: path.Base(name), Mode: 0o640, Bytes: int64(len(text)), Time: time.Now(), Owner: "root"}, nil
		}
		if strings.HasPrefix(file, name+"/") {
			return files.Entry{Name: path.Base(name), Mode: fs.ModeDir | 0o755, Time: c.Created, Owner: "root"}, nil
		}
	}
	return files.Entry{}, fs.ErrNotExist
}

// List implements files.Tree.
func (l Logs) List(name string) ([]files.Entry, error) {
	seen := map[string]bool{}
	var entries []files.Entry
	for file := range l.content() {
		rest, inside := strings.CutPrefix(file, strings.TrimPrefix(name+"/", "./"))
		if !inside {
			continue
		}
		next, _, _ := strings.Cut(rest, "/")
		if seen[next] {
			continue
		}
		seen[next] = true
		entry, err := l.Stat(path.Join(name, next))
		if err != nil {
			return nil, err
		}
		entries = append(entries, entry)
	}
	return entries, nil
}

// Read implements files.Tree.
func (l Logs) Read(name string) ([]byte, error) {
	if c := l.content()[name]; c != nil {
		return c.text(), nil
	}
	return nil, fs.ErrNotExist
}

// text is a log as the container runtime writes it.
func (c *container) text() []byte {
	var b []byte
	lines, _ := c.from(0)
	for _, l := range lines {
		b = append(l.when.UTC().AppendFormat(b, "2006-01-02T15:04:05.000000000Z07:00"), " stderr F "...)
		b = append(append(b, l.text...), '\n')
	}
	return b
}
