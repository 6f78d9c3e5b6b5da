package kubectl

import (
	"cmp"
	"encoding/json"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/machine/packages"
)

// Kustomize is the version of kustomize that is in kubectl.
const Kustomize = "v5.7.1"

// built is what kubectl says of itself; a server says the same and more.
func (f *factory) built() object.Map {
	is := packages.Installed(f.FS, "kubectl")
	return object.Map{
		"major": "1", "minor": packages.Minor(is), "gitVersion": is, "gitCommit": "$Format:%H$", "gitTreeState": "clean",
		"buildDate": packages.BuildDate, "goVersion": packages.GoVersion, "compiler": "gc", "platform": "linux/amd64",
	}
}

func version(f *factory) *cobra.Command {
	var mine bool
	var format string
	c := &cobra.Command{Use: "version", Short: "Print the client and server version information", Long: "Print the client and server version information for the current context.", RunE: func(c *cobra.Command, args []string) error {
		if len(args) > 0 {
			return wrong(c, "extra arguments: %v", args)
		}
		if format != "" && format != "yaml" && format != "json" {
			return errors.New("--output must be 'yaml' or 'json'")
		}
		all := object.Object{"clientVersion": f.built(), "kustomizeVersion": Kustomize}
		var failed error
		if !mine {
			if err := f.connect(); err != nil {
				return err
			}
			var text []byte
			if text, failed = f.rawly(c.Context(), "GET", "/version", nil); failed == nil {
				var server any
				if server, failed = object.ParseAny(text); failed == nil {
					all["serverVersion"] = server
				}
			}
		}
		var err error
		switch format {
		case "yaml":
			err = f.say("%s", object.YAML(all))
		case "json":
			var text []byte
			if text, err = json.MarshalIndent(all, "", "  "); err == nil {
				err = f.say("%s", text)
			}
		default:
			lines := []string{"Client Version: " + packages.Installed(f.FS, "kubectl"), "Kustomize Version: " + Kustomize}
			if s := all.Text("serverVersion", "gitVersion"); s != "" {
				lines = append(lines, "Server Version: "+s)
			}
			err = f.say("%s", strings.Join(lines, "\n"))
		}
		return cmp.Or(failed, err)
	}}
	c.Flags().BoolVar(&mine, "client", false, "If true, shows client version only (no server required).")
	c.Flags().StringVarP(&format, "output", "o", "", "One of 'yaml' or 'json'.")
	return c
}
