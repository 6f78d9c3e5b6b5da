package cli

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/internal/course/exercises"
	"quorumlab/internal/readable"
	"quorumlab/lab/recording"
	"quorumlab/server/site/course"
)

// exerciseID is what a folder of an exercise may be called: part of addresses.
var exerciseID = regexp.MustCompile(`^[a-z][a-z0-9]*(-[a-z0-9]+)*$`)

// skeletons are exercises that pass their check unchanged, so that an author starts from something that works.
//
//go:embed skeletons
var skeletons embed.FS

// writeSkeleton creates an exercise for a topology, or for a plain etcd cluster if that is empty.
func writeSkeleton(dir, title, topology string, incident bool) error {
	name := "skeletons/etcd"
	if incident {
		name = "skeletons/incident"
	} else if topology == recording.Bare {
		name = "skeletons/bare"
	} else if topology != "" {
		name = "skeletons/kubernetes"
	}
	files, err := fs.Sub(skeletons, name)
	if err != nil {
		return err
	}
	text, err := fs.ReadFile(files, "exercise.yaml")
	if err != nil {
		return err
	}
	if err := os.CopyFS(dir, files); err != nil {
		return err
	}
	filled := strings.NewReplacer("TITLE", fmt.Sprintf("%q", title), "TOPOLOGY", topology).Replace(string(text))
	return os.WriteFile(filepath.Join(dir, "exercise.yaml"), []byte(filled), 0o666)
}

func newExerciseCommand(source *course.LabSource) *cobra.Command {
	from := fromRun{source: source}
	var title, topology string
	var incident bool
	cmd := &cobra.Command{
		Use:   "new [flags] DIR",
		Short: "Create an exercise from a working template or from a run",
		Long: "new creates DIR with a small exercise: steps, a task, a solution and two wrong\n" +
			"attempts. The exercise already passes `quorumlab exercise check DIR`, so you can\n" +
			"edit it in small steps and check it after each one. DIR must not exist yet.\n\n" +
			"With --from, the exercise repeats a run in which you broke a cluster, ran\n" +
			"`lab mark` and repaired it. The commands before the mark become its setup, and\n" +
			"those after it its solution. What was false at the mark and true at the end\n" +
			"becomes its goals. If the setup or the solution fails with some seed, or doing\n" +
			"nothing passes, new still writes DIR, says why and exits with status 1.",
		Example: "  quorumlab exercise new course/exercises/lose-a-disk --title 'Lose a disk'\n" +
			"  quorumlab exercise check course/exercises/lose-a-disk\n" +
			"  quorumlab exercise new course/exercises/our-outage --from run.json",
		Args: func(cmd *cobra.Command, args []string) error {
			err := cobra.ExactArgs(1)(cmd, args)
			if len(args) == 2 && filepath.Ext(args[1]) == ".json" {
				return fmt.Errorf("%w; to convert a saved run, put --from before its name", err)
			}
			return err
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			dir := args[0]
			id := filepath.Base(filepath.Clean(dir))
			if !exerciseID.MatchString(id) {
				return fmt.Errorf("%s: the name must consist of lowercase letters, digits and hyphens, and start with a letter, such as "+
					"lose-a-disk", dir)
			}
			if _, err := os.Lstat(dir); err == nil {
				return fmt.Errorf("%s already exists", dir)
			} else if !errors.Is(err, fs.ErrNotExist) {
				return fmt.Errorf("cannot create %s: %w", dir, errors.Unwrap(err))
			}
			if _, err := fs.Stat(exercises.Embedded(), id+"/exercise.yaml"); err == nil {
				cmd.PrintErrf("note: %s will replace the built-in exercise of that name; to keep both, rename it\n", dir)
			}
			if char, at := readable.FindControl(title); at >= 0 {
				return fmt.Errorf("--title: remove the control character %U", char)
			}
			if title = strings.TrimSpace(title); title == "" {
				title = strings.ToUpper(id[:1]) + strings.ReplaceAll(id[1:], "-", " ")
			}
			if cmd.Flags().Changed("from") {
				if incident || topology != "" {
					return errors.New("--from cannot be used with --topology or --incident; the run defines the cluster")
				}
				return from.create(cmd, filepath.Clean(dir), title)
			}
			if cmd.Flags().Changed("seeds") || cmd.Flags().Changed("lesson") {
				return errors.New("--seeds and --lesson require --from")
			}
			if topology != "" && !slices.Contains(recording.Topologies, topology) {
				return fmt.Errorf("--topology: expected %s, not %q", strings.Join(recording.Topologies, ", "), topology)
			}
			if err := writeSkeleton(dir, title, topology, incident); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "Created %s. Edit it, then run quorumlab exercise check %s\n", dir, dir)
			return nil
		},
	}
	cmd.Flags().StringVar(&title, "title", "", "title of the exercise (default: derived from the directory name)")
	cmd.Flags().StringVar(&topology, "topology", "", "create an exercise with this topology: kubeadm, stacked, external or bare")
	cmd.Flags().BoolVar(&incident, "incident", false, "create the cause of an on-call incident")
	cmd.Flags().StringVar(&from.file, "from", "", "create the exercise from the saved run in `FILE`")
	cmd.Flags().StringVar(&from.lesson, "lesson", "failure-scenarios", "with --from, the `ID` of the lesson that shows it")
	cmd.Flags().IntVar(&from.seeds, "seeds", 5, "with --from, the number of seeds to test it with")
	cmd.MarkFlagsMutuallyExclusive("topology", "incident")
	return cmd
}

func schemaCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "schema",
		Short: "Print the JSON Schema of exercise.yaml, for editors",
		Long: "schema prints the JSON Schema of exercise.yaml. Editors that use\n" +
			"yaml-language-server load the schema from the path in the first line of\n" +
			"exercise.yaml. `quorumlab exercise new` sets that path to ../exercise.schema.json.",
		Example: "  quorumlab exercise schema > exercises/exercise.schema.json",
		Args:    NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := cmd.OutOrStdout().Write(exercises.Schema())
			return err
		},
	}
}
