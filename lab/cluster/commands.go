package cluster

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"strings"
	"time"

	"quorumlab/lab/cluster/controlplane"
	"quorumlab/lab/etcd/client"
	"quorumlab/lab/etcd/curl"
	"quorumlab/lab/etcd/etcdctl"
	"quorumlab/lab/etcd/etcdutl"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/shell"
)

// buildShell gives the learner's shell its commands and environment.
func (w *World) buildShell() {
	config := shell.Config{
		Files:   w.files,
		Home:    home,
		HostEnv: w.etcd.Presets,
		Emit: func(e event.Event) {
			if e.Type == event.Exit {
				w.why.LineEnded(e.Session, e.N, e.Code)
			}
			w.Emit(e)
		},
		Starting: func(by shell.Author, host string, args []string) func() {
			if by.Line != "" && by.Unit == "" && w.OnLearnerCommand != nil {
				w.OnLearnerCommand(host, args)
			}
			return nil
		},
		Changed:  w.fleet.Record.Add,
		Affected: w.fleet.Record.Affected,
		Assigned: w.assigned,
		Exited:   w.why.CommandExited,
		Editing:  w.editing,
		Altering: w.altering,
		Ended: func() {
			w.etcd.FollowSnapshots()
			w.etcd.SyncDisks()
		},
		Keys: w.keys,
		Commands: map[string]shell.Command{
			"etcdctl": func(p *shell.Process) int {
				t := w.etcd.Tool(p)
				t.Preset = w.etcd.Presets(p.Host)
				return w.runClient(p, func(dial client.Dialer) int { return etcdctl.Run(t, dial, w.etcd.Saved) })
			},
			"etcdutl": w.etcd.Etcdutl,
			"lab":     labCommand{w}.run,
			"curl": func(p *shell.Process) int {
				resolve := w.resolve
				if m := w.fleet.Named(p.Host); m != nil {
					resolve = m.Resolve
				}
				use := w.why.Follow(p)
				return use.End(curl.Command(curl.Config{Origin: use.Origin(w.origin(p.Host), nil), Resolve: resolve})(p))
			},
		},
		Completers: map[string]shell.Completer{
			"etcdctl": etcdctl.Completer{}, "etcdutl": etcdutl.Completer{}, "lab": labCommand{w}, "curl": curl.Completer{Members: w.etcd.Names},
		},
		Sleep: time.Sleep,
		Now:   time.Now,
	}
	if w.config.HasComputers() {
		w.fleet.ConfigureShell(&config)
		maps.Copy(config.Completers, controlplane.Completers(w.keys))
	}
	w.shell, w.tools = shell.New(config), maps.Clone(config.Commands)
	maps.Copy(w.tools, config.Binaries)
	w.fleet.Shell = w.shell
}

// letTickEnd waits for the end of a tick in which a client had an answer. Whoever
// judges looks at the world when a tick ends, and so sees what another command of the
// same line has done before this one changes something else.
func (w *World) letTickEnd() {
	answered, ends := w.tickOf()
	if !answered {
		return
	}
	if !time.Now().Before(ends) { // the answer came as a tick ended, and belongs to the next one
		time.Sleep(time.Microsecond)
		_, ends = w.tickOf()
	}
	time.Sleep(time.Until(ends) + time.Microsecond)
}

// tickOf tells whether a client has had an answer in this tick, and when it ends.
func (w *World) tickOf() (answered bool, ends time.Time) {
	w.emitting.Lock()
	defer w.emitting.Unlock()
	return w.answered, w.born.Add(w.tickEnds)
}

// dialer makes clients that run on a host.
func (w *World) dialer(host string) client.Dialer { return client.NewDialer(w.origin(host)) }

func (w *World) origin(host string) client.Origin {
	origin := client.Origin{Host: w.desk, Emit: w.Emit, NextID: w.nextRequest}
	if c := w.fleet.Named(host); c != nil {
		origin.Host = c.Host
	} else if n := w.etcd.Node(host); n != nil {
		origin.Host = n.Machine.Host
	}
	origin.MemberAt = func(ip string) string { return w.etcd.MemberAt(host, ip) }
	return origin
}

