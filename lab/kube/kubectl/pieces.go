package kubectl

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/kustomize"
)

// literals are what config maps and secrets are made of.
type literals struct {
	files, texts, environments []string
	secret                     bool
	name                       string // of the config map, for messages
}

func pieces(set *pflag.FlagSet, secret bool) *literals {
	g := &literals{secret: secret}
	set.StringSliceVar(&g.files, "from-file", nil, "Key file can be specified using its file path, in which case file basename will be used as key, or optionally with a key and file path. Specifying a directory will iterate each named file in the directory whose basename is a valid key.")
	set.StringArrayVar(&g.texts, "from-literal", nil, "Specify a key and literal value to insert (i.e. mykey=somevalue)")
	set.StringSliceVar(&g.environments, "from-env-file", nil, "Specify the path to a file to read lines of key=val pairs.")
	return g
}

var validKey = regexp.MustCompile(`^[-._a-zA-Z0-9]+$`)

var validVariable = regexp.MustCompile(`^[-._a-zA-Z][-._a-zA-Z0-9]*$`)

func variableName(key string) error {
	if validVariable.MatchString(key) {
		return nil
	}
	return fmt.Errorf("%q is not a valid key name: a valid environment variable name must consist of alphabetic characters, digits, '_', '-', or '.', and must not start with a digit (e.g. 'my.env-name',  or 'MY_ENV.NAME',  or 'MyEnvName1', regex used for validation is '[-._a-zA-Z][-._a-zA-Z0-9]*')", key)
}

// read gives the texts by their keys.
func (g *literals) read(f *factory) (map[string]string, error) {
	all := map[string]string{}
	add := func(key, text string) error {
		_, twice := all[key]
		if !validKey.MatchString(key) || len(key) > 253 {
			words := "a valid key name for a ConfigMap:"
			if g.secret {
				words = "valid key name for a Secret"
			}
			return fmt.Errorf("%q is not %s a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')", key, words)
		}
		switch {
		case twice && !g.secret:
			return fmt.Errorf("cannot add key %q, another key by that name already exists in Data for ConfigMap %q", key, g.name)
		case twice:
			return fmt.Errorf("cannot add key %s, another key by that name already exists", key)
		}
		all[key] = text
		return nil
	}
	if len(g.environments) > 0 && len(g.files)+len(g.texts) > 0 {
		return nil, errors.New("from-env-file cannot be combined with from-file or from-literal")
	}
	for _, one := range g.files {
		if err := f.fromFile(one, add); err != nil {
			return nil, err
		}
	}
	for _, one := range g.texts {
		key, value, err := kustomize.Literal(one)
		if err != nil {
			return nil, err
		}
		if err := add(key, value); err != nil {
			return nil, err
		}
	}
	for _, name := range g.environments {
		text, err := f.read(name)
		if err != nil {
			return nil, unreadable(name, err)
		}
		for _, line := range strings.Split(string(text), "\n") {
			if line = strings.TrimLeft(line, " \t"); line == "" || line[0] == '#' {
				continue
			}
			key, value, has := strings.Cut(strings.TrimSuffix(line, "\r"), "=")
			if !has {
				value = f.Getenv(key)
			}
			if err := variableName(key); err != nil {
				return nil, err
			}
			if err := add(key, value); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// fromFile reads one --from-file: a file, a folder, or KEY=FILE.
func (f *factory) fromFile(source string, add func(key, text string) error) error {
	key, name, named := strings.Cut(source, "=")
	if strings.Contains(name, "=") {
		return errors.New("key names or file paths cannot contain '='")
	}
	if !named {
		key, name = path.Base(source), source
	} else if key == "" || name == "" {
		return fmt.Errorf("key name or file path for file path %v missing", source)
	}
	entry, err := f.FS.Stat(f.Path(name))
	if err != nil {
		return unreadable(name, err)
	}
	if !entry.IsDir() {
		text, err := f.read(name)
		if err != nil {
			return unreadable(name, err)
		}
		return add(key, string(text))
	}
	if named {
		return errors.New("cannot give a key name for a directory path")
	}
	entries, err := f.FS.ReadDir(f.Path(name))
	if err != nil {
		return unreadable(name, err)
	}
	for _, e := range entries {
		if e.IsDir() || !validKey.MatchString(e.Name) {
			continue
		}
		text, err := f.read(path.Join(name, e.Name))
		if err != nil {
			return unreadable(name, err)
		}
		if err := add(e.Name, string(text)); err != nil {
			return err
		}
	}
	return nil
}

func unreadable(name string, err error) error {
	return fmt.Errorf("error reading %s: %s", name, strings.ToLower(files.Reason(err)))
}
