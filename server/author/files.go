package author

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"path/filepath"
	"strings"
	"testing/fstest"
	"time"

	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/observe/damage"
	"quorumlab/lab/recording"
)

type exerciseFile struct {
	Title    string
	Lesson   string
	Minutes  int
	Level    int
	Cluster  clusterField `yaml:",flow"`
	Start    string       `yaml:",omitempty"`
	Fault    string       `yaml:",omitempty"`
	Allow    allowField   `yaml:",omitempty"`
	AnyOrder bool         `yaml:"any_order"`
	Steps    []stepField
}

type clusterField struct {
	Members, Workers             int           `yaml:",omitempty"`
	Topology, Token, Epoch, Data string        `yaml:",omitempty"`
	Shell, Etcd                  string        `yaml:",omitempty"`
	Latency, Fsync               time.Duration `yaml:",omitempty"`
	SnapshotCount                uint64        `yaml:"snapshot_count,omitempty"`
	Sites, RTT                   []string      `yaml:",omitempty"`
	TLS                          any           `yaml:",omitempty"`
}

type allowField struct {
	Change, Delete []string            `yaml:",omitempty"`
	Broken         map[damage.Kind]any `yaml:",omitempty,flow"`
}

func allowOf(allow grader.Allow) allowField {
	field := allowField{allow.Change, allow.Delete, map[damage.Kind]any{}}
	for _, e := range allow.Broken {
		field.Broken[e.Kind] = valueOf(e)
	}
	return field
}

type stepField struct {
	ID, Title    string
	Until, Check string `yaml:",omitempty"`
	Hold         string
}

func clusterOf(w recording.World) clusterField {
	micros := func(n int64) time.Duration { return time.Duration(n) * time.Microsecond }
	c := clusterField{
		Workers: w.Workers, Topology: w.Topology, Data: w.Data, SnapshotCount: unless(w.SnapshotCount, 10000),
		Token: unless(w.Token, "etcd-cluster"), Epoch: unless(w.Epoch, recording.DefaultEpoch),
		Shell: unless(w.Shell, recording.Workstation), Latency: micros(unless(w.LatencyMicros, 5000)),
		Fsync: micros(unless(w.FsyncMicros, 1000)), Etcd: w.Etcd,
	}
	if w.Topology == "" {
		c.Members = w.Size()
	}
	if w.TLS != nil {
		c.TLS = true
		if *w.TLS != (recording.TLS{}) {
			c.TLS = recording.TLS{Server: cmp.Or(w.TLS.Server, "server"), Peer: cmp.Or(w.TLS.Peer, "peer")}
		}
	}
	for _, site := range w.Sites {
		c.Sites = append(c.Sites, site.Name+"="+strings.Join(site.Machines, ","))
	}
	for _, trip := range w.RoundTrips {
		c.RTT = append(c.RTT, strings.TrimPrefix(fmt.Sprint(strings.Join(trip.Between, ","), "=", micros(trip.Micros)), "="))
	}
	return c
}

// unless leaves a default value out.
func unless[T comparable](value, usual T) (none T) {
	if value == usual {
		return none
	}
	return value
}

func (d *Draft) steps() (steps []stepField) {
	goals := d.goals
	if len(goals) == 0 {
		unwritten := clause{until: `unmet("this step has no condition yet")`}
		goals = []goal{{id: "repaired", title: "Repair the cluster", clauses: []clause{unwritten}}}
	}
	uses := map[string]int{}
	for _, g := range goals {
		uses[g.id]++
		if uses[g.id] > 1 {
			g.id = fmt.Sprint(g.id, "-", uses[g.id])
		}
		var clauses []string
		for _, c := range g.clauses {
			if c.until != "" {
				clauses = append(clauses, c.until)
			}
		}
		// The hold keeps a process in a crash loop from passing.
		steps = append(steps, stepField{g.id, g.title, strings.Join(clauses, " and\n"), g.check, "5s"})
	}
	return steps
}

// Files returns a filesystem with the exercise's directory.
func (d *Draft) Files() fs.FS {
	w := scriptWriter{home: d.history.home, defined: map[string][]definition{}}
	text := bytes.NewBufferString("# yaml-language-server: $schema=../exercise.schema.json\n")
	encoder := yaml.NewEncoder(text)
	encoder.SetIndent(2)
	_ = encoder.Encode(exerciseFile{ // these types always encode
		Title: d.Title, Lesson: d.Lesson, Minutes: 10, Level: 3, Cluster: clusterOf(d.world),
		Start: w.write(d.start, true), Fault: w.write(d.fault, true), Allow: allowOf(d.allow),
		AnyOrder: true, Steps: d.steps(),
	})
	task := "Something is wrong with this cluster. Find the cause, and repair it.\n"
	if len(d.goals) > 0 {
		task += "\nWhen you finish:\n\n- " + strings.Join(d.Goals(), "\n- ") + "\n"
	}
	id := filepath.Base(d.Dir)
	return fstest.MapFS{
		id + "/exercise.yaml": {Data: text.Bytes()},
		id + "/task.md":       {Data: []byte(task)},
		id + "/solution.sh":   {Data: []byte(w.write(d.solution, false))},
	}
}

func (d *Draft) load() (*exercises.Exercise, error) {
	return exercises.Folder{FS: d.Files(), Name: filepath.Dir(d.Dir)}.LoadOne(filepath.Base(d.Dir))
}
