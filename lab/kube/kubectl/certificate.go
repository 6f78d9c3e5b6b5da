package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/table"
	"quorumlab/lab/network/pki"
)

func certificate(f *factory) *cobra.Command {
	c := family(&cobra.Command{Use: "certificate SUBCOMMAND", Short: "Modify certificate resources", Long: "Modify certificate resources."},
		f.judge("approve", "Approved", "Denied"), f.judge("deny", "Denied", "Approved"))
	c.RunE = func(c *cobra.Command, _ []string) error { return c.Help() } // whatever stands there
	return c
}

// judge says whether requests for certificates are to be signed.
func (f *factory) judge(verb, word, other string) *cobra.Command {
	q, out, force := &query{}, &output{}, false
	done := map[string]string{"approve": "approved", "deny": "denied"}[verb]
	c := &cobra.Command{Use: verb + " (-f FILENAME | NAME)", Short: map[string]string{"approve": "Approve", "deny": "Deny"}[verb] + " a certificate signing request", RunE: func(c *cobra.Command, args []string) error {
		if len(args) == 0 && !q.given() {
			return errors.New("one or more CSRs must be specified as <name> or -f <filename>")
		}
		if q.args = args; len(args) > 0 && !strings.Contains(args[0], "/") {
			q.args = append([]string{"csr"}, args...)
		}
		if _, err := f.printer(out, false); err != nil {
			return err
		}
		items, err := f.find(c.Context(), q)
		return each(items, err, func(i *item) error {
			conditions := i.object.List("status", "conditions")
			for _, c := range object.Objects(conditions) {
				switch c.Text("type") {
				case other:
					return fmt.Errorf("certificate signing request %q is already %s", i.name, other)
				case word:
					if !force {
						return f.done(out, i, done)
					}
				}
			}
			i.object.Set(append(conditions, object.Map{
				"type": word, "status": "True", "reason": "Kubectl" + titled(verb), "message": "This CSR was " + done + " by kubectl certificate " + verb + ".", "lastUpdateTime": object.Seconds(f.Now()),
			}), "status", "conditions")
			if i.object, err = f.client().Update(c.Context(), i.Type, i.object, "approval"); err != nil {
				return err
			}
			return f.done(out, i, done)
		})
	}}
	q.flags(c.Flags(), "identifying the resource to update")
	out.flags(c.Flags())
	c.Flags().BoolVar(&force, "force", false, "Update the CSR even if it is already "+done+".")
	return c
}

// signing describes a request for a certificate.
func (p *page) signing() {
	o := p.about
	row := table.Row(o, p.Now(), false)
	p.head("name labels")
	p.pairs("Annotations", o.Map("metadata", "annotations"))
	p.head("created")
	p.fields(0, o, field{"Requesting User", "spec.username"}, field{"Signer", "spec.signerName?"})
	if o.At("spec", "expirationSeconds") != nil {
		p.put(0, "Requested Duration:\t%s", row[4])
	}
	p.put(0, "Status:\t%s", row[5])
	if r, err := pki.ParseRequest(object.Bytes(o.At("spec", "request"))); err == nil {
		p.put(0, "Subject:")
		p.put(0, "\tCommon Name:\t%s\n\tSerial Number:\t%s", r.Subject.CommonName, r.Subject.SerialNumber)
		for _, one := range []struct {
			title string
			all   []string
		}{{"Organization", r.Subject.Organization}, {"Organizational Unit", r.Subject.OrganizationalUnit}, {"Country", r.Subject.Country}, {"Locality", r.Subject.Locality}, {"Province", r.Subject.Province}} {
			for i, text := range one.all {
				if i == 0 {
					p.put(0, "\t%s:\t%s", one.title, text)
				} else {
					p.put(0, "\t\t%s", text)
				}
			}
		}
		if len(r.DNSNames)+len(r.IPAddresses) > 0 {
			p.put(0, "Subject Alternative Names:")
			for _, name := range r.DNSNames {
				p.put(0, "\tDNS Names:\t%s", name)
			}
			for _, ip := range r.IPAddresses {
				p.put(0, "\tIP Addresses:\t%s", ip)
			}
		}
	}
	p.told()
}
