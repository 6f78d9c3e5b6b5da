package etcdconfig

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Gate is a feature gate. Beta gates are on by default and alpha gates are off.
type Gate struct {
	Name, Stage string

	since int    // the first minor version that has it
	flag  string // the experimental flag that it replaces, without the prefix
	field *bool  // nil if it is not simulated
}

// Simulated reports whether setting the gate has an effect.
func (g Gate) Simulated() bool { return g.field != nil }

// Enabled reports the state of the gate.
func (g Gate) Enabled() bool {
	if g.Simulated() {
		return *g.field
	}
	return g.Stage == "BETA" && g.Name != "AllBeta"
}

// Gates returns the feature gates of c's version, sorted by name.
func (c *Config) Gates() []Gate {
	return slices.DeleteFunc(c.allGates(), func(g Gate) bool { return g.since > c.Version.Minor })
}

func (c *Config) allGates() []Gate {
	return []Gate{
		{"AllAlpha", "ALPHA", 6, "", nil},
		{"AllBeta", "BETA", 6, "", nil},
		{"CompactHashCheck", "ALPHA", 6, "compact-hash-check-enabled", &c.CompactHashCheck},
		{"FastLeaseKeepAlive", "BETA", 7, "", nil},
		{"InitialCorruptCheck", "ALPHA", 6, "initial-corrupt-check", &c.InitialCorruptCheck},
		{"LeaseCheckpoint", "ALPHA", 6, "enable-lease-checkpoint", nil},
		{"LeaseCheckpointPersist", "ALPHA", 6, "enable-lease-checkpoint-persist", nil},
		{"PriorityRequest", "ALPHA", 7, "", nil},
		{"SetMemberLocalAddr", "ALPHA", 6, "", nil},
		{"StopGRPCServiceOnDefrag", "ALPHA", 6, "stop-grpc-service-on-defrag", nil},
		{"TxnModeWriteWithSharedBuffer", "BETA", 6, "txn-mode-write-with-shared-buffer", nil},
	}
}

// gateFlags returns the experimental flags that feature gates replace.
func (c *Config) gateFlags() (flags []Flag) {
	for _, g := range c.allGates() {
		if g.flag != "" {
			flags = append(flags, Flag{
				Name: experimental + g.flag, Since: 5, Until: 6, Simulated: g.Simulated(),
				Successor: "feature-gates=" + g.Name + "=true", target: cmp.Or(g.field, new(bool)),
			})
		}
	}
	return flags
}

// applyGates evaluates --feature-gates.
func (c *Config) applyGates() error {
	gates := c.Gates()
	for _, setting := range Split(c.featureGates) {
		name, text, hasValue := strings.Cut(setting, "=")
		enabled, err := strconv.ParseBool(text)
		i := slices.IndexFunc(gates, func(g Gate) bool { return g.Name == name })
		switch {
		case !hasValue:
			return c.invalid("feature-gates", fmt.Errorf("missing bool value for %s", name))
		case err != nil:
			return c.invalid("feature-gates", fmt.Errorf("invalid value of %s, err: %w", setting, err))
		case i < 0:
			return c.invalid("feature-gates", fmt.Errorf("unrecognized feature gate: %s", name))
		case c.IsSet(gates[i].flag):
			old := experimental + gates[i].flag
			return fmt.Errorf("cannot specify both flags: --%s=%s and --feature-gates=%s at the same time, "+
				"please just use --feature-gates=%[3]s", old, c.Given[old], setting)
		case gates[i].Simulated():
			*gates[i].field = enabled
		default:
			c.notSimulated("the feature gate " + name)
		}
	}
	return nil
}
