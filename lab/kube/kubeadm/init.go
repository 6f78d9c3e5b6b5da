package kubeadm

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"quorumlab/lab/kube/object"
)

const configsOfInit = "admin super-admin kubelet controller-manager scheduler"

func (s *setup) initPhases() []phase {
	all := []phase{{"preflight", s.preflight}, {"certs", s.saying("[certs] Using certificateDir folder %q", s.pki())}}
	for _, name := range strings.Fields(certsOfInit) {
		all = append(all, phase{"certs/" + name, func() error { return s.make(name) }})
	}
	all = append(all, phase{"certs/sa", s.makeAccount},
		phase{"kubeconfig", s.saying("[kubeconfig] Using kubeconfig folder %q", s.configs())})
	for _, name := range strings.Fields(configsOfInit) {
		all = append(all, phase{"kubeconfig/" + name, func() error { return s.makeConfig(name + ".conf") }})
	}
	all = append(all, phase{"etcd/local", s.makeEtcd},
		phase{"control-plane", s.saying("[control-plane] Using manifest folder %q", podsFolder)})
	for _, c := range components {
		all = append(all, phase{"control-plane/" + strings.TrimPrefix(c[0], "kube-"), func() error { return s.makeComponent(c[0]) }})
	}
	authorize := sync.OnceValue(s.authorizeAdmin)
	asAdmin := func(run func() error) func() error {
		return func() error {
			if err := authorize(); err != nil {
				return fmt.Errorf("could not bootstrap the admin user in file admin.conf: %w", err)
			}
			return run()
		}
	}
	all = append(all, []phase{
		{"kubelet-start", s.startKubelet}, {"wait-control-plane", s.waitPlane},
		{"upload-config/kubeadm", asAdmin(s.uploadClusterConfig)}, {"upload-config/kubelet", asAdmin(s.uploadKubeletConfig)},
		{"upload-certs", s.uploadCerts}, {"mark-control-plane", asAdmin(s.mark)}, {"bootstrap-token", asAdmin(s.firstToken)},
		{"kubelet-finalize/enable-client-cert-rotation", s.finalize},
	}...)
	for _, a := range addons {
		all = append(all, phase{"addon/" + a.name, func() error {
			if s.cluster.True(a.section, "disabled") {
				return nil
			}
			return s.applyAddon(a)
		}})
	}
	return append(all, phase{"show-join-command", s.showJoin})
}

// setUp is `kubeadm init`.
func setUp(t *tool, _ []string) error {
	if err := t.unmixed(); err != nil {
		return err
	}
	s, err := t.byFile(initConfiguration)
	if err != nil {
		return err
	}
	if t.configure(s.own); t.isWholeWorkflow() {
		t.say("[init] Using Kubernetes version: %s", s.version())
	}
	return t.runPhases(t.unlessDryRun(s.initPhases()...))
}

func (s *setup) preflight() error {
	s.say("[preflight] Running pre-flight checks")
	if err := s.runChecks(s.controlPlaneChecks(), s.externalEtcdChecks()); err != nil {
		return err
	}
	s.pull("preflight")
	return nil
}

func (s *setup) makeEtcd() error {
	if s.outside() {
		return nil // it runs elsewhere
	}
	s.say("[etcd] Creating static Pod manifest for local etcd in %q", podsFolder)
	return s.putPod("etcd", "")
}

const administrators = `{"kind":"ClusterRoleBinding","apiVersion":"rbac.authorization.k8s.io/v1","metadata":{"name":"kubeadm:cluster-admins"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"cluster-admin"},"subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"Group","name":"kubeadm:cluster-admins"}]}`

func (s *setup) waitPlane() error {
	s.say("[wait-control-plane] Waiting for the kubelet to boot up the control plane as static Pods from directory %q", podsFolder)
	if err := s.checkKubelet(); err != nil {
		return err
	}
	a, err := s.api(superAdminConf) // admin.conf has no permissions yet
	if err != nil {
		return err
	}
	return s.checkPlaneAs(a)
}

// authorizeAdmin binds the group of admin.conf to cluster-admin, with super-admin.conf if necessary. It connects to the
// control plane endpoint, so a load balancer that itself depends on admin.conf, such as kube-vip, never comes up.
func (s *setup) authorizeAdmin() error {
	if cmp.Or(s.text("kubeconfig"), adminConf) != adminConf {
		return nil
	}
	err := s.bindAdministrators(adminConf, false)
	if !object.IsReason(err, "Forbidden") {
		return err
	}
	if err := s.bindAdministrators(superAdminConf, false); err != nil {
		return err
	}
	return s.bindAdministrators(adminConf, true) // the authorizer sees the binding a moment later
}

