package shell

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/disk/files"
)

// Container describes the container in which a command runs.
type Container struct {
	Image string
	// PodNetwork is set if the container has its own loopback interface.
	PodNetwork bool
	// Place maps a path in the container to a path on the host. Nil shares the host's files.
	Place func(name string) string
}

// Container returns the container of the process, or nil if it runs on the host.
func (p *Process) Container() *Container { return p.runner.container }

// User returns the name of the user that runs the process.
func (p *Process) User() string { return p.runner.user }

// InContainer returns a copy of the process whose children run in a container on the same host.
func (p *Process) InContainer(image string, place func(name string) string) *Process {
	inner, r := *p, *p.runner
	if err := r.enterContainer(&Container{Image: image, Place: place}); err != nil {
		r.group.exceed("%v", err)
	}
	inner.runner, inner.FS, inner.Dir = &r, r.authored(r.files), r.dir
	return &inner
}

func (r *runner) enterContainer(c *Container) error {
	if r.container = c; c == nil || c.Place == nil {
		return nil
	}
	view, err := r.files.Container(c.Place)
	if err != nil {
		return err
	}
	r.files, r.dir = view, "/"
	r.configure()
	return nil
}

// DefaultPath is the PATH of login shells and services.
const DefaultPath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

// LookPath returns the absolute path of the executable file that a command name refers to, or "".
// Relative paths start at dir. As on Ubuntu, /bin and /sbin also contain the programs under /usr.
func LookPath(disk *files.FS, dir, searchPath, name string) string {
	candidates := []string{name}
	if !strings.Contains(name, "/") {
		candidates = strings.FieldsFunc(cmp.Or(searchPath, DefaultPath), func(r rune) bool { return r == ':' })
		for i := range candidates {
			candidates[i] += "/" + name
		}
	} else if parent := path.Dir(name); parent == "/bin" || parent == "/sbin" {
		candidates = append(candidates, "/usr"+name)
	}
	for _, file := range candidates {
		file = absolute(dir, file)
		if entry, err := disk.Stat(file); err == nil && entry.Mode.IsRegular() && entry.Mode&0o111 != 0 {
			return file
		}
	}
	return ""
}

func (r *runner) lookPath(name string) string {
	if r.shell.config.NotFound != nil {
		return ""
	}
	return LookPath(r.files, r.dir, r.variables.get("PATH").String(), name)
}

// Provides reports whether a command is part of the base system, which needs no executable file.
// The name may include a directory such as /usr/bin.
func (s *Shell) Provides(name string) bool {
	dir, base := path.Split(name)
	_, isScript := scriptOf(base)
	known := isScript || builtins[base] != nil || s.utilities[base] != nil || s.config.Reach != nil && remote[base] != nil
	return known && (dir == "" || strings.HasSuffix(dir, "/bin/") || strings.HasSuffix(dir, "/sbin/"))
}

// inImage reports whether the image of the current container supplies a program.
func (r *runner) inImage(name string) bool {
	return r.container != nil && r.shell.config.Binaries[path.Base(name)] != nil
}

// runBinary runs a program from Config.Binaries.
func (r *runner) runBinary(name, version string, args []string) int {
	command := r.shell.config.Binaries[name]
	if command == nil {
		command = r.shell.utilities[name]
	}
	if command == nil {
		r.errorf("%s: the lab does not simulate this program", name)
		return 126
	}
	return r.process(func(p *Process) int {
		p.Version = version
		return command(p)
	}, slices.Concat([]string{name}, args))
}
