// Package kubectl is kubectl, held to recordings of the real one. A command is a file that
// adds itself to commands; what all of them need is in factory.go (the server), find.go (the
// objects that a command is about), sources.go (-f), output.go (-o) and errors.go.
package kubectl

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube"
	"quorumlab/lab/kube/kubeconfig"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/shell"
	"quorumlab/lab/network"
)

// group is a heading of kubectl's help with its commands in order.
type group struct {
	title    string
	commands []maker
}

// maker makes a command for one call.
type maker func(*factory) *cobra.Command

// commands are all there are, in the order of kubectl's help; "Did you mean this?" keeps it.
var commands = []group{
	{"Basic Commands (Beginner)", []maker{
		create,
		expose,
		run,
		sets,
	}},
	{"Basic Commands (Intermediate)", []maker{
		explain,
		get,
		edit,
		deletes,
	}},
	{"Deploy Commands", []maker{
		rollout,
		scale,
		autoscale,
	}},
	{"Cluster Management Commands", []maker{
		certificate,
		clusterInfo,
		top,
		cordon,
		uncordon,
		drain,
		taint,
	}},
	{"Troubleshooting and Debugging Commands", []maker{
		describe,
		logs,
		attach,
		execute,
		portForward,
		proxy,
		copies,
		auth,
		debug,
		events,
	}},
	{"Advanced Commands", []maker{
		diff,
		apply,
		patch,
		replace,
		wait,
		kustomization,
	}},
	{"Settings Commands", []maker{
		label,
		annotate,
		completion,
	}},
	{"Subcommands provided by plugins", nil},
	{"Other Commands", []maker{
		alpha,
		apiResources,
		apiVersions,
		config,
		plugin,
		version,
	}},
}

// absent is a command that kubectl has and the lab has not. It says what to type instead.
func absent(name, short, instead string) maker {
	return func(*factory) *cobra.Command {
		return &cobra.Command{Use: name, Short: short, DisableFlagParsing: true, RunE: func(*cobra.Command, []string) error {
			return fmt.Errorf("the lab does not simulate kubectl %s; try: %s", name, instead)
		}}
	}
}

// direct are the commands that name a missing context in words of their own.
const direct = " version cluster-info api-resources api-versions whoami can-i apply node pod "

// CommandAnswered is kubectl on a host. It reports each request when it has ended, with its error or refusal,
// and with the answer, which is nil if none arrived.
func CommandAnswered(from *network.Host, ended func(*kubeconfig.Context, *rest.Request, *rest.Answer, error)) shell.Command {
	return command(from, func(at *kubeconfig.Context) conn { return observed{dial(from)(at), at, ended} })
}

type observed struct {
	conn
	at    *kubeconfig.Context
	ended func(*kubeconfig.Context, *rest.Request, *rest.Answer, error)
}

func (o observed) Ask(ctx context.Context, r *rest.Request) (*rest.Answer, error) {
	answer, err := o.conn.Ask(ctx, r)
	if err == nil {
		o.ended(o.at, r, answer, answer.Refusal())
	} else {
		o.ended(o.at, r, nil, err)
	}
	return answer, err
}

// CommandVia is kubectl without a network: every request goes to the Asker that connect returns.
func CommandVia(connect func(*kubeconfig.Context) rest.Asker) shell.Command {
	return command(nil, func(at *kubeconfig.Context) conn { return nopCloser{connect(at)} })
}

type nopCloser struct{ rest.Asker }

func (nopCloser) Close() {}

// startup is how long kubectl takes to start. Without it, a command would race with the controllers that the previous
// command has woken. The real one takes about 100 ms, and they need less than 20.
const startup = 20 * time.Millisecond

func command(from *network.Host, open func(*kubeconfig.Context) conn) shell.Command {
	return func(p *shell.Process) (code int) {
		defer kube.ContainPanic(func(why string) {
			fmt.Fprintf(p.Stderr, "panic: %s\n\ngoroutine 1 [running]:\n", why)
			code = 2
		})
		if from != nil {
			_ = p.Sleep(startup) // after Ctrl-C, the command ends with its usual message
		}
		f := &factory{Process: p, from: from, open: open}
		defer f.close()
		root := f.root()
		if code, ran := f.plugged(root); ran {
			return code
		}
		c, err := root.ExecuteContextC(p.Ctx)
		if missing, ok := err.(*kubeconfig.Missing); ok && (strings.Contains(direct, " "+c.Name()+" ") || c.Flags().Changed("raw")) {
			err = fmt.Errorf("context %q does not exist", missing.Name)
		}
		return f.exit(err)
	}
}

