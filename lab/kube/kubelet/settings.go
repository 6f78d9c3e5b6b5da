package kubelet

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	yaml "go.yaml.in/yaml/v2"

	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network/secure"
)

// settings are what the kubelet's flags and configuration file select.
type settings struct {
	StaticPodPath string `yaml:"staticPodPath"`
	kubeconfig    string // empty in standalone mode
	nodeName      string
}

// Main runs the kubelet with command-line arguments until ctx ends, and returns its exit code.
func (k *Kubelet) Main(ctx context.Context, args []string, log func(line string)) int {
	s, err := k.readSettings(args, log)
	if err != nil {
		log(fmt.Sprintf(`"command failed" err="%v"`, err))
		return shell.ExitFailed
	}
	k.run(ctx, s, log)
	return 0
}

func (k *Kubelet) readSettings(args []string, log func(line string)) (settings, error) {
	given := map[string]string{}
	for i, arg := range args {
		name, value, hasValue := strings.Cut(arg, "=")
		if !hasValue && i+1 < len(args) {
			value = args[i+1]
		}
		switch given[name] = value; name {
		case "--config", "--kubeconfig", "--pod-manifest-path", "--hostname-override":
		default:
			if strings.HasPrefix(name, "-") {
				log("kubelet: the lab does not simulate " + name)
			}
		}
	}
	s := settings{kubeconfig: given["--kubeconfig"], nodeName: strings.ToLower(given["--hostname-override"])}
	if file := given["--config"]; file != "" {
		if err := k.readConfig(file, &s); err != nil {
			return s, fmt.Errorf("failed to load kubelet config file, path: %s, error: %w", file, err)
		}
	}
	s.StaticPodPath = cmp.Or(given["--pod-manifest-path"], s.StaticPodPath)
	return s, nil
}

// Run runs the kubelet with kubeadm's settings until ctx ends.
func (k *Kubelet) Run(ctx context.Context, log func(line string)) {
	s := settings{StaticPodPath: Manifests, kubeconfig: Config}
	_ = k.readConfig(configFile, &s) // the file is optional
	k.run(ctx, s, log)
}

func (k *Kubelet) readConfig(file string, s *settings) error {
	text, err := k.machine.Files().ReadFile(file)
	if err != nil {
		return secure.OpenError(file, err)
	}
	return yaml.Unmarshal(text, s)
}

// nodeName is the name of the Node object; mu is held.
func (k *Kubelet) nodeName() string { return cmp.Or(k.nameOverride, k.machine.Name()) }
