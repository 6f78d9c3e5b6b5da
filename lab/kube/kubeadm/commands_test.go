package kubeadm

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestEveryCommandOfTheHelpHasAnAction(t *testing.T) {
	var paths []string
	for _, page := range helpPages() {
		paths = append(paths, page.path)
		runnable := strings.Contains(page.text, "\nUsage:\n") && !strings.Contains(page.text, "\nAvailable Commands:\n")
		if runnable && actionOf(page.path).run == nil {
			t.Errorf("kubeadm %s has no action", page.path)
		}
	}
	for path := range actions {
		if !slices.Contains(paths, path) {
			t.Errorf("the real kubeadm has no command %q", path)
		}
	}
}

func TestKubeadmFlags(t *testing.T) {
	cases, err := os.ReadFile("../../testdata/typed/kubeadm-flags.sh")
	if err != nil {
		t.Fatal(err)
	}
	cases = regexp.MustCompile(`(?m)^#.*`).ReplaceAll(cases, nil)
	names := map[string]bool{}
	for _, page := range helpPages() {
		for _, f := range page.flags {
			names[f.name] = names[f.name] || isSimulated(page.path, f.name)
		}
	}
	for name, simulated := range names {
		if simulated && name != "help" && !regexp.MustCompile(`--`+name+`[\s=;]`).Match(cases) {
			t.Errorf("--%s needs a case in kubeadm-flags.sh, or an entry in unsimulated", name)
		}
	}
	for name := range unsimulated {
		if _, exists := names[name]; !exists {
			t.Errorf("the real kubeadm has no flag --%s", name)
		}
	}
}
