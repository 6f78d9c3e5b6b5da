package packages

//lint:file-ignore ST1005 apt's own words

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/machine/shell"
)

// Command is apt, apt-get, apt-cache, apt-mark and dpkg.
func Command(p *shell.Process) int {
	var words []string
	flags := map[string]bool{}
	for _, arg := range p.Args[1:] {
		if strings.HasPrefix(arg, "-") {
			flags[arg] = true
		} else {
			words = append(words, arg)
		}
	}
	a := &apt{p, flags}
	verb := ""
	if len(words) > 0 {
		verb, words = words[0], words[1:]
	}
	if flags["--help"] || flags["-h"] || verb == "help" || verb == "" && len(flags) == 0 {
		a.say("%s", usage)
		return 0
	}
	var err error
	switch name := p.Args[0]; {
	case name == "dpkg" && flags["--print-architecture"]:
		a.say("amd64")
	case name == "dpkg":
		err = a.list(append([]string{verb}, words...))
	case name == "apt-mark" && (verb == "hold" || verb == "unhold"):
		err = a.mark(verb, words)
	case name == "apt-mark" && verb == "showhold":
		for _, one := range read(p.FS) {
			if one.held {
				a.say("%s", one.name)
			}
		}
	case verb == "madison", verb == "policy":
		err = a.versions(verb, words)
	case verb == "list":
		err = a.list(words)
	case name != "apt" && name != "apt-get":
		err = fmt.Errorf("Invalid operation %s", verb)
	case verb == "update":
		err = a.update()
	case verb == "install":
		err = a.install(words)
	case verb == "remove", verb == "purge", verb == "autoremove":
		err = a.remove(words, verb == "purge" || flags["--purge"])
	case verb == "upgrade", verb == "dist-upgrade", verb == "full-upgrade":
		var installed []string
		for _, p := range read(a.FS) {
			if !p.held {
				installed = append(installed, p.name)
			}
		}
		err = a.install(installed)
	default:
		err = fmt.Errorf("Invalid operation %s: the lab supports update, install, upgrade, remove, purge, list, "+
			"policy, and apt-mark hold and unhold", verb)
	}
	if err != nil {
		fmt.Fprintf(p.Stderr, "E: %v\n", err)
		return 100
	}
	return 0
}

const usage = `Packages of this machine. Kubernetes' programs have versions of their own:

  apt-get update                         read which versions there are
  apt-cache madison kubeadm              show them; /etc/apt/sources.list.d/kubernetes.list says of which minor version
  apt-get install -y kubeadm=1.36.0-1.1  install one
  apt-get remove kubeadm                 remove it; purge also deletes its configuration
  apt-mark hold kubeadm                  keep it as it is; unhold ends that
  dpkg -l                                what is installed`

type apt struct {
	*shell.Process
	flags map[string]bool
}

func (a *apt) say(format string, args ...any) { fmt.Fprintf(a.Stdout, format+"\n", args...) }

var repository = regexp.MustCompile(`https://pkgs\.k8s\.io/core:/stable:/v([0-9.]+)/deb`)

