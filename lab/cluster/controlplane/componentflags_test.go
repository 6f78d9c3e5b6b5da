package controlplane

import (
	"errors"
	"strings"
	"testing"
)

func TestParse(t *testing.T) {
	for _, c := range []struct{ program, args, want string }{
		{"kube-apiserver", "--etcd-servers=https://127.0.0.1:2379 --v=2", ""},
		{"kube-apiserver", "--this-is-very-wrong=1", "unknown flag: --this-is-very-wrong"},
		{"kube-apiserver", "--etcd-server=https://127.0.0.1:2379", "unknown flag: --etcd-server"},
		{"kube-apiserver", "-etcd-servers=x", "unknown shorthand flag: 'e' in -etcd-servers=x"},
		{"kube-apiserver", "etcd-servers=x", `unknown command "etcd-servers=x" for "kube-apiserver"`},
		{"kube-apiserver", "--authorization-mode=Node,RBCA", `authorization-mode "RBCA" is not a valid mode`},
		{"kube-scheduler", "--root-ca-file=x", "unknown flag: --root-ca-file"},
		{"kube-controller-manager", "--root-ca-file=x --leader-elect", ""},
	} {
		_, err := parseComponentFlags(c.program, strings.Fields(c.args))
		if got := textOf(err); got != c.want {
			t.Errorf("%s %s: %s, want %s", c.program, c.args, got, c.want)
		}
	}
}

func TestMissing(t *testing.T) {
	read := func(name string) ([]byte, error) {
		if name == "/there" {
			return nil, nil
		}
		return nil, errors.New("open " + name)
	}
	err := missingFlag(map[string]string{"tls-cert-file": "/there", "audit-policy-file": "/elsewhere", "cert-dir": "/none"}, read)
	if textOf(err) != "open /elsewhere" {
		t.Errorf("got %v", err)
	}
}

func textOf(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}
