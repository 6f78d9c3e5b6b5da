package controlplane

import (
	"maps"
	"slices"
	"strings"
)

// simulated lists the flags that have an effect. NAME=A,B means that only those values do.
var simulated = map[string]string{
	"kube-apiserver": `advertise-address allow-privileged anonymous-auth
		authorization-mode=AlwaysAllow,AlwaysDeny,Node,RBAC bind-address cert-dir client-ca-file
		default-not-ready-toleration-seconds default-unreachable-toleration-seconds
		enable-admission-plugins=NodeRestriction,` + defaultAdmission + `
		encryption-provider-config etcd-cafile etcd-certfile etcd-compaction-interval etcd-healthcheck-timeout
		etcd-keyfile etcd-prefix etcd-readycheck-timeout etcd-servers etcd-servers-overrides event-ttl help
		lease-reuse-duration-seconds request-timeout secure-port service-account-issuer service-account-key-file
		service-account-signing-key-file service-cluster-ip-range service-node-port-range storage-backend
		tls-cert-file tls-private-key-file token-auth-file version`,
	"kube-controller-manager": `allocate-node-cidrs cluster-cidr cluster-signing-cert-file cluster-signing-key-file help
		kubeconfig leader-elect=true root-ca-file use-service-account-credentials=true version`,
	"kube-scheduler": `config help kubeconfig leader-elect=true version`,
}

// defaultAdmission are the simulated admission plugins that are always enabled.
const defaultAdmission = "DefaultStorageClass,DefaultTolerationSeconds,LimitRanger,NamespaceLifecycle,Priority," +
	"ResourceQuota,ServiceAccount"

// componentFlag describes how the lab treats a flag.
type componentFlag struct {
	Name      string // without dashes
	Simulated bool
	Note      string // the limits of the simulation, if any
}

// FlagTable returns all flags of a program, sorted by name.
func FlagTable(program string) (table []componentFlag) {
	for _, name := range slices.Sorted(slices.Values(namesOf(program))) {
		values, ok := simulatedValues(program, name)
		flag := componentFlag{Name: name, Simulated: ok}
		if values != "" {
			flag.Note = "Only " + strings.ReplaceAll(values, ",", ", ") + "."
		}
		table = append(table, flag)
	}
	return table
}

func simulatedValues(program, flag string) (values string, ok bool) {
	for entry := range strings.FieldsSeq(simulated[program]) {
		if name, values, _ := strings.Cut(entry, "="); name == flag {
			return values, true
		}
	}
	return "", false
}

// flagNotices returns the log lines for the given flags and values that have no effect. Flags of one family, such as
// --requestheader-*, share a line.
func flagNotices(program string, given map[string]string) (lines []string) {
	const notice = "the lab does not simulate --"
	previous := ""
	for _, name := range slices.Sorted(maps.Keys(given)) {
		family, _, _ := strings.Cut(name, "-")
		switch values, ok := simulatedValues(program, name); {
		case !ok && family == previous:
			lines[len(lines)-1] += ", --" + name
		case !ok:
			lines, previous = append(lines, notice+name), family
		case values != "" && given[name] != "":
			for value := range strings.SplitSeq(given[name], ",") {
				if !slices.Contains(strings.Split(values, ","), value) {
					lines = append(lines, notice+name+"="+value)
				}
			}
		}
	}
	return lines
}
