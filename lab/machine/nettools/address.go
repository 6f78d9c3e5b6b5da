package nettools

import (
	"cmp"
	"net/netip"
	"slices"
)

// subnetBits is the prefix length of the address that a machine boots with.
const subnetBits = 24

// AddAddress assigns a secondary address to eth0, and reports false if it already has it.
func (s *Stack) AddAddress(address netip.Prefix) bool {
	ip := address.Addr().String()
	if !s.host.AddAddress(ip) {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.prefixLengths[ip] = address.Bits()
	return true
}

// RemoveAddress undoes AddAddress, and reports whether eth0 had the address as a secondary one.
func (s *Stack) RemoveAddress(ip string) bool {
	if !s.host.RemoveAddress(ip) {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.prefixLengths, ip)
	return true
}

// changeAddress is ip address add and ip address del.
func (s *Stack) changeAddress(notice func(string), verb, text, device string) error {
	prefix, err := parsePrefix(text)
	if err := cmp.Or(err, checkInterface(device)); err != nil {
		return err
	}
	ip := prefix.Addr().String()
	switch {
	case device == loopback || prefix.Addr().IsLoopback():
		return notSimulated("additional loopback addresses")
	case verb == "delete" && ip == s.host.IP() && !s.host.Offline():
		s.host.SetFilter(s) // drops packets while the machine is offline
		s.host.SetIP("")
	case verb == "delete" && !s.RemoveAddress(ip):
		return failure{2, "Error: ipv4: Address not found."}
	case verb == "add" && len(s.host.Addresses()) >= maxEntries:
		return errTooMany
	case verb == "add" && !s.AddAddress(prefix):
		return errExists
	}
	if s.host.Offline() {
		s.promote(notice)
	}
	return nil
}

// promote makes the oldest address with a subnet the primary one, as Linux does with promote_secondaries, which Ubuntu
// sets. A /32 address brings no route with it.
func (s *Stack) promote(notice func(string)) {
	ips := s.host.Addresses()
	s.mu.Lock()
	i := slices.IndexFunc(ips, func(ip string) bool { return cmp.Or(s.prefixLengths[ip], 32) < 32 })
	s.mu.Unlock()
	if i < 0 {
		return
	}
	s.host.SetIP(ips[i])
	if ips[i] != s.bootIP {
		notice("the lab does not simulate netplan, so a reboot restores " + s.bootIP + ". It keeps the default route.")
	}
	if !contains(netip.PrefixFrom(netip.MustParseAddr(s.bootIP), subnetBits), ips[i]) {
		notice("the lab does not simulate routing: machines reach each other whatever their subnets")
	}
}
