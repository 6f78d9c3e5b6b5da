package up

import (
	"fmt"
	"strings"

	"quorumlab/lab/event"
	"quorumlab/lab/recording"
	"quorumlab/server/engine"
)

// Restore makes a session serve the data of a snapshot. The session imports the file, and types the commands of a
// restore before it opens its ports.
type Restore struct {
	File          []byte
	SkipHashCheck bool
	// ExportCertificates lets etcdctl in the lab's shell work without flags, for a user who has not asked for TLS.
	ExportCertificates bool
	// Record keeps the inputs, and with them the file, for [Session.Recording]. The page gets them in neither case.
	Record bool
	// Progress is told when the lab begins to read the file, and when the restore begins.
	Progress func(stage string)
	// Accept sees the file's import event. An error ends the session before the restore.
	Accept func(imported *event.Event) error

	imported event.Event
}

var imports = engine.EventTypes(event.Import)

func (r *Restore) see(line []byte) {
	if r != nil && engine.IsEvent(line, imports) {
		r.imported, _ = event.Decode(line) // the lab wrote it
	}
}

// importSnapshot runs the first tick, which the pieces of a file must precede.
func (s *Session) importSnapshot() error {
	r := s.options.Restore
	if r == nil {
		return nil
	}
	s.log.conceal(r.Record)
	r.Progress("Loading the snapshot")
	for _, piece := range recording.SnapshotInputs(r.File) {
		s.Input(piece.Data)
	}
	r.File = nil // the lab has its own copy
	if err := s.step(); err != nil {
		return err
	}
	return r.Accept(&r.imported)
}

// restoreSnapshot replaces the data of a cluster that is ready. The terminal sees none of the commands.
func (s *Session) restoreSnapshot() error {
	r := s.options.Restore
	if r == nil {
		return nil
	}
	r.Progress("Restoring the snapshot")
	var status int
	var output string
	var done bool
	defer func(terminal func(*event.Event)) { s.options.OnShell = terminal }(s.options.OnShell)
	s.options.OnShell = func(e *event.Event) {
		switch e.Type {
		case event.Output:
			output += e.Text
		case event.Exit:
			status = e.Code
		case event.Prompt:
			done = true
		}
	}
	for _, command := range r.commands(&s.options.World) {
		status, output, done = 0, "", false
		send(s, map[string]any{"type": "line", "text": command})
		for end := s.run.Ticks() + bootTicks; !done && s.run.Ticks() < end; {
			if err := s.step(); err != nil {
				return err
			}
		}
		if !done || status != 0 {
			return fmt.Errorf("the restore failed:\n$ %s\n%s", command, strings.TrimSpace(output))
		}
	}
	return nil
}

func (r *Restore) commands(world *recording.World) []string {
	var peers []string
	ready := "leader"
	for n := 1; n <= world.Size(); n++ {
		m := world.Machine(n)
		peers, ready = append(peers, m.Name+"="+m.Peer), ready+" and up("+m.Name+")"
	}
	commands := []string{"lab stop all && lab wipe all"}
	for n := 1; n <= world.Size(); n++ {
		m := world.Machine(n)
		command := fmt.Sprintf("etcdutl snapshot restore %s --name %s --initial-advertise-peer-urls %s "+
			"--initial-cluster %s --initial-cluster-token restore-1", recording.SnapshotName, m.Name, m.Peer,
			strings.Join(peers, ","))
		if r.SkipHashCheck {
			command += " --skip-hash-check"
		}
		commands = append(commands, command)
	}
	if r.ExportCertificates {
		commands = append(commands,
			"export ETCDCTL_CACERT=$PWD/certs/ca.crt ETCDCTL_CERT=$PWD/certs/client.crt ETCDCTL_KEY=$PWD/certs/client.key")
	}
	return append(commands, "lab start all && lab until '"+ready+"'")
}
