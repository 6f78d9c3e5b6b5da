package apiserver

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/network/pki"
)

var requestType = resource.Of("certificates.k8s.io", "certificatesigningrequests")

// clientSigner signs the certificates by which people are known to the API server.
const clientSigner = "kubernetes.io/kube-apiserver-client"

// ask notes who wants a certificate. None is given to system:masters, who may do everything whatever
// the roles say.
func (s *asked) ask(t target, o object.Object, user User) error {
	spec := object.Object(o.Map("spec"))
	if spec == nil {
		spec = object.Object{}
		o["spec"] = object.Map(spec)
	}
	for _, field := range []string{"uid", "extra"} {
		delete(spec, field)
	}
	spec["username"], spec["groups"] = user.Name, object.ListOf(user.Groups)
	if user.Credential != "" {
		spec["extra"] = credential(user)
	}
	o["status"] = object.Map{}
	if r, err := pki.ParseRequest(object.Bytes(spec.Text("request"))); err == nil && spec.Text("signerName") == clientSigner && slices.Contains(r.Subject.Organization, "system:masters") {
		t.name = o.Name()
		return forbidden(t, "use of "+clientSigner+" signer with system:masters group is not allowed")
	}
	return nil
}

func credential(u User) object.Map {
	return object.Map{"authentication.kubernetes.io/credential-id": object.List{u.Credential}}
}

// usages are what certificates can be for, as a request may say it.
var usages = strings.Split("any,cert sign,client auth,code signing,content commitment,crl sign,data encipherment,decipher only,digital signature,email protection,encipher only,"+
	"ipsec end system,ipsec tunnel,ipsec user,key agreement,key encipherment,microsoft sgc,netscape sgc,ocsp signing,s/mime,server auth,signing,timestamping", ",")

// signing checks what a request for a certificate says.
func signing(spec object.Object) (all []problem) {
	if _, err := pki.ParseRequest(object.Bytes(spec.Text("request"))); err != nil {
		all = append(all, problem{"spec.request", "Invalid value", fmt.Sprintf("%s: %v", object.Encode(spec["request"]), err)})
	}
	given := texts(spec["usages"])
	if len(given) == 0 {
		all = append(all, problem{"spec.usages", "Required value", ""})
	}
	for i, one := range given {
		if !slices.Contains(usages, one) {
			all = append(all, problem{fmt.Sprintf("spec.usages[%d]", i), "Unsupported value", fmt.Sprintf(`%q: supported values: "%s"`, one, strings.Join(usages, `", "`))})
		}
	}
	switch signer := spec.Text("signerName"); {
	case signer == "":
		all = append(all, problem{"spec.signerName", "Required value", ""})
	case strings.Count(signer, "/") != 1 || !strings.Contains(strings.Split(signer, "/")[0], "."):
		all = append(all, problem{"spec.signerName", "Invalid value", fmt.Sprintf("%q: must be a fully qualified domain and path of the form 'example.com/signer-name'", signer)})
	}
	if n := spec.At("expirationSeconds"); n != nil && object.Int(n) < leastSeconds {
		all = append(all, outside(n, "less than 600 seconds (10 minutes)"))
	}
	return all
}

// leastSeconds is how long certificates and tokens last at least.
const leastSeconds = 600

func outside(seconds any, bound string) problem {
	return problem{"spec.expirationSeconds", "Invalid value", fmt.Sprintf("%v: may not specify a duration %s", seconds, bound)}
}

// approve writes whether a certificate is to be signed. Who says so must be allowed to speak for
// the one who signs.
func (s *asked) approve(ctx context.Context, t target, r *rest.Request) (*rest.Answer, error) {
	one, err := s.get(ctx, t, nil)
	if err != nil {
		return nil, err
	}
	o, err := one.object()
	if err != nil {
		return nil, err
	}
	signer := o.Text("spec", "signerName")
	a := act{user: s.as(r), verb: "approve", group: t.Group, resource: "signers", name: signer}
	if !s.access.allows(a) {
		domain, _, _ := strings.Cut(signer, "/")
		if a.name = domain + "/*"; !s.access.allows(a) {
			return nil, forbidden(t, fmt.Sprintf("user not permitted to approve requests with signerName %q", signer))
		}
	}
	t.sub = "status"
	return s.change(ctx, t, r, func(_, given, o object.Object) {
		conditions := given.Items("status", "conditions")
		for _, c := range conditions {
			apply(c, object.Map{"lastTransitionTime": object.Seconds(time.Now())})
		}
		o.Set(given.At("status", "conditions"), "status", "conditions")
	})
}
