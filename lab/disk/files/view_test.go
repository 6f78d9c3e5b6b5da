package files

import (
	"errors"
	"testing"
	"time"
)

// TestMachines: two machines have the same paths and other files, and nothing leads
// from one to the other.
func TestMachines(t *testing.T) {
	whole := New(time.Now)
	one, err := whole.Machine("/machines/one")
	if err != nil {
		t.Fatal(err)
	}
	two, err := whole.Machine("/machines/two")
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range []*FS{one, two} {
		if err := errors.Join(m.MkdirAll("/etc/etcd/pki", 0o755), m.WriteFile("/etc/etcd/name", []byte(m.Global("/")), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	read := func(f *FS, name string) string {
		b, err := f.ReadFile(name)
		if err != nil {
			return err.Error()
		}
		return string(b)
	}
	if err := errors.Join(one.Symlink("/etc/etcd/name", "/tmp/absolute"), one.Symlink("../../../../../two/etc/etcd/name", "/tmp/out"), one.Rename("/etc/etcd/pki", "/srv/pki")); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		"/etc/etcd/name": "/machines/one", "/../../two/etc/etcd/name": "open /../../two/etc/etcd/name: no such file or directory",
		"/tmp/absolute": "/machines/one", "/tmp/out": "open /tmp/out: no such file or directory",
	} {
		if got := read(one, name); got != want {
			t.Errorf("%s on one: %q, want %q", name, got, want)
		}
	}
	if got := one.Resolve("/tmp/absolute"); got != "/etc/etcd/name" {
		t.Errorf("the link leads to %s", got)
	}
	if _, err := two.Stat("/srv/pki"); err == nil {
		t.Error("what one moved is on two")
	}
	if _, err := one.Stat("/srv/pki"); err != nil {
		t.Error(err)
	}
	if err := one.RemoveAll("/"); !errors.Is(err, ErrBusy) {
		t.Errorf("rm -rf / gives %v", err)
	}
	if got := read(whole, "/machines/two/etc/etcd/name"); got != "/machines/two" {
		t.Errorf("from outside: %q", got)
	}
	if list := two.Glob("/etc/*/name"); len(list) != 1 || list[0] != "/etc/etcd/name" {
		t.Errorf("glob: %v", list)
	}
}
