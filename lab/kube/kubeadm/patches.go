package kubeadm

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"regexp"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/kube/object"
)

const (
	patchTargets = "etcd kube-apiserver kube-controller-manager kube-scheduler kubeletconfiguration corednsdeployment"

	jsonPatch      = "application/json-patch+json"
	mergePatch     = "application/merge-patch+json"
	strategicPatch = "application/strategic-merge-patch+json"
)

// patch is one document of a file in the directory of --patches.
type patch struct {
	target, mediaType string
	content           any
}

// patchSet is the content of that directory. kubeadm reads it once, when it first needs it.
type patchSet struct {
	patches        []patch
	found, ignored []string
}

// patched applies the patches for a target to a manifest. Without any, the text stays as it is.
func (s *setup) patched(target, text string) (string, error) {
	dir := cmp.Or(s.text("patches"), s.own.Text("patches", "directory"))
	if dir == "" {
		return text, nil
	}
	if s.patches == nil {
		if err := s.loadPatches(dir); err != nil {
			return "", err
		}
	}
	for _, p := range s.patches.patches {
		if p.target != target {
			continue
		}
		result, err := p.apply(text)
		if err != nil {
			return "", fmt.Errorf("could not apply the following patch of type %q to target %q:\n%s\n: %w",
				p.mediaType, target, object.Encode(p.content), err)
		}
		text = string(object.YAML(result))
		s.say("[patches] Applied patch of type %q to target %q", p.mediaType, target)
	}
	return text, nil
}

func (p patch) apply(text string) (any, error) {
	original, err := object.ParseYAML([]byte(text))
	fields, _ := original.(object.Map)
	operations, isList := p.content.(object.List)
	changes, isMap := p.content.(object.Map)
	switch {
	case err != nil:
		return nil, err
	case p.mediaType == jsonPatch && isList:
		return object.JSONPatch(original, operations)
	case p.mediaType == mergePatch && isMap:
		return object.MergePatch(original, changes), nil
	case p.mediaType == strategicPatch && isMap:
		return object.StrategicPatch(fields, changes, object.Object(fields).Kind())
	}
	return nil, errors.New("invalid JSON document")
}

func (t *tool) loadPatches(dir string) error {
	t.say("[patches] Reading patches from path %q", dir)
	set := &patchSet{}
	if err := t.readPatchDir(set, t.Path(dir)); err != nil {
		return fmt.Errorf("could not list patch files for path %q: %w", dir, err)
	}
	if set.found != nil {
		t.say("[patches] Found the following patch files: %v", set.found)
	}
	if set.ignored != nil {
		t.say("[patches] Ignored the following files: %v", set.ignored)
	}
	t.patches = set
	return nil
}

func (t *tool) readPatchDir(set *patchSet, dir string) error {
	entries, err := t.FS.ReadDir(dir)
	if err != nil {
		return fmt.Errorf("lstat %s: %s", dir, strings.ToLower(files.Reason(err)))
	}
	for _, entry := range entries {
		read := t.readPatchFile
		if entry.IsDir() {
			read = t.readPatchDir
		}
		if err := read(set, path.Join(dir, entry.Name)); err != nil {
			return err
		}
	}
	return nil
}

// readPatchFile reads a file that is named TARGET[SUFFIX][+TYPE].EXTENSION, and reports any other as ignored.
func (t *tool) readPatchFile(set *patchSet, file string) error {
	name := path.Base(file)
	parts := regexp.MustCompile(`^(` + strings.ReplaceAll(patchTargets, " ", "|") + `)[^.+]*(\+)?(json|merge|strategic)?`).
		FindStringSubmatch(name)
	text, err := t.read(file)
	switch {
	case path.Ext(name) != ".json" && path.Ext(name) != ".yaml":
		t.say("[patches] Ignoring file %q: the file extension must be one of [json yaml]", name)
	case parts == nil:
		t.say("[patches] Ignoring file %q: unknown target, must be one of [%s]", name, patchTargets)
	case parts[2] != "" && parts[3] == "":
		return errors.New("unknown or missing patch type after '+', must be one of [json merge strategic]")
	case err != nil:
		return err
	case len(text) == 0:
		t.say("[patches] Ignoring empty file: %q", name)
	default:
		mediaType := cmp.Or(map[string]string{"json": jsonPatch, "merge": mergePatch}[parts[3]], strategicPatch)
		for _, document := range object.Documents(text) {
			content, err := object.ParseYAML(document)
			if err != nil {
				return fmt.Errorf("could not convert patch to JSON:\n%s\n: %w", document, err)
			}
			set.patches = append(set.patches, patch{parts[1], mediaType, content})
		}
		set.found = append(set.found, name)
		return nil
	}
	set.ignored = append(set.ignored, name)
	return nil
}
