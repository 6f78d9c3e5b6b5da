package etcdversion

import (
	"strings"
	"testing"
)

func TestOfImage(t *testing.T) {
	for image, want := range map[string]string{
		"registry.k8s.io/etcd:3.6.6-0":       "3.6.6",
		"quay.io/coreos/etcd:v3.5.21":        "3.5.21",
		"mirror:5000/etcd:3.7.0-0@sha256:ab": "3.7.0",
		"mirror:5000/etcd":                   "",
		"etcd:3.4.13-0":                      "",
		"etcd:3.8.0":                         "",
		"etcd:3.6":                           "",
		"etcd:4.6.0":                         "",
	} {
		t.Run(image, func(t *testing.T) {
			got, err := OfImage(image)
			switch {
			case want != "" && (err != nil || got.String() != want):
				t.Errorf("got %v, %v; want %s", got, err, want)
			case want == "" && (err == nil || !strings.Contains(err.Error(), "3.5.x, 3.6.x or 3.7.x")):
				t.Errorf("got %v, %v; want an error that names the modelled versions", got, err)
			}
		})
	}
}
