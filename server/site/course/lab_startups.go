package course

import (
	"os"
	"path/filepath"

	"quorumlab/server/engine/checkpoint"
)

// startupBytes holds the first prompts of about 20 large clusters.
const startupBytes = 256 << 20

// Startups returns the checkpoints that `play` and `exercise` save at the first prompt, or nil.
func Startups() *checkpoint.Cache {
	base, err := os.UserCacheDir()
	if err != nil {
		return nil
	}
	return (&checkpoint.Dir{Path: filepath.Join(base, "quorumlab", "startups"), MaxBytes: startupBytes}).For("play")
}