// resolve is the machines' /etc.Hosts: localhost, and every machine by its name.
func (w *World) resolve(name string) (ip string, ok bool) {
	switch n := w.etcd.Node(name); {
	case name == "localhost":
		return "127.0.0.1", true
	case name == workstation:
		return w.desk.IP(), true
	case n != nil:
		return n.Machine.Address(), true
	}
	if c := w.fleet.Named(name); c != nil {
		return c.Address(), true
	}
	return "", false
}

// refuse tells that an input could not be carried out.
func (w *World) refuse(err error) {
	if err != nil {
		w.Emit(event.ErrorEvent{Text: err.Error()}.Flat())
	}
}

func (w *World) complete(in input) error {
	_, _, err := w.shell.Complete(in.Session, in.Text, in.Cursor)
	return err
}

// keysOffered bounds how many keys complete a word.
const keysOffered = 100

// keys offers committed keys, for completion.
func (w *World) keys(prefix string) []string {
	w.emitting.Lock()
	defer w.emitting.Unlock()
	keys := w.model.Keys(prefix)
	return keys[:min(len(keys), keysOffered)]
}

// click runs a `lab` line that was not typed but clicked, and shows it in the
// first terminal as if it had been.
func (w *World) click(text string) {
	w.Emit(event.EchoEvent{Session: 1, Text: "lab " + text}.Flat())
	code, output := w.runAs(shell.Author{Line: "lab " + text}, "lab "+text)
	if output != "" {
		stream := "out"
		if code != 0 {
			stream = "err"
		}
		w.Emit(event.OutputEvent{Session: 1, Stream: stream, Text: output}.Flat())
	}
}

func (w *World) runQuietly(script string) (int, string) { return w.runAs(shell.Author{}, script) }

// TraceScript is RunScript, and also emits a script event for each command that fails.
func (w *World) TraceScript(name, script string) (code int, output string) {
	var out strings.Builder
	stdio := shell.Stdio{Out: &out, Err: &out, Host: w.config.Shell}
	code = w.shell.RunTraced(context.Background(), script, stdio, func(e event.ScriptEvent) {
		e.Source = name
		w.Emit(e.Flat())
	})
	return code, out.String()
}

// PlaceFile writes a file and its directories as a setup script would. An empty host is the learner's first one.
func (w *World) PlaceFile(host, name string, mode int, data []byte) error {
	var out strings.Builder
	name = strings.ReplaceAll(name, "'", `'\''`)
	script := fmt.Sprintf(`mkdir -p '%s' && cat > '%s' && chmod %03o '%[2]s'`, path.Dir(name), name, mode)
	stdio := shell.Stdio{In: bytes.NewReader(data), Err: &out, Host: cmp.Or(host, w.config.Shell)}
	if w.shell.Run(context.Background(), script, stdio) != 0 {
		return errors.New(strings.TrimSpace(out.String()))
	}
	return nil
}

// RunShown runs a script without a session, and shows what it prints in the first terminal.
func (w *World) RunShown(ctx context.Context, script string) {
	w.shell.Run(ctx, script, shell.Stdio{Out: shown{w, "out"}, Err: shown{w, "err"}, Host: w.config.Shell})
}

// shown is one output stream of the first terminal.
type shown struct {
	world  *World
	stream string
}

func (s shown) Write(text []byte) (int, error) {
	s.world.Emit(event.OutputEvent{Session: 1, Stream: s.stream, Text: string(text)}.Flat())
	return len(text), nil
}

func (w *World) runAs(by shell.Author, script string) (int, string) {
	var out strings.Builder
	code := w.shell.Run(context.Background(), script, shell.Stdio{Out: &out, Err: &out, Host: w.config.Shell, Author: by})
	return code, out.String()
}
