package systemd

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/machine/shell"
)

// links returns the symbolic links that enable a unit.
func (m *Manager) links(u *unit) []string {
	return m.machine.Files().Glob(own + "/*.target.*/" + u.name)
}

// fileState returns what is-enabled prints.
func (m *Manager) fileState(u *unit) string {
	switch {
	case u.masked:
		return "masked"
	case len(m.links(u)) > 0:
		return "enabled"
	case len(u.list("WantedBy", "RequiredBy")) == 0:
		return "static"
	}
	return "disabled"
}

const noInstallConfig = `The unit files have no installation config (WantedBy=, RequiredBy=, UpheldBy=,
Also=, or Alias= settings in the [Install] section, and DefaultInstance= for
template units). This means they are not meant to be enabled or disabled using systemctl.`

func (c *control) enable(u *unit) (code int) {
	switch c.reload(); c.fileState(u) {
	case "masked":
		return c.failf("Failed to enable unit: Unit file %s is masked.", u.sources[0].path)
	case "static":
		fmt.Fprintln(c.Stderr, noInstallConfig)
	}
	for _, target := range u.list("WantedBy", "RequiredBy") {
		if path.Ext(target) != ".target" {
			return c.Fail("the lab does not simulate WantedBy=%s; name a target", target)
		}
		if link := path.Join(own, target+".wants", u.name); !slices.Contains(c.links(u), link) {
			code = cmp.Or(code, c.link(u.sources[0].path, link))
		}
	}
	return c.thenNow(code, c.startUnit, u)
}

func (c *control) disable(u *unit) (code int) {
	for _, link := range c.links(u) {
		code = cmp.Or(code, c.unlink(link))
	}
	return c.thenNow(code, c.stopUnit, u)
}

func (c *control) mask(u *unit) (code int) {
	if !u.masked {
		code = c.link("/dev/null", path.Join(own, u.name))
	}
	return c.thenNow(code, c.stopUnit, u)
}

func (c *control) unmask(u *unit) int {
	if !u.masked {
		return 0
	}
	defer c.reload()
	return c.unlink(u.sources[0].path)
}

// thenNow reloads the unit files after their links have changed, and performs the action of --now.
func (c *control) thenNow(code int, action func(*unit) int, u *unit) int {
	if c.reload(); code != 0 || !c.given.Has("now") {
		return code
	}
	return action(u)
}

func (c *control) link(target, name string) int {
	disk := c.FS // as the command sees it, so that the link is recorded
	err := cmp.Or(disk.MkdirAll(path.Dir(name), 0o755), disk.Symlink(target, name))
	return c.reportChange(err, fmt.Sprintf("Created symlink '%s' → '%s'.", name, target))
}

func (c *control) unlink(name string) int {
	return c.reportChange(c.FS.Remove(name), "Removed '"+name+"'.")
}

func (c *control) reportChange(err error, message string) int {
	if err != nil {
		return c.failf("Failed to %s unit: %v", c.verb, err)
	}
	if !c.given.Has("quiet") {
		fmt.Fprintln(c.Stderr, message)
	}
	return 0
}

// edit is systemctl edit. The caller must not hold mu.
func (m *Manager) edit(p *shell.Process, name string, given shell.OptionSet) int {
	disk, sources, file := m.machine.Files(), m.read(name), path.Join(own, name+".d", "override.conf")
	if sources == nil && !given.Has("force") {
		return p.Fail("No files found for %s.", name)
	}
	var err error
	if !given.Has("full") {
		err = disk.MkdirAll(path.Dir(file), 0o755)
	} else if file = path.Join(own, name); sources != nil {
		err = disk.WriteFile(file, []byte(sources[0].text), 0o644)
	}
	if err != nil {
		return p.Fail("%v", err)
	}
	code := p.Edit(file, "SYSTEMD_EDITOR")
	m.mu.Lock()
	defer m.mu.Unlock()
	m.reload()
	return code
}

// bootUnits returns the units that the targets want, through links or through their own drop-ins.
func (m *Manager) bootUnits() (names []string) {
	disk := m.machine.Files()
	for _, file := range disk.Glob(own + "/*.target.*/*") {
		if path.Ext(path.Dir(file)) != ".d" {
			names = append(names, path.Base(file))
			continue
		}
		text, _ := disk.ReadFile(file) // an unreadable drop-in wants nothing
		for line := range strings.Lines(string(text)) {
			key, units, _ := strings.Cut(line, "=")
			if listed("Wants Requires", strings.TrimSpace(key)) && path.Ext(file) == ".conf" {
				names = append(names, strings.Fields(units)...)
			}
		}
	}
	return names
}
