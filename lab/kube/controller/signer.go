package controller

import (
	"context"
	"encoding/base64"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/kube/object"
)

// Signer makes the certificate that a request asks for, with the cluster's authority.
type Signer func(request []byte, usages []string, life time.Duration) ([]byte, error)

// A certificate lasts a year unless less was asked for (--cluster-signing-duration).
const mostLife = 365 * 24 * time.Hour

// signers are the names under which this controller signs, with the usages that each grants.
var signers = map[string]string{
	"kubernetes.io/kube-apiserver-client":         "client auth,digital signature,key encipherment",
	"kubernetes.io/kube-apiserver-client-kubelet": "client auth,digital signature,key encipherment",
	"kubernetes.io/kubelet-serving":               "server auth,digital signature,key encipherment",
}

// certify signs a request that somebody has approved.
func (w *work) certify(ctx context.Context, o object.Object) (time.Duration, error) {
	granted := signers[o.Text("spec", "signerName")]
	if granted == "" || object.Condition(o, "Approved") == nil || object.Condition(o, "Denied") != nil || object.Condition(o, "Failed") != nil || o.Text("status", "certificate") != "" {
		return 0, nil
	}
	var usages []string
	status := object.Object(o.Map("status")).Clone()
	for _, one := range o.List("spec", "usages") {
		usage, _ := one.(string)
		usages = append(usages, usage)
		if !slices.Contains(strings.Split(granted, ","), usage) {
			end, _, _ := strings.Cut(granted, " ")
			now := object.Seconds(time.Now())
			status["conditions"] = append(o.List("status", "conditions"), object.Map{
				"type": "Failed", "status": "True", "reason": "SignerValidationFailure", "message": "invalid usage for " + end + " certificate: " + usage, "lastUpdateTime": now, "lastTransitionTime": now,
			})
			return 0, w.setStatus(ctx, o, object.Map(status))
		}
	}
	life := mostLife
	if n := o.Int("spec", "expirationSeconds"); n > 0 {
		life = time.Duration(min(n, int64(life/time.Second))) * time.Second
	}
	request, _ := base64.StdEncoding.DecodeString(o.Text("spec", "request")) // the server has checked it
	text, err := w.sign(request, usages, life)
	if err != nil {
		return 0, err
	}
	status["certificate"] = base64.StdEncoding.EncodeToString(text)
	return 0, w.setStatus(ctx, o, object.Map(status))
}
