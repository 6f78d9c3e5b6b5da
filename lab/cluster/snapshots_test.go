package cluster

import (
	"testing"

	"quorumlab/lab/observe/condition"
	"quorumlab/lab/recording"
)

// TestSnapshotsAreFollowed holds that saved and verified say what the files are, wherever a
// snapshot has gone.
func TestSnapshotsAreFollowed(t *testing.T) {
	for _, world := range []recording.World{{Members: 1}, {Topology: recording.Kubeadm}} {
		t.Run(world.Topology, func(t *testing.T) {
			tellOf(t, world, func(s *story) {
				in := "cd /tmp; "
				if world.Topology != "" {
					in += "export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key; "
				}
				for _, one := range []struct {
					typed string
					hold  []string
				}{
					{"etcdctl put a 1; etcdctl snapshot save a.db", []string{`saved("/tmp/a.db")`, "len(snapshots) == 1"}},
					{"cp a.db b.db; etcdutl snapshot status a.db", []string{`verified("/tmp/a.db")`, `saved("/tmp/b.db") and saved("/tmp/a.db") and saved("/tmp/b.db").rev == saved("/tmp/a.db").rev`, `not verified("/tmp/b.db")`}},
					{"mkdir -p /opt/backup; mv a.db /opt/backup/", []string{`verified("/opt/backup/a.db")`, `not saved("/tmp/a.db")`, "len(snapshots) == 2"}},
					{"cat b.db > c.db; rm b.db", []string{`saved("/tmp/c.db")`, `not saved("/tmp/b.db")`}},
					{"ln -s /opt/backup latest; etcdctl put b 2; etcdctl snapshot save latest/d.db", []string{`saved("/tmp/latest/d.db") and saved("/opt/backup/d.db") and saved("/tmp/latest/d.db").rev == saved("/opt/backup/d.db").rev`, `saved("/opt/backup/d.db") and saved("/tmp/c.db") and saved("/opt/backup/d.db").rev > saved("/tmp/c.db").rev`}},
					{"cp /opt/backup/d.db c.db", []string{`saved("/tmp/c.db") and saved("/opt/backup/d.db") and saved("/tmp/c.db").rev == saved("/opt/backup/d.db").rev`}},
					{": > c.db; echo x >> /opt/backup/d.db", []string{`not saved("/tmp/c.db")`, `not saved("/opt/backup/d.db")`, `saved("/opt/backup/a.db")`}},
					{"mv /opt/backup /opt/old", []string{`verified("/opt/old/a.db")`, `not saved("/opt/backup/a.db")`}},
				} {
					if code, text := s.runQuietly(in + one.typed); code != 0 {
						t.Errorf("%s: %s", one.typed, text)
					}
					for _, expression := range one.hold {
						compiled, err := condition.Compile(expression, condition.Position{})
						if err != nil {
							t.Fatal(err)
						}
						if ok, err := compiled.Holds(s.Model()); err != nil || !ok {
							t.Errorf("after %s: %s is %v, %v", one.typed, expression, ok, err)
						}
					}
				}
			})
		})
	}
}
