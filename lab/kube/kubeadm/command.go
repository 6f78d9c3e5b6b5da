package kubeadm

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"quorumlab/lab/etcd/client"
	tools "quorumlab/lab/etcd/tool"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/packages"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
	"quorumlab/lab/network/pki"
)

// Machine is the one that kubeadm is typed on, as far as a shell does not show it.
type Machine struct {
	pki.Node
	From *network.Host
	Etcd client.Dialer
	// Asked, if set, learns of each request to the API server. err is nil unless the server failed or gave no answer.
	Asked func(at *kubeconfig.Context, r *rest.Request, err error)
	// Forget ends all containers and what the kubelet knows of them.
	Forget func()
	// Signer gives the authority, certificate and key, that kube-controller-manager signs
	// for kubelets with; nil while none runs.
	Signer func() (cert, key []byte)
	// PinnedSigner, if set, is like Signer but selects among several clusters by the hash of their CA.
	PinnedSigner func(pins []string) (cert, key []byte)
}

// tool is one call of kubeadm.
type tool struct {
	*shell.Process
	*Machine
	path       string            // of the command that runs, as in help.txt
	set        *pflag.FlagSet    // its flags
	configured map[string]string // the values that --config has for flags
	patches    *patchSet         // nil until they are needed
}

// Command runs kubeadm.
func (m *Machine) Command(p *shell.Process) int {
	t := &tool{Process: p, Machine: m}
	cobra.EnablePrefixMatching = false // etcd's tools have it on
	root := t.root()
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetArgs(append([]string{}, p.Args[1:]...))
	root.SetIn(p.Stdin)
	root.SetOut(p.Stdout)
	root.SetErr(p.Stderr)
	err := root.ExecuteContext(p.Ctx)
	switch {
	case p.Ctx.Err() != nil:
		return 130
	case err == nil:
		return 0
	case errors.Is(err, shell.ErrPipe):
		return shell.ExitPipe
	}
	fmt.Fprintf(p.Stderr, "error: %v\nTo see the stack trace of this error execute with --v=5 or higher\n", err)
	return 1
}

// root builds the tree of commands from the real kubeadm's help.
func (t *tool) root() *cobra.Command {
	byPath := map[string]*cobra.Command{}
	for _, page := range helpPages() {
		words := strings.Fields("kubeadm " + page.path)
		c := &cobra.Command{Use: words[len(words)-1], Aliases: page.aliases}
		c.SetHelpFunc(func(c *cobra.Command, _ []string) {
			fmt.Fprint(c.OutOrStdout(), page.text)
			t.noticeVersion()
		})
		for _, f := range page.flags {
			f.addTo(c.Flags())
		}
		if byPath[page.path] = c; page.path != "" {
			byPath[strings.Join(words[1:len(words)-1], " ")].AddCommand(c)
		}
		// The root and the help topics only print their help.
		if strings.Contains(page.text, "\n  kubeadm "+page.path+" [flags]") || actionOf(page.path).run != nil {
			c.RunE = func(c *cobra.Command, args []string) error { return t.execute(c, page.path, args) }
		}
	}
	return byPath[""]
}

// Completer completes kubeadm's commands and flags.
type Completer struct{}

// Complete implements shell.Completer.
func (Completer) Complete(words []string, word string) []string {
	files := map[string][]string{"config": {shell.FileHere}, "kubeconfig": {shell.FileHere}}
	return tools.Complete(new(tool).root(), words, word, tools.Offers{Values: files})
}

func (t *tool) execute(c *cobra.Command, path string, args []string) error {
	t.path, t.set = path, c.Flags()
	do := actionOf(path)
	if c.HasSubCommands() && !t.isWholeWorkflow() {
		do = action{}
	}
	switch {
	case len(args) > 0 && do.args == 0:
		return fmt.Errorf("unknown command %q for %q", args[0], c.CommandPath())
	case len(args) > do.args:
		return fmt.Errorf("accepts at most %d arg(s), received %d", do.args, len(args))
	case do.run == nil:
		_ = c.Help() // it writes to the terminal
		return errors.New("\nerror: subcommand is required")
	}
	if err := t.checkGates(); err != nil {
		return err
	}
	t.set.Visit(func(f *pflag.Flag) {
		if !isSimulated(path, f.Name) {
			t.warn("the lab does not simulate --%s", f.Name)
		}
	})
	if !t.isWholeWorkflow() || t.given("skip-phases") {
		t.noticeVersion()
	}
	return do.run(t, args)
}

// noticeVersion is called where commands, phases and flags matter, because help.txt has those of one version.
func (t *tool) noticeVersion() {
	recorded := packages.Minor(packages.Kubernetes)
	if installed := packages.Minor(t.Version); installed != "" && installed != recorded {
		t.Notice(fmt.Sprintf("kubeadm has the commands, phases and flags of 1.%s: the lab does not simulate those of 1.%s",
			recorded, installed))
	}
}

// text gives a flag; "" also where the command has no such flag.
func (t *tool) text(name string) string {
	if value, found := t.configured[name]; found && !t.given(name) {
		return value
	}
	if f := t.set.Lookup(name); f != nil {
		return f.Value.String()
	}
	return ""
}

func (t *tool) yes(name string) bool { return t.text(name) == "true" }

func (t *tool) list(name string) []string {
	return splitList(strings.Trim(t.text(name), "[]"))
}

func (t *tool) duration(name string) time.Duration {
	d, _ := time.ParseDuration(t.text(name)) // a flag of that kind has one
	return d
}

func (t *tool) given(name string) bool { return t.set.Changed(name) }

// say prints a line.
func (t *tool) say(format string, args ...any) { fmt.Fprintf(t.Stdout, format+"\n", args...) }

// warn prints a warning as klog does.
func (t *tool) warn(format string, args ...any) {
	fmt.Fprintf(t.Stderr, "W%s %7d kubeadm.go:1] %s\n", t.Now().UTC().Format("0102 15:04:05.000000"), 1000, fmt.Sprintf(format, args...))
}

// note prints a line that the real kubeadm does not.
func (t *tool) note(format string, args ...any) { fmt.Fprintf(t.Stderr, "lab: "+format+"\n", args...) }
