package runner

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"syscall"
	"time"
)

// otherUsers is where a sandbox's users other than root begin on the host. No account has such an ID.
const otherUsers = 1_900_000_000

var (
	cgroupMount = regexp.MustCompile(`(?m)^\S+ (\S+) cgroup2 `)
	ownCgroup   = regexp.MustCompile(`(?m)^0::(.*)$`)
)

// allowMachines gives a sandbox what systemd and sshd need: a control group below the caller's, and more than one user.
// Only root can. Call remove when the sandbox has exited.
func allowMachines(attributes *syscall.SysProcAttr) (remove func(), err error) {
	mounts, mountsErr := os.ReadFile("/proc/self/mounts")
	groups, groupsErr := os.ReadFile("/proc/self/cgroup")
	mount, own := cgroupMount.FindSubmatch(mounts), ownCgroup.FindSubmatch(groups)
	if os.Geteuid() != 0 || errors.Join(mountsErr, groupsErr) != nil || mount == nil || own == nil {
		return nil, fmt.Errorf("%w: machines need root, and cgroup v2", ErrUnavailable)
	}
	path, err := os.MkdirTemp(filepath.Join(string(mount[1]), string(own[1])), sandboxName)
	if err != nil {
		return nil, fmt.Errorf("%w: %v", ErrUnavailable, err)
	}
	dir, err := os.Open(path)
	if err != nil {
		return nil, errors.Join(err, os.Remove(path))
	}
	others := syscall.SysProcIDMap{ContainerID: 1, HostID: otherUsers, Size: 65535}
	attributes.UidMappings = append(attributes.UidMappings, others)
	attributes.GidMappings = append(attributes.GidMappings, others)
	attributes.GidMappingsEnableSetgroups = true
	attributes.Cloneflags |= syscall.CLONE_NEWCGROUP
	attributes.UseCgroupFD = true
	attributes.CgroupFD = int(dir.Fd())
	return func() {
		dir.Close()
		removeCgroup(path)
	}, nil
}

// removeCgroup removes the innermost groups first. One stays busy for a moment after its last process has exited.
func removeCgroup(path string) {
	var groups []string
	_ = filepath.WalkDir(path, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			groups = append(groups, name)
		}
		return nil
	})
	deadline := time.Now().Add(5 * time.Second)
	for _, group := range slices.Backward(groups) {
		for errors.Is(syscall.Rmdir(group), syscall.EBUSY) && time.Now().Before(deadline) {
			time.Sleep(10 * time.Millisecond)
		}
	}
}
