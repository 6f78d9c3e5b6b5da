package etcdconfig

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// The options that this file checks have no effect in the lab, but a wrong value still keeps a real etcd from starting.

func (c *Config) validateLogOutput() error {
	outputs := Split(cmp.Or(c.Given["log-outputs"], "default"))
	files := slices.DeleteFunc(slices.Clone(outputs), func(o string) bool {
		return o == "default" || o == "stdout" || o == "stderr"
	})
	switch logger, format := cmp.Or(c.Given["logger"], "zap"), cmp.Or(c.Given["log-format"], "json"); {
	case logger == "capnslog":
		return errors.New("--logger=capnslog is removed in v3.5")
	case logger != "zap":
		return fmt.Errorf("unknown logger option %q", logger)
	case len(outputs) > 1 && slices.Contains(outputs, "default"):
		return errors.New(`multi logoutput for "default" is not supported yet`)
	case c.isTrue("enable-log-rotation") && (len(files) > 1 || len(files) == 0 && len(outputs) == 1):
		return errors.New("--log-outputs requires a single file path when --log-rotate-config-json is defined")
	case format != "json" && format != "console":
		return fmt.Errorf("unknown log format: %s, supported values json, console", format)
	}
	return nil
}

func (c *Config) validateDiscovery() error {
	sources := slices.DeleteFunc([]string{"initial-cluster", "discovery", "discovery-endpoints", "discovery-srv"},
		func(name string) bool { return !c.IsSet(name) })
	switch {
	case c.Given["discovery-fallback"] == "proxy" && c.Version.Minor > 5:
		return errors.New(`v2 proxy is deprecated, and --discovery-fallback can't be configured as "proxy"`)
	case len(sources) > 1:
		return errors.New(`multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", "discovery", ` +
			`"discovery-endpoints" or "discovery-srv"`)
	case c.IsSet("discovery-token") != c.IsSet("discovery-endpoints"):
		return errors.New("both --discovery-token and --discovery-endpoints must be set")
	}
	return nil
}

func (c *Config) validateUnsimulated() error {
	stages := []string{"", "write-only", "write-only-skip-check", "write-only-drop-data", "gone"}
	if c.Version.Minor == 5 {
		stages = append(stages, "not-yet")
	}
	gate := func(name, flag string) bool {
		return slices.Contains(Split(c.featureGates), name+"=true") || c.isTrue(experimental+flag)
	}
	switch token, stage := cmp.Or(c.Given["auth-token"], "simple"), c.Given["v2-deprecation"]; {
	case !slices.Contains(stages, stage) && c.File == "":
		return c.invalid("v2-deprecation", fmt.Errorf("invalid value %q", stage))
	case gate("LeaseCheckpointPersist", "enable-lease-checkpoint-persist") &&
		!gate("LeaseCheckpoint", "enable-lease-checkpoint"):
		return errors.New("enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint")
	case !strings.HasPrefix(token+",", "simple,") && !strings.HasPrefix(token, "jwt,"):
		return errors.New("auth: invalid auth options")
	}
	return nil
}

func (c *Config) isTrue(name string) bool {
	value, _ := strconv.ParseBool(c.Given[name]) // an option that is not set is false
	return value
}
