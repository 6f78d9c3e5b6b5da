package backup

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
)

// roots are kube-apiserver's default --etcd-prefix, and OpenShift's two.
var roots = []string{"/registry/", "/kubernetes.io/", "/openshift.io/"}

// underRoot returns the rest of a key that starts with one of the roots, or nil.
func underRoot(key []byte) []byte {
	for _, root := range roots {
		if hasPrefix(key, root) {
			return key[len(root):]
		}
	}
	return nil
}

// resourcePrefix returns the prefix that the keys of a resource share, or nil. Built-in resources are stored under
// ROOT/RESOURCE/, and custom ones under ROOT/GROUP/RESOURCE/, where the group contains a dot.
func resourcePrefix(key []byte) []byte {
	first, rest, ok := bytes.Cut(underRoot(key), []byte("/"))
	if !ok {
		return nil
	}
	if _, afterSecond, ok := bytes.Cut(rest, []byte("/")); ok && (isAPIGroup(first) || string(first) == "services") {
		rest = afterSecond
	}
	return key[:len(key)-len(rest)]
}

func isAPIGroup(segment []byte) bool { return bytes.IndexByte(segment, '.') >= 0 }

// storedAs has the resources whose keys have another name than kubectl uses.
var storedAs = map[string]string{
	"minions": "nodes", "controllers": "replicationcontrollers", "ingress": "ingresses",
	"services/specs": "services", "services/endpoints": "endpoints",
}

func resourceName(prefix []byte) string {
	path := strings.TrimSuffix(string(underRoot(prefix)), "/")
	if group, resource, ok := strings.Cut(path, "/"); ok && isAPIGroup([]byte(group)) {
		return resource + "." + group
	}
	return cmp.Or(storedAs[path], path)
}

// How values start.
const (
	protobufMagic  = "k8s\x00"
	protobufSecret = protobufMagic + "\n\x0c\n\x02v1\x12\x06Secret"
	jsonSecret     = `{"kind":"Secret","apiVersion":"v1"`
	encryptedMagic = "k8s:enc:"
)

func isKubernetesObject(key, value []byte) bool {
	return hasPrefix(value, protobufMagic) || hasPrefix(value, encryptedMagic) ||
		underRoot(key) != nil && hasPrefix(value, "{") && bytes.Contains(value, []byte(`"apiVersion"`))
}

// isSecret also recognizes Secrets under another --etcd-prefix, for which it needs the value.
func isSecret(key, value []byte) bool {
	rest := underRoot(key)
	if hasPrefix(rest, "secrets/") || hasPrefix(value, protobufSecret) {
		return len(value) > 0
	}
	if !hasPrefix(value, encryptedMagic) && !hasPrefix(value, jsonSecret) {
		return false
	}
	first, _, _ := bytes.Cut(rest, []byte("/"))
	at := bytes.LastIndex(key, []byte("/secrets/"))
	return !isAPIGroup(first) && at >= 0 && bytes.Count(key[at:], []byte("/")) == 3 // /secrets/NAMESPACE/NAME
}

// storage says how a key's value is stored: one of the constants, or firstProvider plus an index of secrets.providers.
type storage uint16

const (
	notSecret storage = iota
	unencrypted
	firstProvider

	maxProviders = 100 // later ones are counted without the name of their key
)

type secrets struct {
	unencrypted, unencryptedInHistory int64
	providers                         []Provider
}

// add counts a live key, if it is a Secret.
func (s *secrets) add(key, value []byte) storage {
	switch {
	case !isSecret(key, value):
		return notSecret
	case !hasPrefix(value, encryptedMagic):
		s.unencrypted++
		return unencrypted
	}
	provider, name := providerOf(value[len(encryptedMagic):])
	find := func(p Provider) bool { return p.Provider == provider && p.Key == string(name) }
	i := slices.IndexFunc(s.providers, find)
	if i < 0 && len(s.providers) >= maxProviders {
		name = nil
		i = slices.IndexFunc(s.providers, find)
	}
	if i < 0 {
		i, s.providers = len(s.providers), append(s.providers, Provider{Provider: provider, Key: string(name)})
	}
	s.providers[i].Secrets++
	return firstProvider + storage(i)
}

// supersede moves a key that add counted to the history.
func (s *secrets) supersede(old storage) {
	switch {
	case old == unencrypted:
		s.unencrypted--
		s.unencryptedInHistory++
	case old >= firstProvider:
		s.providers[old-firstProvider].Secrets--
	}
}

func (s *secrets) summary() Secrets {
	sum := Secrets{Status: "none", Unencrypted: s.unencrypted, UnencryptedInHistory: s.unencryptedInHistory, Providers: []Provider{}}
	for _, p := range s.providers {
		if p.Secrets > 0 {
			sum.Encrypted, sum.Providers = sum.Encrypted+p.Secrets, append(sum.Providers, p)
		}
	}
	switch {
	case sum.Unencrypted > 0 && sum.Encrypted > 0:
		sum.Status = "mixed"
	case sum.Unencrypted > 0:
		sum.Status = "unencrypted"
	case sum.Encrypted > 0:
		sum.Status = "encrypted"
	}
	return sum
}

func (r *Report) warnOfSecrets() {
	s := r.Secrets
	switch s.Status {
	case "unencrypted":
		r.warn(KindSecrets, "Store the backup encrypted, and consider kube-apiserver's `--encryption-provider-config`.",
			"Anyone with this file can read %s.", count(s.Unencrypted, "unencrypted Secret"))
	case "mixed":
		r.warn(KindSecrets, "If encryption is on, rewrite them with `kubectl get secrets -A -o json | kubectl replace -f -`.",
			"Anyone with this file can read %s.", count(s.Unencrypted, "unencrypted Secret"))
	}
	if s.Status == "unencrypted" { // removing old copies would not help
		return
	}
	if s.UnencryptedInHistory > 0 {
		r.warn(KindSecrets, "Compact, run `etcdctl defrag`, and take a new snapshot.",
			"The history still contains %s of Secrets.", count(s.UnencryptedInHistory, "unencrypted revision"))
	}
	if s.UnencryptedInFreePages > 0 {
		r.warn(KindSecrets, "Run `etcdctl defrag`, and take a new snapshot.",
			"Free pages still contain %s of Secrets.", count(s.UnencryptedInFreePages, "unencrypted revision"))
	}
}
