package runner

import (
	"cmp"
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"quorumlab/internal/recovery"
)

var (
	//go:embed machine/boot.sh
	bootScript string
	//go:embed machine/kubelet.sh
	kubeletScript string
)

const unitDir = "/etc/systemd/system/"

// baseUnits are all that a machine runs apart from etcd. The first three are what systemd's default dependencies name.
var baseUnits = map[string]string{
	"sysinit.target":    "[Unit]\nDefaultDependencies=no\nWants=systemd-journald.socket\nAfter=systemd-journald.socket\n",
	"basic.target":      "[Unit]\nDefaultDependencies=no\n",
	"multi-user.target": "[Unit]\nAllowIsolate=yes\nWants=ssh.service\n",
	"ssh.service":       "[Service]\nType=notify\nExecStart=/usr/sbin/sshd -D -e\nKillMode=process\n",
	"systemd-journald.socket": "[Unit]\nDefaultDependencies=no\n[Socket]\nListenStream=/run/systemd/journal/stdout\n" +
		"ListenDatagram=/run/systemd/journal/socket\nPassCredentials=yes\n",
	"systemd-journald.service": "[Unit]\nDefaultDependencies=no\n[Service]\nExecStart=/lib/systemd/systemd-journald\n" +
		"StandardOutput=null\n",
}

const kubeletUnit = "[Service]\nExecStart=" + programDir + "/kubelet\nKillMode=process\n[Install]\nWantedBy=multi-user.target\n"

// system is the operating system of a machine: real systemd as process 1 of its own namespaces, and a real SSH server.
type system struct {
	*member

	control sync.Mutex // held while the power changes
	init    *exec.Cmd  // nil without power
}

// installSharedFiles writes what all machines have in common. They share one SSH key, as hosts and as users.
func installSharedFiles(hosts string) error {
	const key = "/etc/ssh/key"
	// The default key exchange would take most of a run's CPU time.
	const client = "IdentityFile " + key + "\nKexAlgorithms curve25519-sha256\n"
	const server = "HostKey " + key + "\nAuthorizedKeysFile " + key + ".pub\nStrictModes no\nMaxStartups 100\n" +
		"SetEnv GOMAXPROCS=1 PATH=" + searchPath + "\n"
	errs := []error{os.MkdirAll("/etc/ssh", 0o755), os.MkdirAll("/cgroup", 0o755)}
	errs = append(errs, unix.Mount("cgroup2", "/cgroup", "cgroup2", 0, ""))
	for name, text := range map[string]string{
		"/etc/hosts":                "127.0.0.1 localhost\n" + hosts,
		"/etc/passwd":               "root:*:0:0::/root:/bin/bash\nsshd:*:100:100::/run/sshd:/bin/false\netcd:*:997:997::/:/bin/false\n",
		"/etc/group":                "root:x:0:\netcd:x:997:\n",
		"/etc/os-release":           "ID=linux\n",
		"/etc/machine-id":           fmt.Sprintf("%032x\n", 1),
		"/etc/ssh/ssh_config":       client,
		"/etc/ssh/sshd_config":      server,
		programDir + "/kubelet":     kubeletScript,
		"/opt/" + recovery.FileName: recovery.Script(),
	} {
		errs = append(errs, os.WriteFile(name, []byte(text), 0o755))
	}
	if output, err := exec.Command("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key).CombinedOutput(); err != nil {
		return fmt.Errorf("ssh-keygen: %w: %s", err, output)
	}
	public, err := os.ReadFile(key + ".pub")
	return errors.Join(append(errs, err, os.WriteFile("/etc/ssh/ssh_known_hosts", append([]byte("* "), public...), 0o644))...)
}

// powerOn returns when the machine accepts SSH connections.
func (s *system) powerOn() error {
	s.control.Lock()
	defer s.control.Unlock()
	if s.init != nil {
		return nil
	}
	group, err := os.MkdirTemp("/cgroup", s.hostname)
	if err != nil {
		return err
	}
	dir, err := os.Open(group)
	if err != nil {
		return err
	}
	defer dir.Close()
	cmd := exec.Command("bash", "-c", bootScript, "boot", s.hostname)
	cmd.Env = []string{"PATH=" + searchPath}
	cmd.Stderr = os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags:  unix.CLONE_NEWPID | unix.CLONE_NEWNS | unix.CLONE_NEWUTS | unix.CLONE_NEWCGROUP,
		UseCgroupFD: true, CgroupFD: int(dir.Fd()),
	}
	if err := s.doPrivileged(func() error { return cmp.Or(s.disk.attach(), cmd.Start()) }); err != nil {
		return fmt.Errorf("booting %s: %w", s.hostname, err)
	}
	s.init = cmd
	s.off.Store(false)
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		var conn net.Conn
		if conn, err = s.dial(context.Background(), "127.0.0.1:22"); err == nil {
			return conn.Close()
		}
	}
	return fmt.Errorf("%s did not boot: %w", s.hostname, err)
}

// powerOff kills every process of the machine. Its unsynced writes survive.
func (s *system) powerOff() error {
	s.control.Lock()
	defer s.control.Unlock()
	if s.init == nil {
		return nil
	}
	s.off.Store(true)
	err := s.init.Process.Kill()
	_ = s.init.Wait() // it was killed
	s.init = nil
	return err
}

// command returns a program that runs as root on the machine, with no more rights than systemd has there.
func (s *system) command(name string, args ...string) *exec.Cmd {
	enter := []string{"--target", strconv.Itoa(s.init.Process.Pid), "--mount", "--pid", "--uts", "--net", "--wdns=" + rootHome,
		"setpriv", "--bounding-set=-sys_admin,-net_admin", name}
	return exec.Command("nsenter", append(enter, args...)...)
}

// enableUnit does what `systemctl enable` would, before the first boot.
func enableUnit(name string) error {
	link := unitDir + "multi-user.target.wants/" + name
	return cmp.Or(os.MkdirAll(filepath.Dir(link), 0o755), os.Symlink(unitDir+name, link))
}
