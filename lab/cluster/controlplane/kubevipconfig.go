package controlplane

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/shell"
)

// vipSetting is an option of kube-vip. The environment variable overrides the flag.
type vipSetting struct {
	flag, env string
	initial   string // "false" for a switch
	section   string // the switch that puts it into a manifest; without one, it is there if it has a value
	simulated bool   // otherwise any other value than the initial one produces a notice
}

// vipSettings are in the order of a generated manifest.
var vipSettings = []vipSetting{
	{"arp", "vip_arp", "false", "", true},
	{"port", "port", "6443", "", true},
	{"nodeName", "vip_nodename", "", "", true},
	{"interface", "vip_interface", "", "", true},
	{"vipSubnet", "vip_subnet", "32", "", true},
	{"dnsMode", "dns_mode", "first", "", false},
	{"controlplane", "cp_enable", "false", "controlplane", true},
	{"namespace", "cp_namespace", "kube-system", "controlplane", true},
	{"ddns", "vip_ddns", "false", "ddns", false},
	{"services", "svc_enable", "false", "services", false},
	{"servicesLeaseName", "svc_leasename", "plndr-svcs-lock", "services", false},
	{"servicesElection", "svc_election", "false", "servicesElection", false},
	{"leaderElection", "vip_leaderelection", "false", "leaderElection", true}, // ARP mode elects a leader in any case
	{"leaseName", "vip_leasename", "plndr-cp-lock", "leaderElection", true},
	{"leaseDuration", "vip_leaseduration", "5", "leaderElection", true},
	{"leaseRenewDuration", "vip_renewdeadline", "3", "leaderElection", true},
	{"leaseRetry", "vip_retryperiod", "1", "leaderElection", true},
	{"wireguard", "vip_wireguard", "false", "wireguard", false},
	{"table", "vip_routingtable", "false", "table", false},
	{"bgp", "bgp_enable", "false", "bgp", false},
	{"bgpRouterID", "bgp_routerid", "", "bgp", false},
	{"localAS", "bgp_as", "65000", "bgp", false},
	{"bgppeers", "bgp_peers", "", "bgp", false},
	{"enableLoadBalancer", "lb_enable", "false", "enableLoadBalancer", false},
	{"lbPort", "lb_port", "6443", "enableLoadBalancer", false},
	{"lbForwardingMethod", "lb_fwdmethod", "local", "enableLoadBalancer", false},
	{"address", "address", "", "", true},
	{"vip", "vip_address", "", "", true},
	{"prometheusHTTPServer", "prometheus_server", ":2112", "", false},
	{"k8sConfigPath", "k8s_config_file", "/etc/kubernetes/admin.conf", "never", true},
}

// vipConfig holds the settings by the names of their flags.
type vipConfig struct {
	values      map[string]string
	command     string   // such as "manifest pod"
	unsimulated []string // environment variables
}

func (c *vipConfig) on(flag string) bool {
	on, _ := strconv.ParseBool(c.values[flag]) // readVIPConfig has checked it
	return on
}

func (c *vipConfig) number(flag string) int {
	n, _ := strconv.Atoi(c.values[flag]) // readVIPConfig has checked it
	return n
}

