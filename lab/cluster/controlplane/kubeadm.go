package controlplane

import (
	"slices"

	"quorumlab/lab/event"
	"quorumlab/lab/kube/kubeadm"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/observe/explain"
	"quorumlab/lab/recording"
)

// kubeadm is what the command needs of the machine that it is typed on.
func (n *Node) kubeadm(p *shell.Process, use *explain.Use) *kubeadm.Machine {
	stopContainers := func() {
		for _, one := range n.Processes() {
			if one.Image != "" {
				p.Changed(event.ChangedStop, one.Name)
			}
		}
		n.kubelet.PowerOff()
	}
	return &kubeadm.Machine{
		Node: pki.Node{
			Name: n.Name(), IP: n.Address(), ControlPlane: n.Role == recording.ControlPlane, Balancer: n.Role == recording.Balancer,
			Kubelet: n.Knows("kubelet"), Etcd: true,
		},
		From: n.Host, Etcd: use.Dialer(n.rt.Origin(n.Name())), Asked: use.APIAttemptEnded,
		Forget: stopContainers, PinnedSigner: n.rt.signer,
		Signer: func() (cert, key []byte) { return n.rt.signer(nil) },
	}
}

// signer gives the files of the authority that a running kube-controller-manager signs for
// kubelets with. If there are pins, the CA must match one.
func (rt *Runtime) signer(pins []string) (cert, key []byte) {
	for _, c := range rt.nodes {
		if !c.Powered() || !c.Runs("kube-controller-manager") {
			continue
		}
		var missing [2]error
		cert, missing[0] = c.Files().ReadFile(kubeadm.PKI + "/ca.crt")
		key, missing[1] = c.Files().ReadFile(kubeadm.PKI + "/ca.key")
		if ca, err := pki.Parse(cert); err == nil && missing == [2]error{} && (pins == nil || slices.Contains(pins, pki.Pin(ca))) {
			return cert, key
		}
	}
	return nil, nil
}
