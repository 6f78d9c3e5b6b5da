package kubeadm

import (
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net"
	"net/netip"
	"net/url"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/packages"
)

const (
	semantic   = `v?\d+(\.\d+){2,}([-+][\w.+-]+)?`
	label      = `((ci|release)/)?(stable|latest)(-[1-9](\.[1-9]\d?)?)?`
	group      = `system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]`
	image      = `(([\w.-]+(:\d+)?)/)?[a-z0-9]+([._/-]+[a-z0-9]+)*`
	domain     = `[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*`
	domainRule = "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '" + domain + "')"
	wildRule   = `a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and end with an alphanumeric character (e.g. '*.example.com', regex used for validation is '\*\.` + domain + `')`
)

// is holds a text to a form. Few commands ask, so the forms are not kept.
func is(form, text string) bool { return regexp.MustCompile(`\A(?:` + form + `)\z`).MatchString(text) }

// wrong is what is wrong with a configuration.
type wrong []string

func (w *wrong) add(field string, value any, why string, args ...any) {
	text, _ := json.Marshal(value) // texts, numbers and lists of texts
	*w = append(*w, field+": Invalid value: "+string(text)+": "+fmt.Sprintf(why, args...))
}

func (w wrong) err() error {
	switch len(w) {
	case 0:
		return nil
	case 1:
		return errors.New(w[0])
	}
	return errors.New("[" + strings.Join(w, ", ") + "]")
}

// check holds a configuration to kubeadm's rules. The first of them are each told alone.
func (s *setup) check() error {
	if err := s.checkAddress(); err != nil {
		return err
	}
	if s.own.Kind() == joinConfiguration {
		return s.checkJoin()
	}
	v := s.setting("kubernetesVersion")
	switch {
	case v == "" || is(label, v): // the internet would know
		v = s.release()
	case !is(semantic, v):
		return fmt.Errorf("version %q doesn't match patterns for neither semantic version nor labels (stable, latest, ...)", v)
	case strings.Count(v, ".") > 2 && !strings.Contains(v, "-"):
		return fmt.Errorf("couldn't parse Kubernetes version %q: illegal version string %[1]q", v)
	}
	v = "v" + strings.TrimPrefix(v, "v")
	s.cluster["kubernetesVersion"] = v
	if oldest := number(packages.Minor(s.release())) - 1; number(packages.Minor(v)) < oldest {
		return fmt.Errorf("this version of kubeadm only supports deploying clusters with the control plane version >= 1.%d.0. Current version: %s", oldest, v)
	}
	if err := checkHost(s.setting("controlPlaneEndpoint")); err != nil {
		return err
	}
	var w wrong
	s.checkNode(&w)
	for i, token := range s.own.Items("bootstrapTokens") {
		checkToken(&w, i, listed(token, "usages"), listed(token, "groups"))
	}
	if net := s.setting("networking", "dnsDomain"); !is(domain, net) {
		w.add("networking.dnsDomain", net, "%s", domainRule)
	}
	checkSubnets(&w, "service", s.setting("networking", "serviceSubnet"), 10)
	if net := s.setting("networking", "podSubnet"); net != "" {
		checkSubnets(&w, "pod", net, 14)
	}
	s.checkSANList(&w, "apiServer", "certSANs")
	checkAbsolute(&w, "certificatesDir", s.pki())
	if from := s.setting("imageRepository"); !is(image, from) {
		w.add("imageRepository", from, "invalid image repository format")
	}
	switch {
	case !s.outside():
		s.checkLocalEtcd(&w)
	case s.cluster.Map("etcd", "local") != nil:
		w.add("etcd", "", ".Etcd.Local and .Etcd.External are mutually exclusive")
	default:
		s.checkExternalEtcd(&w)
	}
	s.checkPort(&w, "localAPIEndpoint")
	return w.err()
}

func (s *setup) checkSANList(w *wrong, field ...string) {
	for _, name := range listed(s.cluster, field...) {
		if net.ParseIP(name) == nil && !is(domain, strings.TrimPrefix(name, "*.")) {
			w.add(strings.Join(field, "."), name,
				"altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards: %s; %s", domainRule, wildRule)
		}
	}
}

// checkAbsolute accepts an unset path.
func checkAbsolute(w *wrong, field, name string) {
	if name != "" && !path.IsAbs(name) {
		w.add(field, name, "path is not absolute")
	}
}