// update reads which repositories there are, and what they have.
func (a *apt) update() error {
	var text []byte
	for _, file := range a.FS.Glob(path.Dir(sourceFile) + "/*") {
		source, _ := a.FS.ReadFile(file) // apt skips what it cannot read
		text = append(text, source...)
	}
	a.say("Hit:1 http://archive.ubuntu.com/ubuntu noble InRelease")
	old, _ := a.FS.ReadDir(listFolder)
	failed := a.FS.MkdirAll(listFolder, 0o755)
	found := map[string]string{}
	for i, m := range repository.FindAllStringSubmatch(string(text), -1) {
		if offered(m[1]) == "" {
			a.say("Err:%d %s  InRelease\n  403  Forbidden", i+2, m[0])
			failed = fmt.Errorf("The repository '%s  InRelease' is not signed.\nN: %w", m[0], CheckRelease("v"+m[1]))
			continue
		}
		a.say("Get:%d %s  InRelease", i+2, m[0])
		found[listed(m[1])] = offered(m[1])
	}
	if failed != nil {
		return failed
	}
	for _, e := range old {
		if err := a.FS.Remove(path.Join(listFolder, e.Name)); err != nil {
			return err
		}
	}
	for name, text := range found {
		if err := a.FS.WriteFile(path.Join(listFolder, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	a.say("Reading package lists... Done")
	return nil
}

// mark holds packages back, or no longer.
func (a *apt) mark(verb string, wanted []string) error {
	all := read(a.FS)
	for _, name := range wanted {
		at := slices.IndexFunc(all, func(p one) bool { return p.name == name })
		if at < 0 {
			return fmt.Errorf("Unable to locate package %s", name)
		}
		switch held := verb == "hold"; {
		case all[at].held == held && held:
			a.say("%s was already set on hold.", name)
		case all[at].held == held:
			a.say("%s was already not on hold.", name)
		case held:
			a.say("%s set on hold.", name)
		default:
			a.say("Canceled hold on %s.", name)
		}
		all[at].held = verb == "hold"
	}
	return write(a.FS, all)
}

// change is a package that gets another version.
type change struct {
	at int
	to string
}

const reading = "Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done"

// packageName maps containerd.io, docker.io and docker-ce to the lab's packages.
func packageName(name string) string {
	return strings.TrimSuffix(strings.TrimSuffix(name, ".io"), "-ce")
}

// checkHolds refuses a change if it affects a held package.
func (a *apt) checkHolds(held bool) error {
	switch {
	case !held || a.flags["--allow-change-held-packages"]:
		return nil
	case a.flags["-y"] || a.flags["--yes"] || a.flags["-qy"]:
		return errors.New("Held packages were changed and -y was used without --allow-change-held-packages.")
	}
	return errors.New("Held packages would be changed: apt-mark unhold them first")
}

func (a *apt) install(wanted []string) error {
	a.say(reading)
	all, there := read(a.FS), available(a.FS)
	var changes []change
	var held, older bool
	if slices.Contains(wanted, "docker.io") && !slices.Contains(wanted, "containerd") { // a dependency
		wanted = append(wanted, "containerd")
	}
	for _, word := range wanted {
		name, pattern, given := strings.Cut(word, "=")
		name = packageName(name)
		c, known := contents[name]
		there := there
		if c.version != "" {
			there = []string{c.version}
		}
		at := slices.IndexFunc(all, func(p one) bool { return p.name == name })
		switch {
		case name == "etcd":
			a.say("Package etcd is not available, but is referred to by another package.\n" +
				"However the following packages replace it:\n  etcd-server etcd-client")
			return errors.New("Package 'etcd' has no installation candidate")
		case strings.Contains(others, " "+name+" "), c.version != "" && shell.LookPath(a.FS, "/", "", c.programs[0]) != "":
			a.say("%s is already the newest version.", name)
			continue
		case !known || at < 0 && len(there) == 0:
			return fmt.Errorf("Unable to locate package %s", name)
		case at < 0:
			at, all = len(all), append(all, one{name: name})
		}
		to := slices.IndexFunc(there, func(v string) bool {
			fits, _ := path.Match(pattern, v) // a pattern that is none fits nothing
			return fits || !given
		})
		switch {
		case to < 0:
			return fmt.Errorf("Version '%s' for '%s' was not found", pattern, name)
		case there[to] == all[at].version, !given && Newer(all[at].version, there[to]):
			a.say("%s is already the newest version (%s).", name, all[at].version)
			continue
		}
		changes = append(changes, change{at, there[to]})
		held, older = held || all[at].held, older || Newer(all[at].version, there[to])
	}
	if err := a.checkHolds(held); err != nil {
		return err
	}
	if older && !a.flags["--allow-downgrades"] {
		return errors.New("Packages were downgraded and -y was used without --allow-downgrades.")
	}
	return a.apply(all, changes)
}

func (a *apt) apply(all []one, changes []change) error {
	var added, upgraded []string
	for _, c := range changes {
		if p := all[c.at]; p.version == "" {
			added = append(added, p.name)
		} else {
			upgraded = append(upgraded, p.name)
		}
	}
	if added != nil {
		a.say("The following NEW packages will be installed:\n  %s", strings.Join(added, " "))
	}
	if upgraded != nil {
		a.say("The following packages will be upgraded:\n  %s", strings.Join(upgraded, " "))
	}
	a.say("%d upgraded, %d newly installed, 0 to remove and 0 not upgraded.", len(upgraded), len(added))
	for _, c := range changes {
		p, over := &all[c.at], ""
		if p.version != "" {
			over = " over (" + p.version + ")"
		}
		a.say("Unpacking %s (%s)%s ...\nSetting up %[1]s (%[2]s) ...", p.name, c.to, over)
		if notice := contents[p.name].notice; notice != "" {
			a.Notice(notice)
		}
		p.version = c.to
		if err := a.unpack(p.name, c.to); err != nil {
			return err
		}
	}
	err := write(a.FS, all)
	for _, name := range added {
		if c := contents[name]; c.service != "" {
			err = errors.Join(err, a.enable(c))
		}
	}
	return err
}

// versions shows which there are of a package.
func (a *apt) versions(verb string, wanted []string) error {
	all, there := read(a.FS), available(a.FS)
	for _, name := range wanted {
		at := slices.IndexFunc(all, func(p one) bool { return p.name == name })
		if !slices.Contains(names, name) || at < 0 && len(there) == 0 {
			return fmt.Errorf("Unable to locate package %s", name)
		}
		if at < 0 {
			at, all = len(all), append(all, one{version: "(none)"})
		}
		if verb == "policy" {
			a.say("%s:\n  Installed: %s\n  Candidate: %s\n  Version table:", name, all[at].version, append(there, all[at].version)[0])
		}
		for _, v := range there {
			minor := v[:strings.LastIndexByte(v[:strings.IndexByte(v, '-')], '.')]
			if verb == "madison" {
				a.say("%10s | %s | https://pkgs.k8s.io/core:/stable:/v%s/deb  Packages", name, v, minor)
			} else {
				a.say("     %s 500\n        500 https://pkgs.k8s.io/core:/stable:/v%s/deb  Packages", v, minor)
			}
		}
	}
	return nil
}

// list shows what is installed.
func (a *apt) list(wanted []string) error {
	for _, p := range read(a.FS) {
		if mark := map[bool]string{false: "ii", true: "hi"}[p.held]; len(wanted) == 0 || wanted[0] == "" || slices.ContainsFunc(wanted, func(w string) bool { fits, _ := path.Match(w, p.name); return fits }) {
			a.say("%s  %-8s %-14s amd64  %[2]s", mark, p.name, p.version)
		}
	}
	return nil
}

// Newer tells whether a version is newer than another: of packages, or such as v1.35.12.
func Newer(x, than string) bool {
	numbers := func(v string) (all []int) {
		for _, part := range strings.FieldsFunc(v, func(r rune) bool { return r == '.' || r == '-' }) {
			n, _ := strconv.Atoi(part) // they are numbers
			all = append(all, n)
		}
		return all
	}
	return slices.Compare(numbers(x), numbers(than)) > 0
}
