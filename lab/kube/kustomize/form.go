package kustomize

//lint:file-ignore ST1005 kustomize's own words

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"reflect"
	"strings"

	"quorumlab/lab/kube/object"
)

// Kustomization is the file. The names of these types stand in the messages about its mistakes.
type Kustomization struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	Metadata   any    `json:"metadata"`

	Resources  []string `json:"resources"`
	Bases      []string `json:"bases"` // the old word for folders among the resources
	Components []string `json:"components"`

	Namespace         string            `json:"namespace"`
	NamePrefix        string            `json:"namePrefix"`
	NameSuffix        string            `json:"nameSuffix"`
	CommonLabels      map[string]string `json:"commonLabels"`
	Labels            []Label           `json:"labels"`
	CommonAnnotations map[string]string `json:"commonAnnotations"`
	Images            []Image           `json:"images"`
	Replicas          []Replica         `json:"replicas"`

	Patches               []Patch  `json:"patches"`
	PatchesStrategicMerge []string `json:"patchesStrategicMerge"`
	PatchesJSON6902       []Patch  `json:"patchesJson6902"`

	ConfigMapGenerator []ConfigMapArgs   `json:"configMapGenerator"`
	SecretGenerator    []SecretArgs      `json:"secretGenerator"`
	GeneratorOptions   *GeneratorOptions `json:"generatorOptions"`
	SortOptions        struct {
		Order string `json:"order"`
	} `json:"sortOptions"`

	Replacements []Replacement `json:"replacements"`
}

// Label is labels with the places that they go to.
type Label struct {
	Pairs            map[string]string `json:"pairs"`
	IncludeSelectors bool              `json:"includeSelectors"`
	IncludeTemplates bool              `json:"includeTemplates"`
}

// Image says what becomes of the images of a name.
type Image struct {
	Name    string `json:"name"`
	NewName string `json:"newName"`
	NewTag  string `json:"newTag"`
	Digest  string `json:"digest"`
}

// Replica is how many pods something has.
type Replica struct {
	Name  string `json:"name"`
	Count int64  `json:"count"`
}

// Patch changes the objects that its target chooses, or the one that it names itself.
type Patch struct {
	Path    string          `json:"path,omitempty"`
	Patch   string          `json:"patch,omitempty"`
	Target  *Selector       `json:"target,omitempty"`
	Options map[string]bool `json:"options,omitempty"`
}

// Selector chooses objects. Its texts are regular expressions for the whole of what they are about.
type Selector struct {
	Group              string `json:"group,omitempty"`
	Version            string `json:"version,omitempty"`
	Kind               string `json:"kind,omitempty"`
	Name               string `json:"name,omitempty"`
	Namespace          string `json:"namespace,omitempty"`
	LabelSelector      string `json:"labelSelector,omitempty"`
	AnnotationSelector string `json:"annotationSelector,omitempty"`
}

// KvPairSources are what config maps and secrets are made of.
type KvPairSources struct {
	Literals []string `json:"literals"`
	Files    []string `json:"files"`
	Envs     []string `json:"envs"`
	Env      string   `json:"env"`
}

// GeneratorArgs make a config map or a secret.
type GeneratorArgs struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Behavior  string `json:"behavior"` // create, merge or replace
	KvPairSources
	Options *GeneratorOptions `json:"options"`
}

// ConfigMapArgs make a config map.
type ConfigMapArgs struct{ GeneratorArgs }

// SecretArgs make a secret.
type SecretArgs struct {
	GeneratorArgs
	Type string `json:"type"`
}

// GeneratorOptions are for what is made.
type GeneratorOptions struct {
	Labels                map[string]string `json:"labels"`
	Annotations           map[string]string `json:"annotations"`
	DisableNameSuffixHash bool              `json:"disableNameSuffixHash"`
	Immutable             bool              `json:"immutable"`
}

const (
	component = "Component"
	version   = "kustomize.config.k8s.io/v1"
)

var names = []string{"kustomization.yaml", "kustomization.yml", "Kustomization"}

// read gives the kustomization of a folder.
func (b *builder) read(folder string) (*Kustomization, error) {
	var text []byte
	found := ""
	for _, name := range names {
		if one, err := b.files.ReadFile(path.Join(folder, name)); err == nil {
			if found != "" {
				return nil, fmt.Errorf("Found multiple kustomization files: %s\n", path.Join(folder, found))
			}
			text, found = one, name
		}
	}
	if found == "" {
		return nil, fmt.Errorf("unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '%s'", folder)
	}
	v, err := object.ParseYAML(text)
	if err != nil {
		return nil, fmt.Errorf("invalid Kustomization: %w", errors.Unwrap(err))
	}
	k := &Kustomization{}
	m, _ := v.(object.Map)
	for _, name := range strings.Fields(absent) {
		if v := m[name]; v != nil && !object.Equal(v, object.List{}) {
			return nil, fmt.Errorf("the lab does not simulate the kustomization field %s; try patches instead", name)
		}
		delete(m, name)
	}
	strict := json.NewDecoder(bytes.NewReader(object.Encode(v)))
	strict.DisallowUnknownFields()
	if err := strict.Decode(k); err != nil {
		return nil, errors.New("invalid Kustomization: " + strings.ReplaceAll(asKubectlSays(err).Error(), "kustomize.", "types."))
	}
	if reflect.DeepEqual(k, &Kustomization{}) {
		return nil, errors.New("kustomization.yaml is empty")
	}
	kind, needs := "Kustomization", version+"beta1"
	if k.Kind == component {
		kind, needs = component, version+"alpha1"
	}
	wrong := ""
	switch {
	case k.Kind != "" && k.Kind != kind:
		wrong = "kind should be Kustomization or Component"
	case k.APIVersion != "" && k.APIVersion != needs:
		wrong = "apiVersion for " + kind + " should be " + needs
	}
	if wrong != "" {
		return nil, fmt.Errorf("Failed to read kustomization file under %s:\n%s", folder, wrong)
	}
	for _, old := range strings.Fields(deprecated) {
		if old, other, _ := strings.Cut(old, "="); m[old] != nil {
			fmt.Fprintf(b.warnings, "# Warning: '%s' is deprecated. Please use '%s' instead. Run 'kustomize edit fix' to update your Kustomization automatically.\n", old, other)
		}
	}
	k.Resources = append(k.Resources, k.Bases...)
	return k, nil
}

// deprecated are fields with what stands for them today.
const deprecated = "bases=resources commonLabels=labels patchesJson6902=patches patchesStrategicMerge=patches"

// absent are the fields that the lab does nothing with.
const absent = "vars configurations generators transformers validators helmCharts helmGlobals crds openapi buildMetadata"
