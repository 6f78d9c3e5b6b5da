package shell

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"quorumlab/lab/disk/files"
)

// deviceOf returns the block device that is mounted at a mount point.
func deviceOf(p *Process, mountPoint string) string {
	if mountPoint == "/" {
		return "/dev/vda1"
	}
	position := max(1, slices.Index(p.FS.MountPoints(), mountPoint)) // a container does not list its host's volumes
	return fmt.Sprintf("/dev/vd%c", 'a'+position)
}

func isMountPoint(p *Process, name string) bool {
	return p.FS.MountPoint(p.Path(name)) == p.FS.Resolve(p.Path(name))
}

// isAboutBusyMountPoint reports whether an error quotes a busy mount point. A real system gives that error too.
func isAboutBusyMountPoint(p *Process, message string) bool {
	if !strings.HasSuffix(message, files.Reason(files.ErrBusy)) {
		return false
	}
	for i, part := range strings.Split(message, "'") {
		if quoted := i%2 == 1; quoted && isMountPoint(p, part) {
			return true
		}
	}
	return false
}

// mountpointUtility is mountpoint [-q] DIRECTORY, as in util-linux 2.38.
func mountpointUtility(p *Process) int {
	const exitNotMountPoint = 32
	o, names, err := parseOptions(p.Args[1:], "q", "", "q=quiet")
	if err != nil {
		return p.Fail("%v", err)
	}
	if len(names) != 1 {
		return p.Fail("bad usage")
	}
	if _, err := p.FS.Stat(p.Path(names[0])); err != nil {
		if o.has('q') {
			return 1
		}
		return p.fileFail(names[0], err)
	}
	code := 0
	verdict := "is a mountpoint"
	if !isMountPoint(p, names[0]) {
		code = exitNotMountPoint
		verdict = "is not a mountpoint"
	}
	if !o.has('q') {
		fmt.Fprintln(p.Stdout, names[0], verdict)
	}
	return code
}

// findmntUtility is findmnt [MOUNTPOINT | -T FILE]. It prints a list, never a tree, and fails silently if nothing matches.
func findmntUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "", "T", "T=target")
	if err != nil {
		return p.Fail("%v", err)
	}
	if file, ok := o.value('T'); ok {
		names = append(names, file)
	}
	if len(names) > 1 {
		return p.Fail("the lab does not simulate more than one argument")
	}
	mountPoints := p.FS.MountPoints()
	if len(names) == 1 {
		if _, err := p.FS.Stat(p.Path(names[0])); err != nil {
			return 1
		}
		if !o.has('T') && !isMountPoint(p, names[0]) {
			return 1
		}
		mountPoints = []string{p.FS.MountPoint(p.Path(names[0]))}
	}
	table := tabwriter.NewWriter(p.Stdout, 0, 0, 1, ' ', 0)
	fmt.Fprintln(table, "TARGET\tSOURCE\tFSTYPE\tOPTIONS")
	for _, at := range mountPoints {
		fmt.Fprintf(table, "%s\t%s\text4\trw,relatime\n", at, deviceOf(p, at))
	}
	_ = table.Flush() // like any other write to standard output
	return 0
}
