package runner

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"

	"quorumlab/lab/recording"
)

const (
	home       = "/home/learner"
	programDir = "/opt/bin"
	searchPath = programDir + ":/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
)

// hostFiles are all that a sandbox sees of the host, read-only. The sockets of services, in /run, would be a way out.
var hostFiles = []string{
	"/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/alternatives", "/etc/ld.so.cache", "/etc/ssl/openssl.cnf",
	"/dev/null", "/dev/zero", "/dev/urandom", "/dev/tty",
}

func namespaces() map[string]string {
	ids := map[string]string{}
	for _, kind := range []string{"user", "net", "mnt", "pid"} {
		ids[kind], _ = os.Readlink("/proc/self/ns/" + kind) // verifyIsolation refuses an empty one
	}
	return ids
}

// verifyIsolation only reads. It must pass before anything else happens: on a real network, the lab's addresses may
// belong to other machines.
func verifyIsolation(outside map[string]string) error {
	for kind, id := range namespaces() {
		if id == "" || outside[kind] == "" || id == outside[kind] {
			return fmt.Errorf("refusing to run: not in a new %s namespace", kind)
		}
	}
	if os.Getpid() != 1 {
		return errors.New("refusing to run: not process 1 of the namespace")
	}
	interfaces, interfacesErr := net.Interfaces()
	addresses, addressesErr := net.InterfaceAddrs()
	routes, routesErr := os.ReadFile("/proc/self/net/route")
	if err := cmp.Or(interfacesErr, addressesErr, routesErr); err != nil {
		return fmt.Errorf("refusing to run: cannot inspect the network: %w", err)
	}
	for _, i := range interfaces {
		if i.Flags&net.FlagUp != 0 {
			return fmt.Errorf("refusing to run: the network interface %s is up", i.Name)
		}
	}
	if len(addresses) > 0 || strings.Count(string(routes), "\n") > 1 {
		return errors.New("refusing to run: the network namespace has an address or a route")
	}
	return nil
}

// enterRoot replaces the file system with one in memory that has hostFiles and the programs.
func enterRoot(programs, releases map[string]string) error {
	const root = "/sys" // any directory that holds nothing to be mounted
	if err := unix.Mount("", "/", "", unix.MS_REC|unix.MS_PRIVATE, ""); err != nil {
		return fmt.Errorf("this system does not allow mounts in a user namespace: %w", err)
	}
	if err := mount("tmpfs", root, 0, "size=4g,mode=755"); err != nil {
		return err
	}
	errs := []error{
		mount("proc", root+"/proc", unix.MS_RDONLY|unix.MS_NOSUID|unix.MS_NODEV|unix.MS_NOEXEC, ""),
		mount("devpts", root+"/dev/pts", 0, "newinstance,ptmxmode=666"),
	}
	for _, path := range hostFiles {
		if err := bindReadOnly(path, root+path); !errors.Is(err, os.ErrNotExist) {
			errs = append(errs, err)
		}
	}
	for name, path := range programs {
		errs = append(errs, bindReadOnly(path, filepath.Join(root, programDir, name)))
	}
	for version, dir := range releases {
		errs = append(errs, bindReadOnly(dir, root+releaseDir(version)))
	}
	if err := cmp.Or(append(errs, os.Chdir(root))...); err != nil {
		return err
	}
	if err := unix.PivotRoot(".", "."); err != nil {
		return fmt.Errorf("pivot_root: %w", err)
	}
	if err := unix.Unmount(".", unix.MNT_DETACH); err != nil {
		return fmt.Errorf("detaching the host's files: %w", err)
	}
	return populateRoot()
}

func populateRoot() error {
	hosts := "127.0.0.1 localhost\n"
	for i := 1; i <= recording.MaxMembers; i++ {
		hosts += fmt.Sprintf("%s m%d\n", address(i), i)
	}
	return cmp.Or(
		os.MkdirAll("/tmp", 0o777), os.MkdirAll("/etc", 0o755), os.MkdirAll(home, 0o755), os.Chdir(home),
		os.MkdirAll(programDir, 0o755),
		os.WriteFile("/etc/hosts", []byte(hosts), 0o644),
		os.WriteFile("/etc/nsswitch.conf", []byte("hosts: files\n"), 0o644),
		os.WriteFile("/etc/passwd", []byte("learner:x:0:0::"+home+":/bin/bash\n"), 0o644),
		os.WriteFile("/etc/group", []byte("learner:x:0:\n"), 0o644),
		os.Symlink("/proc/self/fd", "/dev/fd"), os.Symlink("fd/0", "/dev/stdin"),
		os.Symlink("fd/1", "/dev/stdout"), os.Symlink("fd/2", "/dev/stderr"),
	)
}

func mount(kind, target string, flags uintptr, options string) error {
	if err := cmp.Or(os.MkdirAll(target, 0o755), unix.Mount(kind, target, kind, flags, options)); err != nil {
		return fmt.Errorf("mounting %s: %w", kind, err)
	}
	return nil
}

func bindReadOnly(source, target string) error {
	info, err := os.Stat(source)
	if err != nil {
		return err
	}
	if info.IsDir() {
		err = os.MkdirAll(target, 0o755)
	} else {
		err = cmp.Or(os.MkdirAll(filepath.Dir(target), 0o755), os.WriteFile(target, nil, 0o644))
	}
	err = cmp.Or(err, unix.Mount(source, target, "", unix.MS_BIND|unix.MS_REC, ""),
		unix.MountSetattr(unix.AT_FDCWD, target, unix.AT_RECURSIVE, &unix.MountAttr{Attr_set: unix.MOUNT_ATTR_RDONLY}))
	if err != nil {
		return fmt.Errorf("mounting %s read-only, which needs Linux 5.12: %v", source, err)
	}
	return nil
}

func findTools() error {
	for _, tool := range []string{"bash", "ip", "curl", "jq"} {
		if _, err := exec.LookPath(tool); err != nil {
			return fmt.Errorf("%s is missing; on Debian, run: sudo apt-get install iproute2 curl jq", tool)
		}
	}
	return nil
}

func findMachineTools() error {
	for _, tool := range []string{"/lib/systemd/systemd", "/usr/sbin/sshd", "ssh", "nsenter", "setpriv", "openssl", "pgrep"} {
		if _, err := exec.LookPath(tool); err != nil {
			return fmt.Errorf("%s is missing; run: make tools", tool)
		}
	}
	return nil
}

// dropPrivileges leaves the programs that this thread starts without capabilities, so they cannot undo the mounts.
func dropPrivileges() error {
	const noRootLocked = 0b11 // SECBIT_NOROOT and SECBIT_NOROOT_LOCKED
	return cmp.Or(
		unix.Prctl(unix.PR_SET_SECUREBITS, noRootLocked, 0, 0, 0), unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0))
}
