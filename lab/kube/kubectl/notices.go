package kubectl

import (
	"fmt"

	"quorumlab/lab/kube/object"
)

// noticeManifest names what a manifest relies on that would behave differently on a real cluster.
func (f *factory) noticeManifest(o object.Object) {
	if kind := o.Text("kind"); kind == "ValidatingWebhookConfiguration" || kind == "MutatingWebhookConfiguration" {
		f.Notice("the lab does not simulate admission webhooks: it stores this configuration, but never calls the webhook")
	}
	spec := object.Object(podSpec(o))
	if spec.Text("serviceAccountName") != "" {
		f.Notice("the lab does not simulate service account tokens in Pods")
	}
	for _, c := range append(spec.Items("initContainers"), spec.Items("containers")...) {
		if command := c.List("command"); len(command) > 0 {
			f.NoticeImage(c.Text("image"), fmt.Sprint(command[0]))
		}
		for _, mount := range c.Items("volumeMounts") {
			if mount.True("readOnly") {
				f.Notice("containers can write to every mount: the lab does not simulate readOnly")
			}
		}
	}
}
