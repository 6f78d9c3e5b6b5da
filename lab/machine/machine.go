package machine

import (
	"context"
	"errors"
	"io/fs"
	"net/netip"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"quorumlab/lab/disk"
	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
	"quorumlab/lab/machine/nettools"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/machine/systemd"
	"quorumlab/lab/network"
	"quorumlab/lab/recording"
)

// rebootTime is how long a machine stays off during a reboot.
const rebootTime = 10 * time.Second

// Machine is one simulated machine. It is safe for concurrent use.
type Machine struct {
	Fleet   *Fleet
	Role    recording.Role // a label for the cluster diagram; it does not limit what the machine can run
	Host    *network.Host
	Disk    *disk.Disk
	Systemd *systemd.Manager // nil without an operating system; see Fleet.Attach

	files       *files.FS
	stack       *nettools.Stack
	locks       sync.Map     // the files that flock holds
	cronBoot    atomic.Int64 // the boot for which cron has run the @reboot jobs
	loadChanged atomic.Bool  // a bulk write has started or ended since SyncDisk

	booted atomic.Pointer[bootConfiguration] // nil until the first reboot

	mu         sync.Mutex
	powered    bool
	uptime     context.Context // cancelled when the power goes off
	cutPower   context.CancelCauseFunc
	bootedAt   time.Time
	bootStats  disk.Stats
	boots      int
	lastPID    int
	processes  []*Process
	onPowerOff []func()
	onBoot     []func()
	clockSet   chan struct{} // closed and replaced when the clock is set
}

// Name returns the host name.
func (m *Machine) Name() string { return m.Host.Name() }

// Address returns the primary IP address.
func (m *Machine) Address() string { return m.Host.IP() }

// AddAddress assigns a secondary address to the network interface, and reports false if it already has it.
func (m *Machine) AddAddress(address netip.Prefix) bool { return m.stack.AddAddress(address) }

// RemoveAddress undoes AddAddress, and reports whether the interface had the address.
func (m *Machine) RemoveAddress(ip string) bool { return m.stack.RemoveAddress(ip) }

// Network returns the machine's firewall, traffic control and routes. It is nil without an operating system.
func (m *Machine) Network() *nettools.Stack { return m.stack }

// HasAddress reports whether an IP address is one of the machine's own.
func (m *Machine) HasAddress(ip string) bool {
	return strings.HasPrefix(ip, "127.") || slices.Contains(m.Host.Addresses(), ip)
}

// Files returns the machine's filesystem.
func (m *Machine) Files() *files.FS { return m.files }

// Now returns the time on the machine's wall clock.
func (m *Machine) Now() time.Time { return m.Host.Now() }

// WriteFile writes a file and creates its parent directories.
func (m *Machine) WriteFile(name string, data []byte, mode fs.FileMode) error {
	return errors.Join(m.files.MkdirAll(path.Dir(name), 0o755), m.files.WriteFile(name, data, mode))
}

// Symlink creates a symbolic link and its parent directories.
func (m *Machine) Symlink(target, name string) error {
	return errors.Join(m.files.MkdirAll(path.Dir(name), 0o755), m.files.Symlink(target, name))
}

// Resolve looks up a host name in /etc/hosts and then among the machines. An IP address resolves to itself.
func (m *Machine) Resolve(name string) (ip string, ok bool) {
	if _, err := netip.ParseAddr(name); err == nil {
		return name, true
	}
	if name == "localhost" {
		return "127.0.0.1", true
	}
	hosts, _ := m.files.ReadFile("/etc/hosts") // a missing file has no entries
	for line := range strings.Lines(string(hosts)) {
		line, _, _ = strings.Cut(line, "#")
		if words := strings.Fields(line); len(words) > 1 && slices.Contains(words[1:], name) {
			return words[0], true
		}
	}
	if other := m.Fleet.Named(name); other != nil {
		return other.Address(), true
	}
	return "", false
}

// Powered reports whether the machine is on.
func (m *Machine) Powered() bool { return m.bootCount() > 0 }

// bootCount returns how many times the machine has booted, or 0 while it is off.
func (m *Machine) bootCount() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.powered {
		return 0
	}
	return m.boots
}

// Boot powers the machine on and starts its enabled services. It does nothing if the machine is on, or if its site has
// no power.
func (m *Machine) Boot() {
	if m.Fleet.Sites.RequirePower(m.Name()) != nil {
		return
	}
	m.mu.Lock()
	if m.powered {
		m.mu.Unlock()
		return
	}
	m.powered, m.bootedAt, m.bootStats = true, time.Now(), m.Disk.Stats()
	m.uptime, m.cutPower = context.WithCancelCause(context.Background())
	m.boots++
	hooks, again := m.onBoot, m.boots > 1
	m.mu.Unlock()
	if again {
		m.removeTemporaryFiles()
		m.noteBoot()
	}
	m.Host.Power(true)
	m.Fleet.Emit(event.MachineEvent{
		Machine: m.Name(), State: "on", Role: string(m.Role),
		Addresses: map[string]string{m.Name(): m.Address()},
	}.Flat())
	for _, hook := range hooks {
		hook()
	}
	m.Systemd.Log("kernel", 0, "", "Linux version 6.8.0-quorumlab")
	m.Systemd.Boot()
}

// removeTemporaryFiles empties the directories whose content does not survive a reboot on Ubuntu.
func (m *Machine) removeTemporaryFiles() {
	for _, dir := range []string{"/tmp", systemd.RuntimeUnits} {
		entries, _ := m.files.ReadDir(dir) // it need not exist
		for _, entry := range entries {
			_ = m.files.RemoveAll(dir + "/" + entry.Name) // no process is left to keep a file busy
		}
	}
}

// OnBoot registers a function that runs whenever the power returns, before any service starts.
func (m *Machine) OnBoot(hook func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.onBoot = append(m.onBoot, hook)
}

// OnPowerOff registers a function that discards in-memory state when the machine loses power.
func (m *Machine) OnPowerOff(discard func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.onPowerOff = append(m.onPowerOff, discard)
}

// Power implements systemd.Machine: it shuts the machine down, and boots it again if reboot is set.
func (m *Machine) Power(reboot bool) {
	if !m.Powered() {
		return
	}
	action, why := "power off", ""
	if reboot {
		action, why = "reboot", "reboot"
		time.AfterFunc(rebootTime, m.Boot)
	}
	m.Systemd.Log("systemd-logind", 480, "", "The system will "+action+" now!")
	m.powerOff(why)
}

// PowerOff kills every process without warning. It does not wait for them.
func (m *Machine) PowerOff() { m.powerOff("") }

func (m *Machine) powerOff(why string) {
	m.mu.Lock()
	wasOn, hooks, cutPower := m.powered, m.onPowerOff, m.cutPower
	m.powered = false
	m.mu.Unlock()
	if !wasOn {
		return
	}
	go func() {
		m.Host.Power(false)
		m.Fleet.Emit(event.MachineEvent{Machine: m.Name(), State: "off", Role: string(m.Role), Reason: why}.Flat())
		m.Systemd.PowerOff()
		cutPower(shell.Signalled("KILL"))
		for _, p := range m.Processes() {
			p.Program.Kill()
		}
		m.Host.Kill()
		m.stack.Reset()
		for _, discard := range hooks {
			discard()
		}
	}()
}