func (f *factory) root() *cobra.Command {
	cobra.EnablePrefixMatching = false // etcd's tools have it on
	root := &cobra.Command{
		Use: "kubectl", Short: "kubectl controls the Kubernetes cluster manager",
		Long:          "kubectl controls the Kubernetes cluster manager.\n\n Find more information at: https://kubernetes.io/docs/reference/kubectl/",
		SilenceErrors: true, SilenceUsage: true,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	f.top = root
	f.flags(root.PersistentFlags())
	for _, g := range commands {
		root.AddGroup(&cobra.Group{ID: g.title, Title: g.title})
		for _, make := range g.commands {
			c := make(f)
			c.GroupID = g.title
			f.inOrder = append(f.inOrder, c)
			root.AddCommand(c)
		}
	}
	root.AddCommand(options(f))
	root.CompletionOptions.DisableDefaultCmd = true
	root.SetArgs(append([]string{}, f.Args[1:]...))
	root.SetIn(f.Stdin)
	root.SetOut(f.Stderr) // what cobra says itself, such as that a flag is deprecated
	root.SetErr(f.Stderr)
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error { return &misuse{c, err, "--help' for usage."} })
	root.SetHelpFunc(func(c *cobra.Command, _ []string) { f.help(c) })
	root.SetHelpCommand(&cobra.Command{Use: "help [command]", Hidden: true, RunE: func(_ *cobra.Command, args []string) error {
		c, _, err := root.Find(args)
		if err != nil {
			fmt.Fprintf(f.Stderr, "Unknown help topic [`%s`]\n\n\n", strings.Join(args, " "))
			root.Long, root.Short, root.Annotations = "", "", map[string]string{toError: "yes"}
			return root.Help()
		}
		return c.Help()
	}})
	return root
}

// toError annotates a command whose help is an error.
const toError = "stderr"

// family is a command that only has others below it: called alone, it shows its help and fails.
func family(c *cobra.Command, below ...*cobra.Command) *cobra.Command {
	c.AddCommand(below...)
	c.RunE = func(c *cobra.Command, args []string) error {
		if len(args) > 0 {
			return wrong(c, "unknown command %q", strings.Join(args, " "))
		}
		if name := c.Name(); name != "rollout" { // the real one prints it as if it was asked for
			c.Annotations = map[string]string{toError: "yes"}
		}
		_ = c.Help() // it only prints
		return errSaid
	}
	return c
}

// misuse is a mistake on the command line, after which kubectl names the command's help.
type misuse struct {
	command *cobra.Command
	error
	how string
}

// wrong is a mistake that a command finds in its arguments.
func wrong(c *cobra.Command, format string, args ...any) error {
	return &misuse{c, fmt.Errorf(format, args...), "-h' for help and examples"}
}

// errSaid ends kubectl with 1 when everything has been said.
var errSaid = errors.New("")

// exit prints an error as kubectl does and gives the exit code.
func (f *factory) exit(err error) int {
	var wrong *misuse
	var code ended
	switch {
	case f.Ctx.Err() != nil && f.minds:
		return 1
	case f.Ctx.Err() != nil:
		return 130
	case err == nil:
		return 0
	case errors.Is(err, shell.ErrPipe):
		return shell.ExitPipe
	case err.Error() == "": // errSaid, also together with nothing else
	case errors.As(err, &code):
		fmt.Fprintln(f.Stderr, err)
		return int(code)
	case errors.As(err, &wrong):
		fmt.Fprintf(f.Stderr, "error: %v\nSee '%s %s\n", wrong.error, wrong.command.CommandPath(), wrong.how)
		f.Misused()
	default:
		fmt.Fprintln(f.Stderr, strings.TrimSuffix(f.words(err), "\n"))
		if strings.HasPrefix(err.Error(), "unknown command ") {
			f.Misused()
		}
	}
	if err.Error() == "" {
		return 1
	}
	return max(1, f.fails)
}
