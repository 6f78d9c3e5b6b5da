package tool

import (
	"bytes"
	"io"
	"strings"
	"sync"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"quorumlab/lab/machine/shell"
)

const completionText = `To load completions:

Bash:

  $ source <(TOOL completion bash)

  # To load completions for each session, execute once:
  # Linux:
  $ TOOL completion bash > /etc/bash_completion.d/TOOL
  # macOS:
  $ TOOL completion bash > /usr/local/etc/bash_completion.d/TOOL

Zsh:

  # If shell completion is not already enabled in your environment,
  # you will need to enable it.  You can execute the following once:

  $ echo "autoload -U compinit; compinit" >> ~/.zshrc

  # To load completions for each session, execute once:
  $ TOOL completion zsh > "${fpath[1]}/_TOOL"

  # You will need to start a new shell for this setup to take effect.

fish:

  $ TOOL completion fish | source

  # To load completions for each session, execute once:
  $ TOOL completion fish > ~/.config/fish/completions/TOOL.fish

PowerShell:

  PS> TOOL completion powershell | Out-String | Invoke-Expression

  # To load completions for every new session, run:
  PS> TOOL completion powershell > TOOL.ps1
  # and source this file from your PowerShell profile.
`

// Completion is the command that writes a tool's completion for a shell.
func (p *Process) Completion(name string, offers Offers) *cobra.Command {
	return &cobra.Command{
		Use: "completion [bash|zsh|fish|powershell]", Short: "Generate completion script",
		Long:                  strings.ReplaceAll(completionText, "TOOL", name),
		DisableFlagsInUseLine: true,
		ValidArgs:             []string{"bash", "zsh", "fish", "powershell"},
		Args:                  cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs),
		Run: func(command *cobra.Command, args []string) {
			_, _ = io.WriteString(p.Stdout, script(command.Root(), args[0], offers))
		},
	}
}

// scripts are those that were asked for, by tool and shell: cobra keeps what a
// script is made of for good, so each is made once.
var scripts = struct {
	sync.Mutex
	texts map[string]string
}{texts: map[string]string{}}

func script(root *cobra.Command, shellName string, offers Offers) string {
	scripts.Lock()
	defer scripts.Unlock()
	key := root.Name() + " " + shellName
	if scripts.texts[key] == "" {
		offers.register(root)
		var b bytes.Buffer
		switch shellName { // a buffer takes everything
		case "bash":
			_ = root.GenBashCompletion(&b)
		case "zsh":
			_ = root.GenZshCompletion(&b)
		case "fish":
			_ = root.GenFishCompletion(&b, true)
		case "powershell":
			_ = root.GenPowerShellCompletionWithDesc(&b)
		}
		scripts.texts[key] = b.String()
	}
	return scripts.texts[key]
}

// register tells cobra which flags have values to offer.
func (o Offers) register(command *cobra.Command) {
	command.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if strings.HasSuffix(f.Name, "-dir") {
			_ = command.MarkFlagDirname(f.Name)
		}
		if values := o.Values[f.Name]; len(values) > 0 && values[0] != shell.FileHere {
			_ = command.RegisterFlagCompletionFunc(f.Name, cobra.FixedCompletions(values, cobra.ShellCompDirectiveDefault))
		}
	})
	for _, sub := range command.Commands() {
		o.register(sub)
	}
}
