package labctl

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/etcdconfig"
)

var startVerb = &verb{
	name: "start",
	args: "MEMBER... [etcd's server flags]",
	does: "start a member that is down",
	more: `The member loads its data directory and tries to join the cluster. If its machine does not
exist yet (m4 in a three-member cluster), the lab creates it.
Put etcd flags, such as --data-dir, --initial-cluster or --config-file, after the member names.
The lab prints a notice for flags that it does not simulate.
Flags are saved for later starts, as in a unit file, except for --force-new-cluster and the
--initial-* flags. Environment variables such as ETCD_INITIAL_CLUSTER, which
'etcdctl member add' prints, are treated as flags.`,
	examples: []string{
		"lab start m1", "lab start all", "lab start m1 --data-dir=restored.etcd",
		"lab start m4 --initial-cluster=m1=http://10.0.0.11:2380,m4=http://10.0.0.14:2380 --initial-cluster-state=existing",
	},
	raw:    true,
	run:    (*call).start,
	offers: startable,
}

// start splits members from flags: what begins with a hyphen, and all behind
// it, is etcd's.
func (c *call) start() error {
	words := c.args
	split := slices.IndexFunc(words, func(word string) bool { return strings.HasPrefix(word, "-") })
	if split < 0 {
		split = len(words)
	}
	if slices.Contains(words[split:], "--help") || slices.Contains(words[split:], "-h") {
		c.verb.help(c.Stdout)
		return nil
	}
	c.args = words[:split]
	source := etcdconfig.Source{Version: c.etcdVersion(), Args: words[split:], ReadFile: c.readFile}
	var exit *etcdconfig.Exit
	if _, err := etcdconfig.Load(source); errors.As(err, &exit) {
		if exit.Code == 0 {
			c.printf("%s", exit.Text)
			return nil
		}
		fmt.Fprint(c.Stderr, exit.Text)
		return errShown
	}
	return c.each("started", func(name string) error {
		source := source
		source.Environ = c.environFor(name)
		config, err := etcdconfig.Load(source)
		if err != nil {
			return err
		}
		if config.File != "" {
			fmt.Fprintln(c.Stderr, etcdconfig.LoadedFromFile)
		}
		for _, line := range slices.Concat(config.Warnings, config.Notices) {
			fmt.Fprintln(c.Stderr, line)
		}
		if config.Given["initial-cluster-state"] == "existing" {
			c.Notice("the lab does not simulate startup time; a real new member first waits for each peer that does not respond")
		}
		return c.world.Start(name, config.Given)
	})
}

func (c *call) readFile(name string) ([]byte, error) { return c.FS.ReadFile(c.Path(name)) }

// environFor returns the shell's variables, unless they describe another machine: one terminal starts all members, and
// may still hold what `member add` printed for one of them. A name with the wrong address is passed on for etcd to reject.
func (c *call) environFor(name string) []string {
	meant, urls := c.Getenv("ETCD_NAME"), c.Getenv("ETCD_INITIAL_ADVERTISE_PEER_URLS")
	described := func(m Member) bool { return m.Name == meant && (urls == "" || strings.Contains(urls, m.Address+":")) }
	if meant != name && (slices.Contains(c.world.Spare(), meant) || slices.ContainsFunc(c.world.Members(), described)) {
		return nil
	}
	return c.Environ()
}

// startable offers members, and machines that could be put up.
func startable(w World, n int) []string {
	return append(members(w, n), w.Spare()...)
}

// etcdVersion returns the release whose flags `lab start` accepts.
func (c *call) etcdVersion() etcdversion.Version {
	if world, ok := c.world.(interface{ EtcdVersion() etcdversion.Version }); ok {
		return world.EtcdVersion()
	}
	return etcdversion.Default
}
