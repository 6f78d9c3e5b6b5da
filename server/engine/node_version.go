package engine

import (
	"context"
	"fmt"
	"os/exec"
	"strings"
	"time"
)

// MinNodeVersion is the oldest major version of Node.js that runs labs. No test shows that an older one produces the same
// events or enforces the memory limit. It equals "engines" in static/package.json.
const MinNodeVersion = 26

// versionTimeout keeps a version manager that waits for a download from blocking the start of a server.
const versionTimeout = 30 * time.Second

// findNode returns the path of the node in PATH, unless that is older than [MinNodeVersion].
func findNode() (string, error) {
	node, err := exec.LookPath("node")
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(context.Background(), versionTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, node, "--version")
	// A version manager chooses by the environment, so this must be the one that runs labs.
	cmd.Env = environment()
	cmd.WaitDelay = time.Second
	var stderr strings.Builder
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s --version: %w%s", node, err, stderrSuffix(stderr.String()))
	}
	var major, minor, patch int
	if _, err := fmt.Sscanf(string(output), "v%d.%d.%d", &major, &minor, &patch); err != nil {
		return "", fmt.Errorf("%s --version printed %.40q", node, output)
	}
	if major < MinNodeVersion {
		return "", fmt.Errorf("%s is v%d.%d.%d", node, major, minor, patch)
	}
	return node, nil
}