// bindAdministrators creates the binding unless it exists. It returns Forbidden at once, unless awaitPermission is set.
func (s *setup) bindAdministrators(kubeconfig string, awaitPermission bool) error {
	binding, err := object.Parse([]byte(administrators))
	if err != nil {
		return err
	}
	a, err := s.api(kubeconfig)
	if err != nil {
		return err
	}
	defer a.close()
	var forbidden error
	err = s.again(callLimit, time.Second/2, func() error {
		_, err := a.Create(s.Ctx, clusterRoleBindings, binding)
		if object.IsReason(err, "Forbidden") && !awaitPermission {
			forbidden = err
		} else if !object.IsReason(err, "AlreadyExists") {
			return err
		}
		return nil
	})
	if err != nil {
		return fmt.Errorf("unable to create ClusterRoleBinding: %w", err)
	}
	return forbidden
}

// uploadClusterConfig keeps the configuration for those who join and for upgrades.
func (s *setup) uploadClusterConfig() error {
	a, err := s.admin()
	if err != nil {
		return err
	}
	defer a.close()
	s.say("[upload-config] Storing the configuration used in ConfigMap \"kubeadm-config\" in the %q Namespace", system)
	o := fresh(configMaps, system, "kubeadm-config")

	s.cluster["kubernetesVersion"] = s.version()
	o["data"] = object.Map{clusterConfiguration: string(object.YAML(s.cluster))}
	if err := a.put(s.Ctx, configMaps, o); err != nil {
		return fmt.Errorf("error uploading the kubeadm ClusterConfiguration: %w", err)
	}
	return s.furnish("kubeadm:nodes-kubeadm-config")
}

func (s *setup) uploadKubeletConfig() error {
	s.say("[kubelet] Creating a ConfigMap \"kubelet-config\" in namespace %s with the configuration for the kubelets in the cluster", system)
	return s.furnish("kubelet-config")
}

func (s *setup) finalize() error {
	s.say("[kubelet-finalize] Updating %q to point to a rotatable kubelet client certificate and key", folder+"/kubelet.conf")
	return nil // the lab's kubelet keeps the certificate that it has
}

// firstToken makes a token that others can join with at once.
func (s *setup) firstToken() error {
	a, err := s.admin()
	if err != nil {
		return err
	}
	defer a.close()
	token := newToken()
	for _, one := range s.own.Items("bootstrapTokens") {
		token = cmp.Or(one.Text("token"), token)
	}
	s.own["token"] = token
	s.say("[bootstrap-token] Using token: %s\n[bootstrap-token] Configuring bootstrap tokens, cluster-info ConfigMap, RBAC Roles",
		s.unlessWithheld("skip-token-print", token))
	if err := s.addToken(a, token, cmp.Or(s.text("token-ttl"), "24h")); err != nil {
		return err
	}
	s.say("[bootstrap-token] Creating the \"cluster-info\" ConfigMap in the \"kube-public\" namespace")
	return s.furnish("cluster-info", "kubeadm:")
}

func (s *setup) showJoin() error {
	a, err := s.admin()
	if err != nil {
		return err
	}
	defer a.close()
	line, err := joinLine(a, s.unlessWithheld("skip-token-print", cmp.Or(s.own.Text("token"), newToken())))
	if err != nil {
		return err
	}
	defer s.Notice("nodes become Ready without a Pod network: the lab does not simulate network plugins")
	line = strings.Replace(line, " --discovery", " \\\n\t--discovery", 1)
	_, err = io.WriteString(s.Stdout, "\nYour Kubernetes control-plane has initialized successfully!\n\n"+administering+`
Alternatively, if you are the root user, you can run:

  export KUBECONFIG=/etc/kubernetes/admin.conf

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/

`+s.controlPlaneJoinHelp(line)+`Then you can join any number of worker nodes by running the following on each as root:

`+line+"\n")
	return err
}

// unlessWithheld returns a secret, or a placeholder if the flag is set.
func (t *tool) unlessWithheld(flag, secret string) string {
	if t.yes(flag) {
		return "<value withheld>"
	}
	return secret
}

// controlPlaneJoinHelp explains how to add control plane nodes, which requires a control plane endpoint.
func (s *setup) controlPlaneJoinHelp(workerCommand string) string {
	command := "\n\n  " + workerCommand + "\\\n\t--control-plane "
	switch {
	case s.setting("controlPlaneEndpoint") == "":
		return ""
	case !s.yes("upload-certs"):
		return "You can now join any number of control-plane nodes by copying certificate authorities\n" +
			"and service account keys on each node and then running the following as root:" + command + "\n\n"
	}
	return "You can now join any number of control-plane nodes running the following command on each as root:" +
		command + "--certificate-key " + s.unlessWithheld("skip-certificate-key-print", s.own.Text("certificateKey")) + `

Please note that the certificate-key gives access to cluster sensitive data, keep it secret!
As a safeguard, uploaded-certs will be deleted in two hours; If necessary, you can use
"kubeadm init phase upload-certs --upload-certs" to reload certs afterward.

`
}
