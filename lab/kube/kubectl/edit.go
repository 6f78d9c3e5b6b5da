package kubectl

//lint:file-ignore ST1005 kubectl's own words

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/lab/kube/object"
)

const editHead = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`

func edit(f *factory) *cobra.Command {
	q, w := &query{}, &change{}

	c := &cobra.Command{Use: "edit (RESOURCE/NAME | -f FILENAME)", Short: "Edit a resource on the server", RunE: func(c *cobra.Command, args []string) error {
		q.args = args
		if err := f.begin(w); err != nil {
			return err
		}
		items, err := f.find(c.Context(), q)
		if len(items) == 0 && err == nil {
			return errors.New("edit cancelled, no objects found")
		}
		return each(items, err, func(i *item) error {
			// What comes of a file is edited as the server has it.
			if i.source != "" {
				if i.object, err = f.client().Get(c.Context(), i.Type, i.namespace, i.name); err != nil {
					return err
				}
			}
			return f.edit(c, w, i, w.format == "json")
		})
	}}
	w.flags(c.Flags(), "kubectl-edit")
	w.validates(c.Flags())
	w.saves(c.Flags())
	q.sources.flags(c.Flags(), "to use to edit the resource")
	c.Flags().Bool("windows-line-endings", false, "Defaults to the line ending native to your platform.")
	return c
}

// editor is the command that people have chosen, or vi.
func (f *factory) editor() []string {
	words := strings.Fields(cmp.Or(f.Getenv("KUBE_EDITOR"), f.Getenv("EDITOR")))
	if len(words) == 0 {
		return []string{"vi"}
	}
	return words
}

// edit lets somebody change one object.
func (f *factory) edit(c *cobra.Command, w *change, i *item, json bool) error {
	return f.rewrite(w, i, typed(i.Type, i.object), json, editHead, func(text string) error { return f.save(c, w, i, text) })
}

// rewrite lets somebody change what an object says, again while save refuses it.
func (f *factory) rewrite(w *change, i *item, o object.Object, json bool, top string, save func(text string) error) error {
	format, _ := f.printer(&output{format: "yaml"}, false)
	end := ".yaml"
	if json {
		format, _ = f.printer(&output{format: "json"}, false)
		end = ".json"
	}
	var body strings.Builder
	if err := format(&body, o); err != nil {
		return err
	}
	name := fmt.Sprintf("/tmp/kubectl-edit-%d%s", f.Now().UnixNano()/1000%1e10, end)
	text, head := body.String(), top
	var refused error
	for {
		if err := f.FS.WriteFile(name, []byte(head+text), 0o600); err != nil {
			return err
		}
		command := append(f.editor(), name)
		if code, err := f.Attach(command); err != nil {
			return fmt.Errorf("unable to launch the editor %q: %w", command[0], err)
		} else if code != 0 {
			_ = f.FS.Remove(name) // a file of our own
			return fmt.Errorf("there was a problem with the editor %q", command[0])
		}
		saved, err := f.FS.ReadFile(name)
		if err != nil {
			return err
		}
		edited := uncommented(string(saved))
		if edited == text || strings.TrimSpace(edited) == "" {
			if refused != nil {
				fmt.Fprintf(f.Stderr, "A copy of your changes has been stored to %q\n", name)
				return errors.New("Edit cancelled, no valid changes were saved.")
			}
			_ = f.FS.Remove(name) // a file of our own
			_, err := io.WriteString(f.Stderr, "Edit cancelled, no changes made.\n")
			return err
		}
		if refused = save(edited); refused == nil {
			_ = f.FS.Remove(name) // a file of our own
			return f.done(&w.output, i, "edited")
		}
		why := strings.ReplaceAll(strings.TrimPrefix(refused.Error(), "error: "), "\n", "\n# ")
		text, head = edited, top+fmt.Sprintf("# %s %q was not valid:\n# * %s\n#\n", i.Name(), i.name, why)
	}
}

// save sends the differences between an object and what somebody has made of it.
func (f *factory) save(c *cobra.Command, w *change, i *item, text string) error {
	o, err := edited(text, typed(i.Type, i.object))
	if err != nil {
		return err
	}
	shown := i.object.Clone()
	shown.Remove("metadata", "managedFields")
	_, err = f.patch(c.Context(), w, i, "", object.MergePatchType, object.Encode(difference(shown, o)))
	return err
}

// edited reads what somebody has made of an object, which must still be about the same.
func edited(text string, was object.Object) (object.Object, error) {
	v, err := object.ParseYAML([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("The edited file had a syntax error: %w", err)
	}
	m, ok := v.(object.Map)
	if !ok {
		return nil, errors.New("The edited file had a syntax error: it has no object")
	}
	o := object.Object(m)
	if o.Name() != was.Name() || o.Kind() != was.Kind() || o.APIVersion() != was.APIVersion() || o.Namespace() != was.Namespace() {
		return nil, errors.New("At least one of apiVersion, kind and name was changed")
	}
	return o, nil
}

// uncommented leaves out lines that begin with #.
func uncommented(text string) string {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "#") {
			b.WriteString(line)
		}
	}
	return b.String()
}
