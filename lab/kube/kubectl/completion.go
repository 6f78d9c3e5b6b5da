package kubectl

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/etcd/tool"
	"quorumlab/lab/kube/resource"
	"quorumlab/lab/machine/shell"
)

// completion prints a script for those who load it from their profile. The lab's shell
// completes without one.
func completion(f *factory) *cobra.Command {
	shells := []string{"bash", "zsh", "fish", "powershell"}
	return &cobra.Command{
		Use: "completion SHELL", Short: "Output shell completion code for the specified shell (bash, zsh, fish, or powershell)",
		Example: "  # Load the kubectl completion code for bash into the current shell\n  source <(kubectl completion bash)",
		RunE: func(c *cobra.Command, args []string) error {
			switch {
			case len(args) == 0:
				return wrong(c, "Shell not specified.")
			case len(args) > 1:
				return wrong(c, "too many arguments. Expected only the shell type")
			case !slices.Contains(shells, args[0]):
				return wrong(c, "Unsupported shell type %q.", args[0])
			}
			return f.say("# kubectl completion for %s is already enabled in the lab: press Tab.", args[0])
		},
	}
}

// Completer completes kubectl's commands, flags, types and names. Keys gives keys of etcd with a
// prefix: where the names are.
type Completer struct{ Keys func(prefix string) []string }

// Complete implements shell.Completer.
func (c Completer) Complete(words []string, word string) []string {
	f := &factory{Process: &shell.Process{Args: []string{"kubectl"}}}
	root := f.root()
	at := 1
	for i, w := range words[1:] { // flags of all commands may stand first
		if !strings.HasPrefix(w, "-") && (i == 0 || !takesValue(root, words[i])) {
			at = i + 1
			break
		}
	}
	offers := tool.Offers{Values: values()}
	offers.Values["namespace"] = c.names("namespaces", "", "")
	if word != "" && word[0] == '-' || len(words) > 1 && takesValue(root, words[len(words)-1]) {
		return tool.Complete(root, words, word, offers)
	}
	if len(words) <= at {
		return tool.Complete(root, words, word, offers)
	}
	return c.arguments(root, words[at:], word, offers, words)
}

// takesValue tells whether the next word belongs to a flag.
func takesValue(root *cobra.Command, w string) bool {
	return slices.Contains([]string{"-n", "--namespace", "-o", "--output", "--context", "--kubeconfig", "-f", "--filename", "-l", "--selector", "-s", "--server", "-c", "--container", "-p", "--patch", "-L", "--sort-by"}, w)
}

func values() map[string][]string {
	return map[string][]string{"output": printers(true), "filename": {shell.FileHere}, "kubeconfig": {shell.FileHere}, "dry-run": {"client", "none", "server"}}
}

// arguments offers types and names behind a command: the first that is no flag is a type, but for
// commands that are about one type.
func (c Completer) arguments(root *cobra.Command, words []string, word string, offers tool.Offers, all []string) []string {
	command, _, err := root.Find(words)
	if err != nil || command == root {
		return nil
	}
	if command.HasSubCommands() {
		return tool.Complete(root, all, word, offers)
	}
	depth := len(strings.Fields(command.CommandPath())) - 1
	namespace, given := "default", []string{}
	for i, w := range all {
		if i > 0 && (all[i-1] == "-n" || all[i-1] == "--namespace") {
			namespace = w
		}
		if i > 0 && takesValue(root, all[i-1]) || strings.HasPrefix(w, "-") || i == 0 {
			continue
		}
		given = append(given, w)
	}
	given = given[min(depth, len(given)):]
	kind := map[string]string{"logs": "pods", "exec": "pods", "cordon": "nodes", "uncordon": "nodes", "drain": "nodes"}[command.Name()]
	if kind == "" && len(given) > 0 {
		kind = given[0]
	}
	if before, _, ok := strings.Cut(word, "/"); ok {
		return c.names(before, namespace, before+"/")
	}
	if kind != "" {
		return c.names(kind, namespace, "")
	}
	var types []string
	for _, t := range resource.Types {
		if t.Folder != "-" {
			types = append(types, t.Name())
		}
	}
	return types
}

// names are those of the objects of a type.
func (c Completer) names(kind, namespace, before string) (all []string) {
	t := resource.Find(kind)
	if t == nil || c.Keys == nil {
		return nil
	}
	folder := t.Key(namespace, "")
	for _, key := range c.Keys(folder) {
		all = append(all, fmt.Sprint(before, strings.TrimPrefix(key, folder)))
	}
	return all
}
