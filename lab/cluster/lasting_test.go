package cluster

import (
	"slices"
	"testing"
	"time"

	"quorumlab/lab/recording"
)

func TestOutdatedComparesContents(t *testing.T) {
	inspectWorld(t, recording.World{Topology: "bare", Members: 3}, func(w inspected) {
		on := func(script string) { w.learner("ssh server-2 '" + script + "'") }
		on(`echo A=1 > /etc/app.env; echo b > /etc/app.conf
			printf "#!/bin/sh\n. /etc/app.env\necho /etc/app.conf >> /root/out\nsleep 1d\n" > /root/app; chmod +x /root/app
			printf "[Service]\nExecStartPre=iptables -A INPUT -p tcp --dport 1 -j DROP\nExecStart=/root/app\n" > /root/unit
			printf "[Install]\nWantedBy=multi-user.target\n" >> /root/unit
			cp /root/unit /etc/systemd/system/app.service; systemctl enable app`)
		w.Reboot("server-2")
		w.ticks(20 * time.Second)
		const edit = "echo Nice=1 >> /etc/systemd/system/app.service; "
		const undo = "cp /root/unit /etc/systemd/system/app.service; "
		const restart = "systemctl restart app; sleep 1; iptables -D INPUT 2; "
		for _, test := range []struct{ script, service, machine string }{
			{"touch /etc/app.env /etc/unrelated", "", ""},
			{"echo A=2 > /etc/app.env", "/etc/app.env has changed", "/etc/app.env has changed"},
			{"echo A=1 > /etc/app.env", "", ""},
			{"mv /etc/app.conf /root/", "/etc/app.conf has changed", "/etc/app.conf has changed"},
			{restart, "", "/etc/app.conf has changed"},
			{"mv /root/app.conf /etc/", "/etc/app.conf has changed", "/etc/app.conf has changed"},
			{restart + edit + restart, "app.service has changed", "the units that start at boot, or their settings, have changed"},
			{undo, "", ""},
			{"systemctl disable app", "", "the units that start at boot, or their settings, have changed"},
			{"systemctl enable app; iptables -F", "", "its network settings have changed"},
		} {
			on(test.script)
			service, machine := w.Outdated("server-2", "app"), w.Outdated("server-2", "")
			if service != test.service || machine != test.machine {
				t.Errorf("after %s: got %q and %q, want %q and %q", test.script, service, machine, test.service, test.machine)
			}
		}
	})
}

func TestOnlyACopyThatDiffersRivalsAManifest(t *testing.T) {
	inspectWorld(t, recording.World{Topology: recording.Kubeadm}, func(w inspected) {
		const dir = "/etc/kubernetes/manifests/"
		for _, test := range []struct {
			script string
			want   []string
		}{
			{"cp etcd.yaml etcd.bak; cp etcd.yaml .hidden; mkdir old; cp etcd.yaml old/", nil},
			{"echo '# edited' >> etcd.yaml", []string{dir + "etcd.yaml", dir + "etcd.bak"}},
			{"rm etcd.bak", nil},
		} {
			w.learner("cd " + dir + "; " + test.script)
			if got := w.RivalManifests("controlplane", "etcd"); !slices.Equal(got, test.want) {
				t.Errorf("after %s: got %q, want %q", test.script, got, test.want)
			}
		}
	})
}
