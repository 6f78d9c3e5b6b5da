package labctl

import (
	"errors"

	"github.com/spf13/pflag"

	"quorumlab/lab/machine/shell"
)

var downloadVerb = &verb{
	name:     "download",
	args:     "FILE",
	does:     "save a snapshot file to your computer",
	more:     "The real etcdutl restores the file.",
	examples: []string{"lab download backup.db", "lab download --keys-only snapshot.db"},
	flags:    func(f *pflag.FlagSet) { f.Bool("keys-only", false, "leave out values, history and password hashes") },
	run:      (*call).download,
}

// downloader is a World that files can leave.
type downloader interface {
	Download(p *shell.Process, name string, keysOnly bool) error
}

func (c *call) download() error {
	if err := c.counted(1, 1); err != nil {
		return err
	}
	world, ok := c.world.(downloader)
	if !ok {
		return errors.New("this cluster does not support downloads")
	}
	keysOnly, _ := c.flags.GetBool("keys-only")
	return world.Download(c.Process, c.args[0], keysOnly)
}
