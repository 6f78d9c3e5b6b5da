package packages

//lint:file-ignore ST1005 apt's own words

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
)

// remove is apt remove, or apt purge, which also deletes the configuration.
func (a *apt) remove(wanted []string, purge bool) error {
	a.say(reading)
	all := read(a.FS)
	names, err := a.removable(wanted, purge)
	if err != nil {
		return err
	}
	selected := func(p one) bool { return slices.Contains(names, p.name) }
	if err := a.checkHolds(slices.ContainsFunc(all, func(p one) bool { return p.held && selected(p) })); err != nil {
		return err
	}
	if names != nil {
		a.say("The following packages will be REMOVED:\n  %s", strings.Join(names, " "))
	}
	a.say("0 upgraded, 0 newly installed, %d to remove and 0 not upgraded.", len(names))
	for _, name := range names {
		version := contents[name].version
		if at := slices.IndexFunc(all, func(p one) bool { return p.name == name }); at >= 0 {
			version = all[at].version
		}
		if a.has(contents[name].programs[0]) {
			a.say("Removing %s (%s) ...", name, version)
		}
		if purge {
			a.say("Purging configuration files for %s ...", name)
		}
		err = errors.Join(err, a.erase(contents[name], purge))
	}
	return errors.Join(err, write(a.FS, slices.DeleteFunc(all, selected)))
}

// removable returns the packages that match the patterns and have something left to remove. It looks at the files,
// because the packages that a machine starts with are not all in the status file.
func (a *apt) removable(patterns []string, purge bool) (names []string, err error) {
	for _, pattern := range patterns {
		known := strings.Contains(others, " "+pattern+" ")
		if known {
			a.Notice(pattern + " stays installed: the lab does not simulate removing parts of the base system")
		}
		for _, name := range slices.Sorted(maps.Keys(contents)) {
			if matches, _ := path.Match(packageName(pattern), name); !matches { // an invalid pattern matches nothing
				continue
			}
			known = true
			c := contents[name]
			if a.has(c.programs[0]) || purge && slices.ContainsFunc(c.configuration(), a.has) {
				names = append(names, name)
			} else {
				a.say("Package '%s' is not installed, so not removed", name)
			}
		}
		if !known {
			return nil, fmt.Errorf("Unable to locate package %s", pattern)
		}
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

func (a *apt) has(file string) bool {
	_, err := a.FS.Stat(file)
	return err == nil
}

// configuration returns the files that only a purge deletes.
func (c content) configuration() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(c.files)), func(file string) bool {
		return !strings.HasPrefix(file, "/etc/") || strings.HasSuffix(file, "/")
	})
}

// erase stops a package's service and deletes its files. Directories stay, and so do further programs, which stand for
// dependencies.
func (a *apt) erase(c content, purge bool) error {
	doomed := []string{c.programs[0]}
	for _, file := range slices.Sorted(maps.Keys(c.files)) {
		if !strings.HasPrefix(file, "/etc/") {
			doomed = append(doomed, file)
		}
	}
	var script string
	if c.service != "" {
		script = "systemctl stop " + c.service + " 2> /dev/null\n" // the unit is gone after an earlier removal
	}
	if purge {
		doomed = append(doomed, c.configuration()...)
		script += c.purge + "\n"
	}
	if purge && c.service != "" {
		doomed = append(doomed, "/etc/systemd/system/*.wants/"+c.service+".service")
	}
	_, err := a.Exec(nil, []string{"sh", "-c", script + "rm -f " + strings.Join(doomed, " ") + "; systemctl daemon-reload"})
	return err
}
