package kubeadm

import (
	"cmp"
	"crypto/rand"
	"encoding/base64"
	"fmt"
	"net/url"
	"regexp"
	"strings"
	"text/tabwriter"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/network/pki"
)

const (
	tokenPattern   = `\A([a-z0-9]{6})\.([a-z0-9]{16})\z`
	tokenIDPattern = `\A([a-z0-9]{6})\z`
	tokenType      = "bootstrap.kubernetes.io/token"
	tokenPrefix    = "bootstrap-token-"
	defaultGroup   = "system:bootstrappers:kubeadm:default-node-token"
)

var (
	isToken   = regexp.MustCompile(tokenPattern)
	isTokenID = regexp.MustCompile(tokenIDPattern)
)

// newToken makes a token that nobody can guess.
func newToken() string {
	const letters = "abcdefghijklmnopqrstuvwxyz0123456789"
	b := make([]byte, 22)
	_, _ = rand.Read(b) // it never fails
	for i := range b {
		b[i] = letters[int(b[i])%len(letters)]
	}
	return string(b[:6]) + "." + string(b[6:])
}

// formed wants ID.SECRET.
func formed(token string) error {
	if isToken.MatchString(token) {
		return nil
	}
	return fmt.Errorf("the bootstrap token %q was not of the form %q", token, tokenPattern)
}

