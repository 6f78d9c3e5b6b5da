package etcdconfig

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"runtime"
	"strings"

	"quorumlab/internal/etcdversion"
)

// Source is what an etcd process is started with.
type Source struct {
	Version  etcdversion.Version
	Args     []string // without the program name
	Environ  []string // NAME=VALUE
	ReadFile func(name string) ([]byte, error)
}

// Exit is the error of a command line for which etcd prints plain text and exits: --version, --help or a syntax error.
type Exit struct {
	Code int
	Text string
}

// Error returns the first line of the text.
func (e *Exit) Error() string {
	line, _, _ := strings.Cut(e.Text, "\n")
	return line
}

// Load parses a configuration. A configuration file replaces all flags and variables. Without one, setting an option
// by both a flag and a variable is an error.
func Load(s Source) (*Config, error) {
	parsed := &Config{Version: s.Version, Given: map[string]string{}}
	set := parsed.flagSet()
	if err := parsed.parseArgs(set, s.Args); err != nil {
		return nil, err
	}
	for _, variable := range s.Environ {
		if name, ok := strings.CutPrefix(variable, "ETCD_CONFIG_FILE="); ok {
			parsed.configFile = cmp.Or(parsed.configFile, name)
		}
	}
	var err error
	if parsed.configFile != "" {
		err = parsed.parseFile(s.ReadFile)
	} else {
		err = parsed.parseEnvironment(set, s.Environ)
	}
	if err != nil {
		return nil, err
	}
	c := &Config{Version: s.Version, Given: parsed.Given, File: parsed.configFile, Warnings: parsed.Warnings}
	return c, c.apply()
}

func (c *Config) parseArgs(set *flag.FlagSet, args []string) error {
	switch err := set.Parse(args); {
	case errors.Is(err, flag.ErrHelp):
		return &Exit{0, usage + c.help()}
	case err != nil:
		return &Exit{2, err.Error() + "\n" + usage}
	case set.Arg(0) == "gateway", set.Arg(0) == "grpc-proxy":
		return &Exit{1, "etcd: the lab does not simulate etcd " + set.Arg(0) + "\n"}
	case set.NArg() > 0:
		return &Exit{1, fmt.Sprintf("%q is not a valid flag\n%s", set.Arg(0), usage)}
	case c.printVersion:
		return &Exit{0, fmt.Sprintf("etcd Version: %s\nGit SHA: Not provided\nGo Version: %s\nGo OS/Arch: linux/amd64\n",
			c.Version, runtime.Version())}
	}
	set.Visit(func(f *flag.Flag) { c.Given[f.Name] = f.Value.String() })
	return nil
}

func (c *Config) parseEnvironment(set *flag.FlagSet, environ []string) error {
	for _, variable := range environ {
		key, value, _ := strings.Cut(variable, "=")
		suffix, ours := strings.CutPrefix(key, "ETCD_")
		name := strings.ToLower(strings.ReplaceAll(suffix, "_", "-"))
		_, shadowed := c.Given[name]
		switch {
		case !ours || value == "" && !shadowed:
		case set.Lookup(name) == nil, name == "version", suffix != strings.ToUpper(suffix):
			c.Warnings = append(c.Warnings, "unrecognized environment variable "+variable)
		case shadowed:
			return fmt.Errorf("conflicting environment variable is shadowed by corresponding command-line flag "+
				"(either unset environment variable or disable flag)): %s", key)
		default:
			if err := set.Set(name, value); err != nil {
				return fmt.Errorf("invalid value %q for %s: %w", value, key, err)
			}
			c.Given[name] = value
		}
	}
	return nil
}

// help lists the flags of c's version.
func (c *Config) help() string {
	simulated, others := "\nFlags:\n", "\nFlags that the lab accepts but does not simulate:\n"
	for _, f := range c.table() {
		switch {
		case !f.In(c.Version):
		case f.Simulated:
			simulated += "  --" + f.Name + " '" + f.Default + "'\n"
		default:
			others += "  --" + f.Name + "\n"
		}
	}
	return simulated + others
}

const usage = `Usage:

  etcd [flags]
    Start an etcd server.

  etcd --version
    Show the version of etcd.

  etcd -h | --help
    Show the help information about etcd.

  etcd --config-file
    Path to the server configuration file. Note that if a configuration file is provided, other command line flags and environment variables will be ignored.

  etcd gateway
    Run the stateless pass-through etcd TCP connection forwarding proxy.

  etcd grpc-proxy
    Run the stateless etcd v3 gRPC L7 reverse proxy.
`