func readVIPConfig(args, environ []string) (*vipConfig, error) {
	var known []string
	for _, s := range vipSettings {
		if known = append(known, s.flag); s.initial != "false" {
			known[len(known)-1] += "="
		}
	}
	given, words, err := shell.ParseOptions(args, known...)
	if err != nil {
		return nil, fmt.Errorf("%w (the lab simulates only the options for a control plane VIP in ARP mode)", err)
	}
	c := &vipConfig{values: given, command: strings.Join(words, " ")}
	for _, s := range vipSettings {
		if given.Has(s.flag) && s.initial == "false" {
			given[s.flag] = cmp.Or(given[s.flag], "true")
		}
		given[s.flag] = cmp.Or(given[s.flag], s.initial)
	}
	for _, variable := range environ {
		name, value, _ := strings.Cut(variable, "=")
		if name == "vip_cidr" { // its name before v0.9
			name = "vip_subnet"
		}
		if i := slices.IndexFunc(vipSettings, func(s vipSetting) bool { return s.env == name }); i >= 0 {
			given[vipSettings[i].flag] = cmp.Or(value, given[vipSettings[i].flag])
		} else if value != "" && name == strings.ToLower(name) {
			c.unsimulated = append(c.unsimulated, name)
		}
	}
	for _, s := range vipSettings {
		value := given[s.flag]
		if s.initial == "false" {
			_, err = strconv.ParseBool(value)
		} else if _, notNumber := strconv.Atoi(s.initial); notNumber == nil {
			_, err = strconv.ParseInt(value, 10, 32)
		}
		if err != nil {
			return nil, err
		}
		if !s.simulated && value != s.initial {
			c.unsimulated = append(c.unsimulated, s.env)
		}
	}
	return c, nil
}

// notice returns the line about settings that have no effect, or "".
func (c *vipConfig) notice() string {
	if c.unsimulated == nil {
		return ""
	}
	return "kube-vip: the lab does not simulate " + strings.Join(c.unsimulated, ", ") + ", only a control plane VIP in ARP mode"
}

// isKubeVIP reports whether an image is that of kube-vip.
func isKubeVIP(image string) bool {
	name, _, _ := strings.Cut(image, ":")
	return name == "ghcr.io/kube-vip/kube-vip"
}

// printVIPManifest is what a temporary container of the kube-vip image does with its arguments.
func printVIPManifest(p *shell.Process, image string, args, environ []string) int {
	c, err := readVIPConfig(args, environ)
	switch {
	case err != nil:
		return p.Fail("kube-vip: %v", err)
	case c.command != "manifest pod":
		return p.Fail("the lab simulates only `kube-vip manifest pod` here, and `kube-vip manager` in a static Pod")
	case c.values["address"]+c.values["vip"] == "" && !c.on("services") && !c.on("ddns"):
		return p.Fail("kube-vip: No address is specified for kube-vip to expose services on")
	}
	if notice := c.notice(); notice != "" {
		fmt.Fprintln(p.Stderr, notice)
	}
	c.writeManifest(p.Stdout, image)
	return 0
}

func (c *vipConfig) writeManifest(w io.Writer, image string) {
	var env object.List
	for _, s := range vipSettings {
		switch value := c.values[s.flag]; {
		case s.flag == "nodeName":
			source := object.Map{"fieldRef": object.Map{"fieldPath": "spec.nodeName"}}
			env = append(env, object.Map{"name": s.env, "valueFrom": source})
		case value != "" && (s.section == "" || c.on(s.section)):
			env = append(env, object.Map{"name": s.env, "value": value})
		}
	}
	capabilities := object.Map{"add": object.List{"NET_ADMIN", "NET_RAW"}, "drop": object.List{"ALL"}}
	fmt.Fprintf(w, "%s\n", object.YAML(object.Map{
		"apiVersion": "v1", "kind": "Pod", "status": object.Map{},
		"metadata": object.Map{"name": "kube-vip", "namespace": "kube-system"},
		"spec": object.Map{
			"containers": object.List{object.Map{
				"name": "kube-vip", "image": image, "imagePullPolicy": "IfNotPresent", "args": object.List{"manager"},
				"env": env, "resources": object.Map{}, "securityContext": object.Map{"capabilities": capabilities},
				"volumeMounts": object.List{object.Map{"name": "kubeconfig", "mountPath": "/etc/kubernetes/admin.conf"}},
			}},
			"hostAliases": object.List{object.Map{"ip": "127.0.0.1", "hostnames": object.List{vipAPIHost}}},
			"hostNetwork": true,
			"volumes":     object.List{object.Map{"name": "kubeconfig", "hostPath": object.Map{"path": c.values["k8sConfigPath"]}}},
		},
	}))
}