func (s *setup) checkLocalEtcd(w *wrong) {
	local := object.Object(s.cluster.Map("etcd", "local"))
	checkAbsolute(w, "etcd.local.dataDir", local.Text("dataDir"))
	s.checkSANList(w, "etcd", "local", "serverCertSANs")
	s.checkSANList(w, "etcd", "local", "peerCertSANs")
	if from := local.Text("imageRepository"); from != "" && !is(image, from) {
		w.add("etcd.local.imageRepository", from, "invalid image repository format")
	}
	for i, one := range extraArgs(local) {
		if one.name == "" {
			w.add("etcd.local.extraArgs", fmt.Sprint("index ", i), "argument has no name")
		}
	}
}

func (s *setup) checkExternalEtcd(w *wrong) {
	const field = "etcd.external"
	files, endpoints := s.externalEtcdFiles(), listed(s.cluster, "etcd", "external", "endpoints")
	if (files.Cert == "") != (files.Key == "") {
		w.add(field, "", "either both or none of .Etcd.External.CertFile and .Etcd.External.KeyFile must be set")
	} else if files.Cert != "" && files.TrustedCA == "" {
		w.add(field, "", "setting .Etcd.External.CertFile and .Etcd.External.KeyFile requires .Etcd.External.CAFile")
	}
	if endpoints == nil {
		w.add(field+".endpoints", "", "at least one endpoint must be specified")
	}
	checkURLs(w, field+".endpoints", endpoints, files.TrustedCA+files.Cert+files.Key != "")
	if web := listed(s.cluster, "etcd", "external", "httpEndpoints"); web != nil {
		endpoints = web // otherwise they are its default
	}
	checkURLs(w, field+".httpEndpoints", endpoints, false)
	checkAbsolute(w, field+".caFile", files.TrustedCA)
	checkAbsolute(w, field+".certFile", files.Cert)
	checkAbsolute(w, field+".keyFile", files.Key)
}

func checkURLs(w *wrong, field string, urls []string, requireHTTPS bool) {
	for _, text := range urls {
		at, err := url.Parse(text)
		if err != nil {
			w.add(field, text, "URL parse error: %v", err)
			continue
		}
		if requireHTTPS && at.Scheme != "https" {
			w.add(field, text, "the URL must be using the HTTPS scheme")
		}
		if at.Scheme == "" {
			w.add(field, text, "the URL without scheme is not allowed")
		}
	}
}

func number(text string) int { n, _ := strconv.Atoi(text); return n }

// listed gives the texts of a list.
func listed(o object.Object, path ...string) (all []string) {
	for _, one := range o.List(path...) {
		all = append(all, fmt.Sprint(one))
	}
	return all
}

// checkAddress wants an address that others can reach; the node's own stands for none.
func (s *setup) checkAddress() error {
	endpoint := s.endpointOf()
	text := object.Object(endpoint).Text("advertiseAddress")
	ip := net.ParseIP(text)
	switch {
	case text == "":
	case ip == nil:
		return fmt.Errorf("couldn't use %q as \"apiserver-advertise-address\", must be ipv4 or ipv6 address", text)
	case ip.IsUnspecified() || ip.IsLoopback():
		delete(endpoint, "advertiseAddress")
	}
	return nil
}

func (s *setup) checkPort(w *wrong, field string) {
	if port := object.Int(s.endpointOf()["bindPort"]); port < 1 || port > math.MaxUint16 {
		w.add(field+".bindPort", port, "port number is not valid")
	}
}

// checkHost wants HOST or HOST:PORT.
func checkHost(at string) error {
	host, port, err := net.SplitHostPort(at)
	if err != nil {
		host, port = at, "1"
	}
	switch {
	case at == "":
	case net.ParseIP(strings.Trim(host, "[]")) == nil && !is(domain, host):
		return fmt.Errorf("hostport %s: host '%s' must be a valid IP address or a valid RFC-1123 DNS subdomain", at, host)
	case number(port) < 1 || number(port) > math.MaxUint16:
		return fmt.Errorf("hostport %s: port %s must be a valid number between 1 and 65535, inclusive", at, port)
	}
	return nil
}

func (s *setup) checkNode(w *wrong) {
	if name := strings.ToLower(s.name()); !is(domain, name) {
		w.add("nodeRegistration.name", name, "%s", domainRule)
	}
}

