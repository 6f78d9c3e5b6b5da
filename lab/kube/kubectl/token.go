package kubectl

import (
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/resource"
)

// token asks the server for one by which a service account is known.
func token(f *factory) *cobra.Command {
	out := &output{}
	var duration time.Duration
	var audiences []string
	var kind, name, uid string
	c := &cobra.Command{Use: "token SERVICE_ACCOUNT_NAME", Short: "Request a service account token", Long: "Request a service account token."}
	c.RunE = func(c *cobra.Command, args []string) error {
		account, err := exactlyOne(c, args)
		if err != nil {
			return err
		}
		print, err := f.printer(out, false)
		if err != nil {
			return err
		}
		kinds := []string{"Node", "Pod", "Secret"}
		switch {
		case duration < 0:
			return fmt.Errorf("--duration must be greater than or equal to 0")
		case kind == "" && name != "":
			return fmt.Errorf("--bound-object-name can only be set if --bound-object-kind is provided")
		case kind == "" && uid != "":
			return fmt.Errorf("--bound-object-uid can only be set if --bound-object-kind is provided")
		case kind != "" && !slices.Contains(kinds, kind):
			return fmt.Errorf("supported --bound-object-kind values are Node, Pod, Secret")
		case kind != "" && name == "":
			return fmt.Errorf("--bound-object-name is required if --bound-object-kind is provided")
		}
		if err := f.connect(); err != nil {
			return err
		}
		spec := object.Map{}
		if duration != 0 {
			spec["expirationSeconds"] = int64(duration / time.Second)
		}
		if len(audiences) > 0 {
			spec["audiences"] = object.ListOf(audiences)
		}
		if kind != "" {
			to := object.Map{"kind": kind, "apiVersion": "v1", "name": name}
			if uid != "" {
				to["uid"] = uid
			}
			spec["boundObjectRef"] = to
		}
		o, err := f.send(c.Context(), "POST", resource.Find("sa").Path(f.ns(), account)+"/token", nil, "application/json", object.Object{"kind": "TokenRequest", "apiVersion": "authentication.k8s.io/v1", "spec": spec}.Encode())
		if err != nil {
			return fmt.Errorf("failed to create token: %w", err)
		}
		if print != nil {
			return print(f.Stdout, o)
		}
		return f.say("%s", o.Text("status", "token"))
	}
	out.flags(c.Flags())
	c.Flags().DurationVar(&duration, "duration", 0, "Requested lifetime of the issued token. If not set or if set to 0, the lifetime will be determined by the server automatically. The server may return a token with a longer or shorter lifetime.")
	c.Flags().StringArrayVar(&audiences, "audience", nil, "Audience of the requested token. If unset, defaults to requesting a token for use with the Kubernetes API server. May be repeated to request a token valid for multiple audiences.")
	c.Flags().StringVar(&kind, "bound-object-kind", "", "Kind of an object to bind the token to. Supported kinds are Node, Pod, Secret. If set, --bound-object-name must be provided.")
	c.Flags().StringVar(&name, "bound-object-name", "", "Name of an object to bind the token to. The token will expire when the object is deleted. Requires --bound-object-kind.")
	c.Flags().StringVar(&uid, "bound-object-uid", "", "UID of an object to bind the token to. Requires --bound-object-kind and --bound-object-name. If unset, the UID of the existing object is used.")
	return c
}
