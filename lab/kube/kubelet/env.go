package kubelet

import (
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"quorumlab/lab/kube/object"
)

// maxVariableBytes is Linux's limit on one environment variable.
const maxVariableBytes = 128 << 10

// environment resolves the envFrom and env of a container.
func (k *Kubelet) environment(pod, c object.Object, get getter) (map[string]string, error) {
	env := map[string]string{}
	for _, source := range c.Items("envFrom") {
		data, _, err := readData(source, "Ref", get)
		if err != nil {
			return nil, err
		}
		for name, value := range data {
			env[source.Text("prefix")+name] = value
		}
	}
	for _, v := range c.Items("env") {
		name := v.Text("name")
		data, ref, err := readData(v.Map("valueFrom"), "KeyRef", get)
		value, found := data[ref.Text("key")]
		switch field := v.Text("valueFrom", "fieldRef", "fieldPath"); {
		case err != nil:
			return nil, err
		case found:
			env[name] = value
		case ref.True("optional"):
		case ref != nil:
			return nil, fmt.Errorf("couldn't find key %s in %s/%s", ref.Text("key"), pod.Namespace(), ref.Text("name"))
		case strings.HasPrefix(field, "status."): // hostIP or podIP: processes connect from the node's address
			env[name] = k.machine.Address()
		case field != "":
			parent, key, indexed := strings.Cut(strings.TrimSuffix(field, "']"), "['")
			steps := strings.Split(parent, ".")
			if indexed {
				steps = append(steps, key)
			}
			env[name] = pod.Text(steps...)
		default:
			env[name] = expand(v.Text("value"), env)
		}
		if len(env[name]) > maxVariableBytes {
			return nil, fmt.Errorf("variable %s: argument list too long", name)
		}
	}
	for _, arg := range commandOf(c) {
		if len(expand(arg, env)) > maxVariableBytes {
			return nil, errors.New("argument list too long")
		}
	}
	return env, nil
}

// readData returns the entries of the object that the field secretSUFFIX or configMapSUFFIX of source refers to,
// and that reference. Both are nil if source has neither field.
func readData(source object.Object, suffix string, get getter) (data map[string]string, ref object.Object, err error) {
	plural, ref := "secrets", source.Map("secret"+suffix)
	if ref == nil {
		if plural, ref = "configmaps", source.Map("configMap"+suffix); ref == nil {
			return nil, nil, nil
		}
	}
	o, err := get(plural, cmp.Or(ref.Text("secretName"), ref.Text("name")))
	if object.IsReason(err, "NotFound") && ref.True("optional") {
		err = nil
	}
	data = object.Texts(o.Map("data"))
	if plural == "secrets" {
		for key, value := range data {
			decoded, _ := base64.StdEncoding.DecodeString(value) // the API server has validated it
			data[key] = string(decoded)
		}
	}
	return data, ref, err
}

// expand replaces $(NAME) with a variable and $$ with $. It leaves unknown names unchanged.
func expand(text string, env map[string]string) string {
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(text, "$")
		if b.WriteString(before); !found || b.Len() > maxVariableBytes {
			return b.String()
		}
		name, after, closed := strings.Cut(rest, ")")
		name, opened := strings.CutPrefix(name, "(")
		value, known := env[name]
		if !opened || !closed || !known {
			value, after = "$", strings.TrimPrefix(rest, "$")
		}
		b.WriteString(value)
		text = after
	}
}
