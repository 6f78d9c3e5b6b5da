package publicurl

import (
	"fmt"
	"net"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	for text, want := range map[string]string{
		"HTTPS://Lab.Example.org:443/":      "https://lab.example.org",
		"http://example.org:443/~ada/etcd/": "http://example.org:443/~ada/etcd",
		"http://[fd00::1]:80":               "http://[fd00::1]",
	} {
		if got, err := Parse(text); err != nil || got.String() != want {
			t.Errorf("Parse(%q) = %v, %v; want %s", text, got, err, want)
		}
	}
	for text, want := range map[string]string{
		"lab.example.org":            "expected an address",
		"ftp://example.org":          "expected an address",
		"https://:8080":              "expected an address",
		"https://example.org:99999":  "port",
		"https://ada@example.org":    "user name",
		"https://example.org/?a=b":   "query",
		"https://example.org//a":     "path",
		"https://example.org/a/../b": "path",
		"https://example.org/a;b":    "path",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q): %v; want %q", text, err, want)
		}
	}
}

func TestReachable(t *testing.T) {
	lan := []net.IP{net.IPv4(127, 0, 0, 1), net.ParseIP("fe80::1"), net.IPv4(192, 168, 7, 9)}
	for _, test := range []struct {
		requested, listens string
		own                []net.IP
		want               string
		localOnly          bool
	}{
		{"lab.example.org", "127.0.0.1:8080", lan, "lab.example.org", false},
		{"10.0.0.5:8080", "0.0.0.0:8080", lan, "10.0.0.5:8080", false},
		{"localhost:8080", "0.0.0.0:8080", lan, "192.168.7.9:8080", false},
		{"127.0.0.1:8080", ":8080", lan, "192.168.7.9:8080", false},
		{"[::1]:8080", "[::]:8080", lan, "192.168.7.9:8080", false},
		{"[::]:8080", "[::]:8080", lan, "192.168.7.9:8080", false},
		{"0.0.0.0:8080", "0.0.0.0:8080", lan, "192.168.7.9:8080", false},
		{"[::1]", ":80", lan, "192.168.7.9", false},
		{"localhost", ":80", []net.IP{net.ParseIP("fd00::7")}, "[fd00::7]", false},
		{"localhost:9000", "192.168.7.9:8080", lan, "192.168.7.9:8080", false},
		{"localhost:8080", "127.0.0.1:8080", lan, "localhost:8080", true},
		{"localhost:8080", "localhost:8080", lan, "localhost:8080", true},
		{"[::]:8080", "[::]:8080", nil, "localhost:8080", true},
	} {
		t.Run(test.requested+" on "+test.listens, func(t *testing.T) {
			got, localOnly := Reachable(test.requested, test.listens, test.own)
			if got != test.want || localOnly != test.localOnly {
				t.Errorf("got %s, %v; want %s, %v", got, localOnly, test.want, test.localOnly)
			}
		})
	}
}

func TestRankPrefersTheLocalNetwork(t *testing.T) {
	const up = net.FlagUp | net.FlagRunning
	got := fmt.Sprint(rank([]candidate{
		{"lo", up | net.FlagLoopback, net.ParseIP("127.0.0.1")},
		{"docker0", up, net.ParseIP("172.17.0.1")},
		{"vEthernet (WSL)", up, net.ParseIP("172.20.0.1")},
		{"office", up | net.FlagPointToPoint, net.ParseIP("10.8.0.2")},
		{"eth0", net.FlagUp, net.ParseIP("192.168.1.2")},
		{"eth1", up, net.ParseIP("203.0.113.5")},
		{"wlan0", up, net.ParseIP("fe80::1")},
		{"wlan0", up, net.ParseIP("fd00::7")},
		{"wlan0", up, net.ParseIP("192.168.7.9")},
	}))
	if want := "[192.168.7.9 203.0.113.5 fd00::7 172.17.0.1 172.20.0.1 10.8.0.2]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
