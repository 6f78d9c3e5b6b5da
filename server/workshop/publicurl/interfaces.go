package publicurl

import (
	"cmp"
	"net"
	"slices"
	"strings"
)

// Reachable returns the host to put into links for other devices. requested is the host by
// which a client addressed the server, and is used unless it only works on this machine.
// listens is the listening address, and own the result of [Addresses]. localOnly reports
// that other devices cannot reach the returned host.
func Reachable(requested, listens string, own []net.IP) (host string, localOnly bool) {
	name, port, err := net.SplitHostPort(requested)
	if err != nil {
		name, port = strings.Trim(requested, "[]"), ""
	}
	bound, _, err := net.SplitHostPort(listens)
	if err != nil || !IsLoopback(name) && !isWildcard(name) {
		return requested, false
	}
	if isWildcard(bound) {
		usable := slices.IndexFunc(own, net.IP.IsGlobalUnicast)
		if usable < 0 {
			return join("localhost", port), true
		}
		return join(own[usable].String(), port), false
	}
	if IsLoopback(bound) {
		return requested, true
	}
	return listens, false
}

func join(name, port string) string { return strings.TrimSuffix(net.JoinHostPort(name, port), ":") }

func isWildcard(name string) bool { return name == "" || net.ParseIP(name).IsUnspecified() }

// IsLoopback reports whether a host name or address, without a port, means this machine.
func IsLoopback(name string) bool {
	name = strings.TrimSuffix(strings.ToLower(name), ".")
	return name == "localhost" || strings.HasSuffix(name, ".localhost") || net.ParseIP(name).IsLoopback()
}

// Addresses lists this machine's IP addresses, starting with the one that devices on the
// local network most likely reach. It sends no packets.
func Addresses() []net.IP {
	interfaces, err := net.Interfaces()
	if err != nil {
		return nil
	}
	var all []candidate
	for _, device := range interfaces {
		addresses, err := device.Addrs()
		if err != nil {
			continue
		}
		for _, address := range addresses {
			if network, ok := address.(*net.IPNet); ok {
				all = append(all, candidate{device.Name, device.Flags, network.IP})
			}
		}
	}
	return rank(all)
}

// candidate is an address of a network interface.
type candidate struct {
	name  string
	flags net.Flags
	ip    net.IP
}

// virtualPrefixes start the interface names of container runtimes, hypervisors and VPNs.
var virtualPrefixes = []string{
	"br-", "bridge", "cni", "docker", "flannel", "lxc", "lxd", "podman", "tailscale", "tap", "tun", "utun",
	"vbox", "veth", "virbr", "virtualbox", "vmnet", "vmware", "wg", "zt",
}

// penalty orders physical interfaces before virtual ones, then IPv4 before IPv6, then private
// addresses before public ones.
func (c candidate) penalty() (n int) {
	named := func(prefix string) bool { return strings.HasPrefix(strings.ToLower(c.name), prefix) }
	if c.flags&net.FlagPointToPoint != 0 || slices.ContainsFunc(virtualPrefixes, named) {
		n += 4
	}
	if c.ip.To4() == nil {
		n += 2
	}
	if !c.ip.IsPrivate() {
		n++
	}
	return n
}

func rank(all []candidate) (ips []net.IP) {
	slices.SortStableFunc(all, func(a, b candidate) int { return cmp.Compare(a.penalty(), b.penalty()) })
	for _, c := range all {
		if c.flags&net.FlagRunning != 0 && c.flags&net.FlagLoopback == 0 && c.ip.IsGlobalUnicast() {
			ips = append(ips, c.ip)
		}
	}
	return ips
}
