package kubeadm

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
)

// upgradeDiff shows what an upgrade would change in the manifests of this node, or what
// somebody has changed in them since.
func upgradeDiff(t *tool, args []string) error {
	s, version, err := t.newUpgrade("diff", args)
	if err != nil {
		return err
	}
	for _, c := range components {
		if file := manifestOf(c[0]); !t.exists(file) {
			return fmt.Errorf("the manifest file %q does not exist: stat %s: no such file or directory", file, file)
		}
	}
	if err := s.connect(t.text("kubeconfig"), "upgrade/diff", "[upgrade/init config] FATAL"); err != nil {
		return err
	}
	defer s.client.close()
	if version != "" {
		if !isVersion.MatchString(version) {
			return fmt.Errorf("could not parse %q as version", version)
		}
		s.cluster["kubernetesVersion"] = version
	}
	const made = "/tmp/.kubeadm-upgrade-diff.yaml"
	for _, c := range components {
		text, err := s.pod(c[0], "")
		if err != nil {
			return err
		}
		file := manifestOf(c[0])
		var out bytes.Buffer
		p := *t.Process
		p.Stdout = &out
		if err := t.FS.WriteFile(made, []byte(text), 0o600); err != nil {
			return err
		}
		_, err = p.Exec(nil, []string{"diff", "-U", t.text("context-lines"), file, made})
		if err := errors.Join(err, t.FS.RemoveAll(made)); err != nil {
			return err
		}
		if _, hunks, found := strings.Cut(out.String(), "\n@@"); found {
			t.say("--- %s\n+++ new manifest\n@@%s", file, strings.TrimSuffix(hunks, "\n"))
		}
	}
	return nil
}
