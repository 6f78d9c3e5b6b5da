package systemd

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
)

// config is the settings of a unit file and its drop-ins.
type config struct {
	values   map[string][]string // every assignment of each key, in order
	warnings []string
	invalid  bool // the unit cannot be started
}

// simulated lists the keys that have their effect in the lab, by section. Any other key produces a warning.
var simulated = map[string]string{
	"Unit": `Description Documentation Wants Requires BindsTo PartOf After Before OnFailure ConditionPathExists
		StartLimitIntervalSec StartLimitInterval StartLimitBurst`,
	"Service": `Type User Group WorkingDirectory Environment EnvironmentFile UnsetEnvironment ExecCondition ExecStartPre ExecStart
		ExecStartPost ExecReload ExecStop ExecStopPost RemainAfterExit Restart RestartSec SuccessExitStatus TimeoutSec
		TimeoutStartSec TimeoutStopSec StartLimitInterval StartLimitBurst StandardOutput StandardError SyslogIdentifier
		StateDirectory`,
	"Timer": `OnCalendar OnActiveSec OnBootSec OnStartupSec OnUnitActiveSec OnUnitInactiveSec Persistent AccuracySec
		RandomizedDelaySec Unit`,
	"Install": "WantedBy RequiredBy",
}

var choices = map[string]string{
	"Type":    "simple exec idle oneshot notify forking",
	"Restart": "no always on-success on-failure on-abnormal on-abort on-watchdog",
}

// source is a unit file or a drop-in.
type source struct{ path, text string }

// parseConfig parses a unit file followed by its drop-ins.
func parseConfig(name, host string, sources []source) *config {
	c := &config{values: map[string][]string{}}
	stem := strings.TrimSuffix(name, path.Ext(name))
	prefix, instance, _ := strings.Cut(stem, "@")
	specifiers := map[byte]string{
		'%': "%", 'n': name, 'N': stem, 'p': prefix, 'i': instance, 'I': instance, 'H': host, 'l': host, 'h': "/root",
		'u': "root", 's': "/bin/bash", 't': "/run", 'T': "/tmp", 'S': "/var/lib", 'L': "/var/log", 'E': "/etc", 'M': "",
		'y': sources[0].path, 'Y': path.Dir(sources[0].path), 'd': "/run/credentials/" + name, 'm': fmt.Sprintf("%032x", host),
	}
	for _, s := range sources {
		section := ""
		for _, line := range logicalLines(s.text) {
			key, value, assigns := strings.Cut(line, "=")
			value, expanded := expandSpecifiers(strings.TrimSpace(value), specifiers)
			switch {
			case line[0] == '[':
				section = strings.Trim(line, "[]")
			case !assigns:
				c.warn("Missing '=', ignoring line.")
			case !expanded:
				c.warn("Failed to resolve unit specifiers in %s: Invalid slot", value)
				c.invalid = c.invalid || strings.HasPrefix(key, "Exec")
			default:
				c.assign(section, strings.TrimSpace(key), value)
			}
		}
	}
	c.validate(name)
	return c
}

func (c *config) warn(format string, args ...any) {
	c.warnings = append(c.warnings, fmt.Sprintf(format, args...))
}

func listed(list, word string) bool { return slices.Contains(strings.Fields(list), word) }

func (c *config) assign(section, key, value string) {
	if !listed(simulated[section], key) {
		for _, keys := range simulated {
			if listed(keys, key) {
				c.warn("Unknown key name '%s' in section '%s', ignoring.", key, section)
				return
			}
		}
		c.warn("the lab does not simulate %s=", key)
	}
	if key == "StartLimitInterval" {
		key += "Sec"
	}
	valid := choices[key] == "" || listed(choices[key], value)
	if strings.HasSuffix(key, "Sec") {
		_, valid = parseSpan(value)
	} else if key == "OnCalendar" {
		valid = parseCalendar(value) != nil
	}
	switch {
	case value == "":
		delete(c.values, key)
	case !valid:
		c.warn("Failed to parse %s= parameter, ignoring: %s", key, value)
	default:
		c.values[key] = append(c.values[key], value)
	}
}

func (c *config) validate(name string) {
	isTrigger := func(key string) bool { return strings.HasPrefix(key, "On") && c.get(key) != "" }
	switch commands := len(c.values["ExecStart"]); {
	case isTimer(name) && !slices.ContainsFunc(strings.Fields(simulated["Timer"]), isTrigger):
		c.warn("Timer unit lacks value setting. Refusing.")
	case isTimer(name):
		return
	case path.Ext(name) != ".service":
		c.warn("the lab does not simulate %s units", path.Ext(name))
	case commands == 0 && (c.get("ExecStop") == "" || c.get("Type") != "oneshot"):
		c.warn("Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.")
	case commands > 1 && c.get("Type") != "oneshot":
		c.warn("Service has more than one ExecStart= setting, which is only allowed for Type=oneshot services. Refusing.")
	default:
		return
	}
	c.invalid = true
}

func isTimer(name string) bool { return path.Ext(name) == ".timer" }

// get returns the last assignment of a key, or "".
func (c *config) get(key string) string {
	if all := c.values[key]; len(all) > 0 {
		return all[len(all)-1]
	}
	return ""
}

// list returns the words of all assignments of some keys.
func (c *config) list(keys ...string) (words []string) {
	for _, key := range keys {
		words = append(words, splitWords(strings.Join(c.values[key], " "))...)
	}
	return words
}

func (c *config) flag(key string) bool { return listed("1 yes true on", strings.ToLower(c.get(key))) }

func (c *config) span(key string, fallback time.Duration) time.Duration {
	if d, ok := parseSpan(c.get(key)); ok {
		return d
	}
	return fallback
}

// timeout returns TimeoutStartSec or TimeoutStopSec.
func (c *config) timeout(key string) time.Duration {
	fallback := 90 * time.Second
	if key == "TimeoutStartSec" && c.get("Type") == "oneshot" {
		fallback = forever
	}
	return cmp.Or(c.span(key, c.span("TimeoutSec", fallback)), forever)
}

// environment returns the variables of a service. Environment files override Environment=.
func (c *config) environment(disk *files.FS) (map[string]string, error) {
	environ := map[string]string{}
	for _, assignment := range c.list("Environment") {
		if name, value, ok := strings.Cut(assignment, "="); ok {
			environ[name] = value
		}
	}
	for _, file := range c.values["EnvironmentFile"] {
		file, optional := strings.CutPrefix(file, "-")
		text, err := disk.ReadFile(file)
		if err != nil && !optional {
			return nil, err
		}
		for _, line := range logicalLines(string(text)) {
			name, value, ok := strings.Cut(line, "=")
			if name = strings.TrimSpace(name); ok && !strings.Contains(name, " ") { // "export NAME=…" is invalid
				environ[name] = strings.Join(splitWords(value), " ")
			}
		}
	}
	for _, unset := range c.list("UnsetEnvironment") {
		if name, value, exact := strings.Cut(unset, "="); !exact || environ[name] == value {
			delete(environ, name)
		}
	}
	return environ, nil
}