func encoded(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

// secretOf is a token as it lies in the cluster.
func secretOf(token, description string, usages, groups []string, until time.Time) object.Object {
	id, secret, _ := strings.Cut(token, ".")
	o := fresh(secrets, system, tokenPrefix+id)
	data := object.Map{"token-id": encoded(id), "token-secret": encoded(secret)}
	for _, one := range usages {
		data["usage-bootstrap-"+one] = encoded("true")
	}
	for field, text := range map[string]string{"description": description, "auth-extra-groups": strings.Join(groups, ",")} {
		if text != "" {
			data[field] = encoded(text)
		}
	}
	if !until.IsZero() {
		data["expiration"] = encoded(object.Seconds(until))
	}
	o["type"], o["data"] = tokenType, data
	return o
}

func tokenCreate(t *tool, args []string) error {
	token := newToken()
	if len(args) > 0 {
		token = args[0]
	}
	if err := formed(token); err != nil {
		return err
	}
	a, err := t.api(t.text("kubeconfig"))
	if err != nil {
		return err
	}
	defer a.close()
	if t.text("config") != "" {
		if _, err := t.byFile(initConfiguration); err != nil {
			return err
		}
	}
	var w wrong
	if checkToken(&w, 0, t.list("usages"), t.list("groups")); w != nil {
		return w.err()
	}
	if err := t.addToken(a, token, t.text("ttl")); err != nil {
		return err
	}
	if !t.yes("print-join-command") {
		t.say("%s", token)
		return nil
	}
	line, err := joinLine(a, token)
	if err != nil {
		return fmt.Errorf("failed to get join command: %w", err)
	}
	if key := t.text("certificate-key"); key != "" {
		line += "--control-plane --certificate-key " + key
	}
	t.say("%s", line)
	return nil
}

func (t *tool) addToken(a *server, token, ttl string) error {
	life, err := time.ParseDuration(ttl)
	if err != nil {
		return err
	}
	var until time.Time
	if life != 0 {
		until = t.Now().Add(life)
	}
	usages, groups := t.list("usages"), t.list("groups")
	if len(usages) == 0 {
		usages, groups = []string{"signing", "authentication"}, []string{defaultGroup}
	}
	o := secretOf(token, t.text("description"), usages, groups, until)
	if t.yes("dry-run") {
		t.would("GET", o.Name(), nil)
		t.say("[dryrun] Real object does not exist. Attempting to GET from followup reactors or from the fake client tracker")
		t.would("CREATE", "", o)
		return nil
	}
	if err := t.again(callLimit, time.Second/2, func() error { return a.put(t.Ctx, secrets, o) }); err != nil {
		return fmt.Errorf("failed to create or update bootstrap token with name %s: unable to create *v1.Secret: %w", o.Name(), err)
	}
	return nil
}

// joinLine is what one types on a machine that is to join.
func joinLine(a *server, token string) (string, error) {
	ca, err := pki.Parse(a.context.CA)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("kubeadm join %s --token %s --discovery-token-ca-cert-hash %s ", strings.TrimPrefix(a.context.Server, "https://"), token, pki.Pin(ca)), nil
}

func tokenGenerate(t *tool, _ []string) error {
	t.say("%s", newToken())
	return nil
}

// decoded gives a field of a secret.
func decoded(o object.Object, field string) string {
	text, _ := base64.StdEncoding.DecodeString(o.Text("data", field)) // what cannot be read is nothing
	return string(text)
}

// bootstrapToken is a token as -o shows it.
type bootstrapToken struct {
	typed
	Token       string   `json:"token"`
	Description string   `json:"description,omitempty"`
	Expires     string   `json:"expires,omitempty"`
	Usages      []string `json:"usages,omitempty"`
	Groups      []string `json:"groups,omitempty"`
}

func tokenList(t *tool, _ []string) error {
	a, err := t.api(t.text("kubeconfig"))
	if err != nil {
		return err
	}
	defer a.close()
	print, err := t.printer()
	if err != nil {
		return err
	}
	all, _, err := a.List(t.Ctx, secrets, system, url.Values{"fieldSelector": {"type=" + tokenType}})
	if err != nil {
		return fmt.Errorf("failed to list bootstrap tokens: %w", err)
	}
	w := tabwriter.NewWriter(t.Stdout, 10, 4, 3, ' ', 0)
	if print == nil && len(all) > 0 {
		fmt.Fprintln(w, "TOKEN\tTTL\tEXPIRES\tUSAGES\tDESCRIPTION\tEXTRA GROUPS")
	}
	for _, o := range all {
		groups := decoded(o, "auth-extra-groups")
		one := bootstrapToken{printed("BootstrapToken"), decoded(o, "token-id") + "." + decoded(o, "token-secret"), decoded(o, "description"), decoded(o, "expiration"), usagesOf(o), strings.Fields(strings.ReplaceAll(groups, ",", " "))}
		if print != nil {
			if err := print(one); err != nil {
				return err
			}
			continue
		}
		left := "<forever>"
		if when, err := time.Parse(time.RFC3339, one.Expires); err == nil {
			left = short(when.Sub(t.Now()))
		}
		row := []string{one.Token, left, cmp.Or(one.Expires, "<never>")}
		for _, text := range []string{strings.Join(one.Usages, ","), one.Description, groups} {
			row = append(row, cmp.Or(text, "<none>"))
		}
		fmt.Fprintln(w, strings.Join(row, "\t"))
	}
	return w.Flush()
}

func usagesOf(o object.Object) (all []string) {
	for _, one := range []string{"authentication", "signing"} {
		if decoded(o, "usage-bootstrap-"+one) == "true" {
			all = append(all, one)
		}
	}
	return all
}

func texts(from []string) (all object.List) {
	for _, one := range from {
		all = append(all, one)
	}
	return all
}

// would tells of a request that --dry-run keeps back.
func (t *tool) would(action, name string, o object.Object) {
	t.say("[dryrun] Would perform action %s on resource \"secrets\" in API group \"core/v1\"", action)
	if name != "" {
		t.say("[dryrun] Resource name %q, namespace %q", name, system)
	}
	if o != nil {
		t.say("[dryrun] Attached object:\n%s", object.YAML(o))
	}
}

func tokenDelete(t *tool, args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("missing argument; 'token delete' is missing token of form %q or %q", tokenPattern, tokenIDPattern)
	}
	a, err := t.api(t.text("kubeconfig"))
	if err != nil {
		return err
	}
	defer a.close()
	for _, one := range args {
		id, _, _ := strings.Cut(one, ".")
		if !isTokenID.MatchString(one) && !isToken.MatchString(one) {
			return fmt.Errorf("given token didn't match pattern %q or %q", tokenPattern, tokenIDPattern)
		}
		if t.yes("dry-run") {
			t.would("DELETE", tokenPrefix+id, fresh(secrets, system, tokenPrefix+id))
		} else if err := a.Delete(t.Ctx, secrets, system, tokenPrefix+id, nil); err != nil {
			return fmt.Errorf("failed to delete bootstrap token %q: %w", id, err)
		}
		t.say("bootstrap token %q deleted", id)
	}
	return nil
}
