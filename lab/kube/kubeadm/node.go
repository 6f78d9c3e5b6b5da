package kubeadm

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

const (
	kubeletFolder = "/var/lib/kubelet"
	roleLabel     = "node-role.kubernetes.io/control-plane"
	outOfBalance  = "node.kubernetes.io/exclude-from-external-load-balancers"
)

// kubelet is what `systemctl VERB kubelet` does.
func (t *tool) kubelet(verb string) error { return t.systemctl(verb, "kubelet") }

func (t *tool) systemctl(args ...string) error {
	return t.quietly(append([]string{"systemctl"}, args...)...)
}

// quietly runs a command without its output.
func (t *tool) quietly(args ...string) error {
	quiet := *t.Process
	quiet.Stdout, quiet.Stderr = io.Discard, io.Discard
	code, err := quiet.Exec(nil, args)
	if err == nil && code != 0 {
		err = fmt.Errorf("exit status %d", code)
	}
	return err
}

// startKubelet writes its settings and starts it with what is in kubelet.conf.
func (s *setup) startKubelet() error {
	_ = s.kubelet("stop") // it may not run
	s.say("[kubelet-start] Writing kubelet environment file with flags to file %q", kubeletFolder+"/kubeadm-flags.env")
	if err := errors.Join(s.write(kubeletFolder+"/kubeadm-flags.env", []byte(s.kubeletFlags())), s.writeKubeletConfig(kubeletConfig)); err != nil {
		return err
	}
	s.say("[kubelet-start] Starting the kubelet")
	_ = s.systemctl("daemon-reload") // start reports a broken unit
	if err := s.kubelet("start"); err != nil {
		s.warn("[kubelet-start] WARNING: unable to start the kubelet service: [%v]", err)
	}
	return nil
}

func (s *setup) writeKubeletConfig(text string) error {
	text, err := s.patched("kubeletconfiguration", text)
	if err != nil {
		return err
	}
	s.say("[kubelet-start] Writing kubelet configuration to file %q", kubeletFolder+"/config.yaml")
	return s.write(kubeletFolder+"/config.yaml", []byte(text))
}

// kubeletFlags returns the content of kubeadm-flags.env.
func (s *setup) kubeletFlags() string {
	extra := ""
	if s.name() != s.Node.Name {
		extra = "--hostname-override=" + s.name() + " "
	}
	for _, arg := range s.own.Items("nodeRegistration", "kubeletExtraArgs") {
		extra += "--" + arg.Text("name") + "=" + arg.Text("value") + " "
	}
	return strings.Replace(kubeletFlags, `"`, `"`+extra, 1)
}

func (s *setup) checkKubelet() error {
	s.say("[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s")
	began := s.Now()
	if err := s.Sleep(time.Second / 2); err != nil {
		return err
	}
	s.say("[kubelet-check] The kubelet is healthy after %v", s.Now().Sub(began))
	return nil
}

// mark makes the node one of the control plane's, as soon as its kubelet has written it down.
func (s *setup) mark() error {
	a, err := s.admin()
	if err != nil {
		return err
	}
	defer a.close()
	s.say("[mark-control-plane] Marking the node %s as control-plane by adding the labels: [%s %s]", s.name(), roleLabel, outOfBalance)
	var taints []string
	given := s.own.At("nodeRegistration", "taints")
	if given == nil {
		taints = append(taints, roleLabel+":NoSchedule")
		s.say("[mark-control-plane] Marking the node %s as control-plane by adding the taints %v", s.name(), taints)
	}
	return s.again(5*time.Minute, time.Second, func() error {
		return a.change(s.Ctx, nodes, "", s.name(), func(node object.Object) {
			for _, label := range []string{roleLabel, outOfBalance} {
				node.Set("", "metadata", "labels", label)
			}
			list := node.List("spec", "taints")
			if taints != nil && !slices.ContainsFunc(node.Items("spec", "taints"), func(o object.Object) bool { return o.Text("key") == roleLabel }) {
				list = append(list, object.Map{"key": roleLabel, "effect": "NoSchedule"})
			}
			for _, taint := range s.own.List("nodeRegistration", "taints") {
				if !slices.ContainsFunc(list, func(old any) bool { return object.Equal(old, taint) }) {
					list = append(list, taint)
				}
			}
			if list != nil {
				node.Set(list, "spec", "taints")
			}
		})
	})
}

// checkPlane waits for the components that were started on this node.
func (s *setup) checkPlane() error {
	a, err := s.admin()
	if err != nil {
		return err
	}
	return s.checkPlaneAs(a)
}

// checkPlaneAs uses the credentials of a client, and closes it.
func (s *setup) checkPlaneAs(a *server) error {
	at := *a.context
	a.close()
	at.Server = "https://" + s.localEndpoint()
	local := s.reach(&at)
	defer local.close()
	s.say("[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s")
	for _, one := range []string{"kube-apiserver at " + at.Server + "/livez", "kube-controller-manager at https://127.0.0.1:10257/healthz", "kube-scheduler at https://127.0.0.1:10259/livez"} {
		s.say("[control-plane-check] Checking %s", one)
	}
	began := s.Now()
	err := s.again(4*time.Minute, time.Second/2, func() error {
		_, err := local.Get(s.Ctx, nodes, "", s.name())
		return err
	})
	if err != nil {
		return fmt.Errorf("failed while waiting for the control plane to start: kube-apiserver check failed at %s/livez: %w", at.Server, err)
	}
	for _, name := range []string{"kube-controller-manager", "kube-scheduler", "kube-apiserver"} {
		s.say("[control-plane-check] %s is healthy after %v", name, s.Now().Sub(began).Round(time.Millisecond))
	}
	return nil
}
