package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"

	"github.com/mattn/go-isatty"
	"github.com/spf13/cobra"

	"quorumlab/internal/saved"
)

// maxScriptBytes is twice what a recording can hold.
const maxScriptBytes = 8 << 20

// IsTyped reports whether a person types the script at a terminal.
func IsTyped(cmd *cobra.Command, args []string) bool {
	return isStdin(args) && cmd.InOrStdin() == os.Stdin && isatty.IsTerminal(os.Stdin.Fd())
}

// OpenScript returns the text of the file in args[0], or of standard input. It checks a file before any of it runs.
// Standard input is a stream, because its writer may wait for the output of each line.
func OpenScript(cmd *cobra.Command, args []string) (io.ReadCloser, error) {
	switch {
	case IsTyped(cmd, args): // the decoder would hold back a first line that is shorter than a byte order mark
		return io.NopCloser(os.Stdin), nil
	case isStdin(args):
		return io.NopCloser(saved.NewTextReader(&limitedScript{Reader: cmd.InOrStdin()})), nil
	}
	file, err := os.Open(args[0])
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.IsDir() {
		return nil, fmt.Errorf("%s is a directory; expected a script", args[0])
	}
	text, err := io.ReadAll(saved.NewTextReader(&limitedScript{Reader: file}))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", args[0], err)
	}
	return io.NopCloser(bytes.NewReader(text)), nil
}

// ScriptName returns the name of that script, for errors.
func ScriptName(args []string) string {
	if isStdin(args) {
		return "standard input"
	}
	return args[0]
}

func isStdin(args []string) bool { return len(args) == 0 || args[0] == "-" }

// limitedScript fails at the limit, where [io.LimitReader] would end the script silently.
type limitedScript struct {
	io.Reader
	read int
}

func (s *limitedScript) Read(p []byte) (int, error) {
	n, err := s.Reader.Read(p)
	if s.read += n; s.read > maxScriptBytes {
		return 0, fmt.Errorf("the script is over the limit of %d MiB", maxScriptBytes>>20)
	}
	return n, err
}
