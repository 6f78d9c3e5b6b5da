package kustomize

import (
	"encoding/json"
	"strings"
	"testing"
)

func TestTypeErrorsAreThoseOfKubectl(t *testing.T) {
	for text, want := range map[string]string{
		`{"resources":"a"}`:                         "field Kustomization.resources of type []string",
		`{"resources":[1]}`:                         "field Kustomization.resources of type string",
		`{"images":[{},{"newTag":1}]}`:              "field Image.images.newTag of type string",
		`{"commonLabels":{"app.kubernetes.io":1}}`:  "field Kustomization.commonLabels of type string",
		`{"generatorOptions":{"labels":{"a":1}}}`:   "field GeneratorOptions.generatorOptions.labels of type string",
		`{"configMapGenerator":[{"literals":"a"}]}`: "field ConfigMapArgs.configMapGenerator.GeneratorArgs.KvPairSources.literals of type []string",
		`[]`: "value of type kustomize.Kustomization",
	} {
		err := asKubectlSays(json.Unmarshal([]byte(text), new(Kustomization)))
		if !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s: got %v, want … %s", text, err, want)
		}
	}
}
