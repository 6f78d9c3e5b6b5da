package manifest

import (
	"strings"
	"testing"
)

const sound = `apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: kube-system
spec:
  containers:
  - name: etcd
    image: registry.k8s.io/etcd:3.6.6-0
    command: [etcd, --data-dir=/var/lib/etcd]
    ports:
    - containerPort: 2381
      name: probe-port
    livenessProbe:
      httpGet: {path: /livez, port: probe-port}
      periodSeconds: 10
    volumeMounts:
    - mountPath: /var/lib/etcd
      name: etcd-data
    - mountPath: /var/lib
      name: scratch
  volumes:
  - name: etcd-data
    hostPath: {path: /var/lib/etcd-restored, type: DirectoryOrCreate}
  - name: scratch
    emptyDir: {}
`

func TestPlaces(t *testing.T) {
	p, err := Read([]byte(sound), "/m/etcd.yaml", "controlplane")
	if err != nil {
		t.Fatal(err)
	}
	c := p.Spec.Containers[0]
	for name, want := range map[string]string{
		"/var/lib/etcd":          "/var/lib/etcd-restored",
		"/var/lib/etcd/member/":  "/var/lib/etcd-restored/member",
		"/var/lib/etcd-restored": "/run/c/volumes/scratch/etcd-restored",
		"/var/lib/other":         "/run/c/volumes/scratch/other",
		"/opt/data":              "/run/c/rootfs/opt/data",
	} {
		if got := p.Place(c, "/run/c", name); got != want {
			t.Errorf("%s is %s, want %s", name, got, want)
		}
	}
	if n := c.Port(c.Liveness); n != 2381 {
		t.Errorf("the probe asks port %d", n)
	}
	if again, _ := Read([]byte(sound+"\n"), "/m/etcd.yaml", "controlplane"); again.UID == p.UID {
		t.Error("a changed file gives the same pod")
	}
}

// Each mistake is told with the line or the field, as the kubelet tells it.
func TestMistakes(t *testing.T) {
	for _, c := range []struct{ replace, with, want string }{
		{"  - name: etcd\n    image", "  - name: etcd\n   image", "couldn't parse as pod(yaml: line "},
		{"kind: Pod", "kind: Service", "object is not a pod: Service"},
		{"kind: Pod\n", "", "Object 'Kind' is missing"},
		{"apiVersion: v1", "apiVersion: v2", `registered for version "v2"`},
		{"  name: etcd\n  namespace", "  nme: etcd\n  namespace", "metadata.name: Required value"},
		{"name: etcd-data\n    - mountPath", "name: data\n    - mountPath", `spec.containers[0].volumeMounts[0].name: Not found: "data"`},
		{"    image: registry.k8s.io/etcd:3.6.6-0\n", "", "spec.containers[0].image: Required value"},
		{"hostPath: {path: /var/lib/etcd-restored, type: DirectoryOrCreate}", "hostPath: {}", "spec.volumes[0].hostPath.path: Required value"},
		{"[etcd, --data-dir=/var/lib/etcd]", "etcd", "cannot unmarshal"},
	} {
		text := strings.Replace(sound, c.replace, c.with, 1)
		if text == sound {
			t.Fatalf("%q is not in the manifest", c.replace)
		}
		if _, err := Read([]byte(text), "/m/etcd.yaml", "n"); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q:\n got %v\nwant %s", c.with, err, c.want)
		}
	}
}
