package machine

import (
	"hash/fnv"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/machine/nettools"
	"quorumlab/lab/machine/shell"
)

// This file answers whether a restart or a reboot would find what the previous one found. It compares contents, so an
// edit that was undone does not count. An unnecessary "changed" only costs a restart.

const (
	// These bound the work for one configuration.
	maxConfigurationFiles = 256
	maxConfigurationBytes = 64 << 10
	// bootTime is how long after a boot a service's network settings count as made by that boot.
	bootTime = 5 * time.Second
)

// configuration is what a start depends on: a text, such as a unit, and every file that it names, directly or through
// other files.
type configuration struct {
	text  string
	files map[string]fileState
}

type fileState struct {
	directory, executable bool
	owner                 string
	hash                  uint64
}

// bootConfiguration is what a machine's latest reboot found, and the network settings that it produced.
type bootConfiguration struct {
	configuration
	network []nettools.Setting
}

// namedPaths returns the absolute paths in a text.
func namedPaths(text string) (paths []string) {
	if strings.HasPrefix(text, "-----BEGIN") {
		return nil
	}
	separates := func(r rune) bool { return r <= ' ' || strings.ContainsRune(`="',;:<>()[]{}|&`, r) }
	for word := range strings.FieldsFuncSeq(text, separates) {
		word = strings.TrimLeft(word, "-+!@") // systemd's prefixes
		if strings.HasPrefix(word, "/") && !strings.HasPrefix(word, "//") {
			paths = append(paths, path.Clean(word))
		}
	}
	return paths
}

// isOutput reports whether a path is one that programs write to.
func isOutput(file string) bool {
	return strings.HasPrefix(file, "/var/log/") || strings.HasPrefix(file, "/dev/") || path.Ext(file) == ".log"
}

// readConfiguration follows the paths in some texts. place maps a path to the machine's. If listed is set, a directory
// under /etc stands for its files.
func (m *Machine) readConfiguration(texts string, place func(string) string, listed bool) map[string]fileState {
	found := map[string]fileState{}
	for queue := namedPaths(texts); len(queue) > 0 && len(found) < maxConfigurationFiles; queue = queue[1:] {
		file := place(queue[0])
		if _, seen := found[file]; seen || isOutput(file) {
			continue
		}
		entry, err := m.files.Stat(file)
		if err != nil {
			continue
		}
		state := fileState{directory: entry.IsDir()}
		if owner, _, _ := strings.Cut(entry.Owner, ":"); owner != "root" {
			state.owner = owner
		}
		_, _, mounted := m.files.Mounted(file) // such as a database, which changes constantly
		switch {
		case mounted:
		case state.directory && listed && strings.HasPrefix(file, "/etc/"):
			queue = append(queue, m.files.Glob(file+"/*")...)
		case entry.Mode.IsRegular() && entry.Bytes <= maxConfigurationBytes:
			content, _ := m.files.ReadFile(file) // an unreadable file counts as empty
			hash := fnv.New64a()
			hash.Write(content)
			state.hash = hash.Sum64()
			state.executable = entry.Mode&0o111 != 0
			queue = append(queue, namedPaths(string(content))...)
		}
		found[file] = state
	}
	return found
}

// changedFile returns a file that differs between two configurations, or "". It ignores what services have written.
func (m *Machine) changedFile(before, now configuration) string {
	names := slices.Concat(slices.Sorted(maps.Keys(before.files)), slices.Sorted(maps.Keys(now.files)))
	unnamed := "" // it may only have been named by a file that changed
	for _, file := range names {
		old, existed := before.files[file]
		current, exists := now.files[file]
		switch {
		case existed == exists && old == current:
		case !existed && current.directory:
		case m.Fleet.Record.OfFile(m.Name(), file).By.Unit != "":
		case existed && exists:
			return file
		case unnamed == "":
			unnamed = file
		}
	}
	return unnamed
}

// processConfiguration reads the configuration of a process, given the text of its unit.
func (m *Machine) processConfiguration(s shell.ProgramStart, unitText string) configuration {
	texts := strings.Join(slices.Concat([]string{unitText}, s.Args, s.Environ), "\n")
	return configuration{unitText, m.readConfiguration(texts, s.Path, false)}
}

func (m *Machine) bootConfiguration() configuration {
	text := m.Systemd.BootText()
	cron := " /etc/crontab /etc/cron.d " + strings.Join(m.parts(crontabDir), " ")
	return configuration{text, m.readConfiguration(text+cron, path.Clean, true)}
}

// noteBoot runs before the services of a reboot start.
func (m *Machine) noteBoot() {
	m.booted.Store(&bootConfiguration{m.bootConfiguration(), m.stack.Settings()})
}

// noteNetwork runs after a command has changed the network settings.
func (m *Machine) noteNetwork(by shell.Author, settings []nettools.Setting) {
	m.mu.Lock()
	booting := time.Since(m.bootedAt) <= bootTime
	m.mu.Unlock()
	if boot := m.booted.Load(); boot != nil && booting && by.Unit != "" {
		m.booted.Store(&bootConfiguration{boot.configuration, settings})
	}
}

// Service returns the process of a systemd service, or else of a container that runs the program with that name. It
// returns nil if neither is running.
func (m *Machine) Service(name string) *Process {
	for _, p := range m.Processes() {
		if p.Unit == name+".service" || p.Image != "" && p.Name == name {
			return p
		}
	}
	return nil
}

// ChangedSinceStart says what a restart of a process would find changed, as a clause, or returns "".
func (m *Machine) ChangedSinceStart(p *Process) string {
	if p.configured.files == nil {
		return ""
	}
	unitText := ""
	if p.UnitText != "" {
		unitText = m.Systemd.UnitText(p.Unit)
	}
	if unitText != p.configured.text {
		return p.Unit + " has changed"
	}
	if file := m.changedFile(p.configured, m.processConfiguration(p.ProgramStart, unitText)); file != "" {
		return file + " has changed"
	}
	for _, address := range p.addresses {
		if !m.HasAddress(address) {
			return "the address " + address + " was removed"
		}
	}
	return ""
}

// ChangedSinceBoot says why the next boot may differ from the machine's present state, as a clause, or returns "".
func (m *Machine) ChangedSinceBoot() string {
	boot := m.booted.Load()
	if boot == nil {
		return "it has not been rebooted"
	}
	now := m.bootConfiguration()
	if now.text != boot.text {
		return "the units that start at boot, or their settings, have changed"
	}
	if file := m.changedFile(boot.configuration, now); file != "" {
		return file + " has changed"
	}
	if !slices.Equal(m.stack.Settings(), boot.network) {
		return "its network settings have changed"
	}
	for _, p := range m.Processes() { // it may have been restarted with an edit that was then undone
		if change := m.ChangedSinceStart(p); change != "" {
			return change
		}
	}
	return ""
}
