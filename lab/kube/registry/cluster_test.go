package registry

import (
	"strings"
	"testing"
	"time"

	"quorumlab/lab/kube/object"
)

// TestBegin: whatever the machines are, each object is one of the API, nothing is left of the
// recording's own, and every owner is there before what it owns.
func TestBegin(t *testing.T) {
	for _, m := range []Machines{
		{ControlPlanes: []Node{{"controlplane", "10.0.0.11"}}, Workers: []Node{{"node01", "10.0.0.31"}}},
		{ControlPlanes: []Node{{"a", "10.0.0.1"}, {"b", "10.0.0.2"}, {"c", "10.0.0.3"}}, Workers: []Node{{"x", "10.0.0.4"}, {"y", "10.0.0.5"}, {"z", "10.0.0.6"}}},
	} {
		m.CA, m.Now, m.Server = []byte("-----BEGIN\n"), time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), "10.0.0.9:6443"
		seen, ips := map[string]bool{}, map[string]bool{}
		for _, one := range m.Begin() {
			o, err := object.Parse([]byte(one.Value))
			if err != nil {
				t.Fatalf("%s: %v\n%s", one.Key, err, one.Value)
			}
			if seen[one.Key] || strings.Contains(one.Value, "~") || !one.Event && string(o.Encode()) != one.Value {
				t.Errorf("%s is there twice, not whole, or not as the API server writes:\n%s", one.Key, one.Value)
			}
			seen[one.Key], seen[o.UID()] = true, true
			for _, owner := range o.Items("metadata", "ownerReferences") {
				if !seen[owner.Text("uid")] {
					t.Errorf("%s is there before its owner", one.Key)
				}
			}
			if ip := o.Text("status", "podIP"); ip != "" && !o.True("spec", "hostNetwork") {
				if ips[ip] {
					t.Errorf("%s has the address of another pod", one.Key)
				}
				ips[ip] = true
			}
			if at := o.Time("metadata", "creationTimestamp"); m.Now.Sub(at) > age || !at.Before(m.Now) {
				t.Errorf("%s was made at %s", one.Key, at)
			}
		}
		if len(ips) != 10 {
			t.Errorf("%d pods have addresses of their own, expected 10", len(ips))
		}
	}
}
