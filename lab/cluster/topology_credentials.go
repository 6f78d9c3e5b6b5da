package cluster

import (
	"fmt"
	"strings"
	"time"

	"quorumlab/lab/kube/kubeadm"
	"quorumlab/lab/network/pki"
	"quorumlab/lab/recording"
)

// kubeadmNode is what certificates say of a machine.
func kubeadmNode(c recording.Computer) pki.Node {
	return pki.Node{
		Name: c.Name, IP: c.IP, Etcd: c.Member != 0, Balancer: c.Role == recording.Balancer,
		ControlPlane: c.Role == recording.ControlPlane, Kubelet: c.Role == recording.ControlPlane || c.Role == recording.Worker,
	}
}

// kubeadmCertificates makes the certificates and keys of all machines, by their names.
func kubeadmCertificates(config *recording.World, all []recording.Computer) map[string][]pki.File {
	var nodes []pki.Node
	for _, c := range all {
		n := kubeadmNode(c)
		n.First = c.Name == config.FirstControlPlane()
		if len(config.Layout) > 0 { // such a world is the copy of one whose API server was asked at 127.0.0.1
			n.AlsoAt = []string{"127.0.0.1"}
		}
		nodes = append(nodes, n)
	}
	files, err := pki.Kubeadm(time.Now(), nodes)
	if err != nil {
		panic(fmt.Sprintf("cannot generate the cluster certificates: %v", err))
	}
	return files
}

// credentials are the files of a machine that hold certificates and keys: those below
// /etc/kubernetes/pki, and the kubeconfigs, which say who its programs and its administrator are.
func credentials(c recording.Computer, all []recording.Computer, certificates []pki.File) (files []kubeadm.File) {
	entrance := "" // where everybody finds an API server
	for _, other := range all {
		if other.Role == recording.Balancer || entrance == "" && other.Role == recording.ControlPlane {
			entrance = other.IP
		}
	}
	text := map[string][]byte{}
	for _, f := range certificates {
		text[f.Name] = f.Data
	}
	for _, f := range certificates {
		name, isConfig := strings.CutSuffix(f.Name, ".conf.crt")
		if !isConfig {
			if !strings.HasSuffix(f.Name, ".conf.key") {
				files = append(files, kubeadm.File{Path: kubeadm.PKI + "/" + f.Name, Text: string(f.Data), Mode: kubeadm.ModeOf(f.Name)})
			}
			continue
		}
		at := c.IP
		if strings.HasSuffix(name, "admin") || c.Role == recording.Worker {
			at = entrance
		}
		one := string(kubeadm.Kubeconfig(at+":6443", text["ca.crt"], f.Data, text[name+".conf.key"]))
		files = append(files, kubeadm.File{Path: "/etc/kubernetes/" + name + ".conf", Text: one, Mode: 0o600})
		if name == "admin" {
			files = append(files, kubeadm.File{Path: "/root/.kube/config", Text: one, Mode: 0o600})
		}
	}
	return files
}