// checkToken holds a bootstrap token to what it may be used for.
func checkToken(w *wrong, i int, usages, groups []string) {
	field := fmt.Sprintf("bootstrapTokens.%d.", i)
	for _, one := range usages {
		if one != "signing" && one != "authentication" {
			w.add(field+"usages", usages, "invalid bootstrap token usage string: %s, valid usage options: signing,authentication", one)
		}
	}
	if len(usages) > 0 && len(groups) > 0 && !slices.Contains(usages, "authentication") {
		w.add(field+"groups", groups, `token groups cannot be specified unless --usages includes "authentication"`)
	}
	for _, one := range groups {
		if !is(group, one) {
			w.add(field+"groups", groups, `bootstrap group %q is invalid (must match \A%s\z)`, one, group)
		}
	}
}

// checkSubnets holds those of pods or of services to their sizes: one, or one of each family.
func checkSubnets(w *wrong, kind, text string, least int) {
	field := "networking." + kind + "Subnet"
	var families []int
	for _, one := range strings.Split(text, ",") {
		subnet, err := netip.ParsePrefix(one)
		if err != nil {
			w.add(field, text, "couldn't parse subnet")
			return
		}
		size, bits := subnet.Bits(), subnet.Addr().BitLen()
		families = append(families, bits)
		node := 24
		if bits == 128 {
			node = 64
		}
		if free := bits - size; free < 8 && 1<<free < least {
			w.add(field, text, "subnet with %d address(es) is too small, the minimum is %d", 1<<free, least)
		}
		switch {
		case kind == "service" && bits-size > 20:
			w.add(field, text, "specified service subnet is too large; for %d-bit addresses, the mask must be >= %d", bits, bits-20)
		case kind == "pod" && size > node:
			w.add(field, text, "the size of pod subnet with mask %d is smaller than the size of node subnet with mask %d", size, node)
		}
	}
	if len(families) > 2 || len(families) == 2 && families[0] == families[1] {
		w.add(field, text, "expected one (IPv4 or IPv6) CIDR or two CIDRs from each family for dual-stack networking")
	}
}

// checkJoin holds a JoinConfiguration to the rules: how to find the cluster, and to trust it.
func (s *setup) checkJoin() error {
	const risk = "using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue"
	var w wrong
	how, file := object.Object(s.own.Map("discovery", "bootstrapToken")), s.own.Text("discovery", "file", "kubeConfigPath")
	switch {
	case how == nil && file == "":
		w.add("discovery", "", "bootstrapToken or file must be set")
		return w.err()
	case strings.Contains(file, "://") && !strings.HasPrefix(file, "https:"):
		w.add("discovery.file.kubeConfigPath", file, "if a URL is used, the scheme must be https")
	case file != "" && !s.exists(s.Path(file)):
		w.add("discovery.file.kubeConfigPath", file, "not a valid HTTPS URL or a file on disk")
	case how != nil:
		const field = "discovery.bootstrapToken"
		at, token := how.Text("apiServerEndpoint"), how.Text("token")
		if at == "" {
			w = append(w, field+": Required value: APIServerEndpoint is not set")
		}
		if how.List("caCertHashes") == nil && !how.True("unsafeSkipCAVerification") {
			w.add(field+".caCertHashes", "", risk)
		}
		if !isToken.MatchString(token) {
			w.add(field+".token", token, "the bootstrap token is invalid")
		}
		if _, _, err := net.SplitHostPort(at); err != nil {
			w.add(field+".apiServerEndpoint", at, "%v", err)
		}
	}
	if token := s.own.Text("discovery", "tlsBootstrapToken"); !isToken.MatchString(token) && (token != "" || how != nil) {
		w.add("discovery.tlsBootstrapToken", token, "the bootstrap token is invalid")
	}
	s.checkNode(&w)
	if s.own.Map("controlPlane") != nil {
		s.checkPort(&w, "controlPlane.localAPIEndpoint")
		key := s.own.Text("controlPlane", "certificateKey")
		if b, err := hex.DecodeString(key); err != nil {
			w.add("controlPlane.certificateKey", key, "certificate key decoding error: %v", err)
		} else if key != "" && len(b) != 32 {
			w.add("controlPlane.certificateKey", key, "invalid certificate key size %d, the key must be an AES key of size 32", len(b))
		}
	}
	return w.err()
}
