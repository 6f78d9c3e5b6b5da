package kubeadm

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"quorumlab/lab/kube/kubectl"
	"quorumlab/lab/kube/object"
)

// formats are those of -o: kubectl's, but for what is about tables, and text.
const formats = "go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,template,templatefile,text,yaml"

// typed says what kind of thing is printed. Fields of such types stand in the order in which
// kubeadm has them, which shows in JSON.
type typed struct {
	Kind       string `json:"kind"`
	APIVersion string `json:"apiVersion"`
}

func printed(kind string) typed { return typed{kind, "output.kubeadm.k8s.io/v1alpha3"} }

// printer reads -o; nil stands for text.
func (t *tool) printer() (func(any) error, error) {
	format := t.text("output")
	name, _, _ := strings.Cut(format, "=")
	if name == "" || name == "text" {
		return nil, nil
	}
	if !slices.Contains(strings.Split(formats, ","), name) {
		return nil, fmt.Errorf("could not construct output printer: unable to match a printer suitable for the output format %q, allowed formats are: %s", format, formats)
	}
	print, err := kubectl.Printer(t.Process, format, t.yes("allow-missing-template-keys"))
	if err != nil {
		return nil, fmt.Errorf("could not construct output printer: %w", err)
	}
	return func(v any) error {
		text, err := json.MarshalIndent(v, "", "    ")
		if err != nil {
			return err
		}
		if name == "json" {
			_, err = t.Stdout.Write(append(text, '\n'))
			return err
		}
		o, err := object.Parse(text)
		if err != nil {
			return err
		}
		return print(t.Stdout, o)
	}, nil
}
