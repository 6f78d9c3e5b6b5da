package inspect

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"go.yaml.in/yaml/v2"

	"quorumlab/lab/network/secure"
)

// SecurityViolations describes each authentication or TLS check that was on in the baseline and is off now.
func (i *Inspector) SecurityViolations() (violations []string) {
	current := i.protections()
	for _, name := range slices.Sorted(maps.Keys(current)) {
		if i.baseline.protections[name] && !current[name] {
			violations = append(violations, name+" was turned off.")
		}
	}
	return append(violations, i.openNewMembers()...)
}

// openNewMembers describes the members that have joined without requiring certificates, if all earlier ones did.
func (i *Inspector) openNewMembers() (violations []string) {
	members := i.cluster.Members()
	source, ok := mostCurrent(members)
	if !ok || len(i.baseline.secured) == 0 {
		return nil
	}
	for _, m := range members {
		if !m.Running || slices.Contains(i.baseline.secured, m.Name) || !source.Inspect().HasMember(m.ID()) {
			continue
		}
		if open := m.Inspect().AnonymousURLs(); open != nil {
			violations = append(violations, m.Name+" accepts connections without a certificate at "+open[0]+".")
		}
	}
	return violations
}

// securedMembers returns the names of all members, or nil unless each requires certificates on every port.
func securedMembers(members []Member) (names []string) {
	requires := func(files *secure.Files) bool { return files != nil && files.TrustedCA != "" }
	for _, m := range members {
		if client, peer := m.Inspect().TLS(); !requires(client) || !requires(peer) || strings.Contains(m.ListenURLs, "http://") {
			return nil
		}
		names = append(names, m.Name)
	}
	return names
}

// protections reports whether each security check is on. Checks whose state is unknown are absent.
func (i *Inspector) protections() map[string]bool {
	on := map[string]bool{}
	members, machines := i.cluster.Members(), i.cluster.Machines()
	if source, ok := mostCurrent(members); ok {
		on["etcd authentication"] = source.Inspect().AuthEnabled()
	}
	for _, m := range members {
		client, peer := m.Inspect().TLS()
		if client != nil && peer != nil {
			on["TLS for an etcd listen URL of "+m.Name] = !strings.Contains(m.ListenURLs, "http://")
		}
		for port, files := range map[string]*secure.Files{"client": client, "peer": peer} {
			on["TLS for the etcd "+port+" port of "+m.Name] = files != nil
			if files != nil {
				// Without a topology there is no manifest in which the flag could be turned off, and a CA implies it.
				verifies := files.ClientAuth || len(machines) == 0 && files.TrustedCA != ""
				on["Certificate authentication for the etcd "+port+" port of "+m.Name] = verifies
			}
		}
	}
	for _, m := range machines {
		if m.API != nil {
			flags, server := m.API.Flags(), " for the API server on "+m.Name
			mode := flags["authorization-mode"]
			on["Authorization"+server] = mode != "" && !strings.Contains(mode, "AlwaysAllow")
			on["Client certificate authentication"+server] = flags["client-ca-file"] != ""
			on["The rejection of anonymous requests"+server] = flags["anonymous-auth"] == "false"
			on["TLS to etcd"+server] = flags["etcd-cafile"] != "" && !strings.Contains(flags["etcd-servers"], "http://")
		}
		for _, name := range append(m.Files.Glob("/etc/kubernetes/*.conf"), "/root/.kube/config") {
			if text, err := m.Files.ReadFile(name); err == nil {
				on["Server certificate verification in "+m.Name+":"+name] = !skipsVerification(text)
			}
		}
	}
	return on
}

func skipsVerification(kubeconfig []byte) bool {
	var config struct {
		Clusters []struct {
			Cluster struct {
				Skip bool `yaml:"insecure-skip-tls-verify"`
			}
		}
	}
	if !bytes.Contains(kubeconfig, []byte("insecure")) || yaml.Unmarshal(kubeconfig, &config) != nil {
		return false
	}
	for _, entry := range config.Clusters {
		if entry.Cluster.Skip {
			return true
		}
	}
	return false
}
