package cli

import (
	_ "embed"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/server/site/course"
)

//go:embed skeleton.md
var lessonSkeleton string

func newLessonCommand() *cobra.Command {
	var title string
	cmd := &cobra.Command{
		Use:   "new [flags] DIR",
		Short: "Create a lesson from a working template",
		Long: "new creates DIR with a small lesson that already passes\n" +
			"`quorumlab lesson check DIR`. DIR must not exist yet. Create it as\n" +
			"COURSE/lessons/NAME, where `quorumlab serve --content COURSE` finds it.",
		Example: "  quorumlab lesson new course/lessons/our-backups --title 'Our backups'\n" +
			"  quorumlab serve --content course",
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			dir := filepath.Clean(args[0])
			absolute, err := filepath.Abs(dir)
			if err != nil {
				return err
			}
			if err := writeLesson(dir, strings.TrimSpace(title)); err != nil {
				return err
			}
			fmt.Fprintf(cmd.OutOrStdout(), "Created %s. Edit it, then run quorumlab lesson check %s\n",
				filepath.Join(dir, "lesson.md"), dir)
			id, parent := filepath.Base(dir), filepath.Base(filepath.Dir(absolute))
			if parent != course.OwnFolder && parent != "content" {
				fmt.Fprintf(cmd.ErrOrStderr(), "note: to serve this lesson, move it to COURSE/lessons/%s\n", id)
			}
			if _, err := fs.Stat(content.Embedded(), id+"/lesson.md"); err == nil {
				fmt.Fprintf(cmd.ErrOrStderr(), "note: this lesson replaces the built-in lesson %s\n", id)
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&title, "title", "", "title of the lesson (default: derived from the directory name)")
	return cmd
}

func writeLesson(dir, title string) error {
	if _, err := os.Lstat(dir); err == nil {
		return fmt.Errorf("%s already exists", dir)
	} else if !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("cannot create %s: %w", dir, errors.Unwrap(err))
	}
	id, file := filepath.Base(dir), filepath.Join(dir, "lesson.md")
	if title == "" {
		title = strings.ToUpper(id[:1]) + strings.ReplaceAll(id[1:], "-", " ")
	}
	fields := strings.NewReplacer("TITLE", strconv.Quote(title), "ORDER", strconv.Itoa(nextOrder(filepath.Dir(dir))))
	text := []byte(fields.Replace(lessonSkeleton))
	if _, err := content.Read(id, file, text, true); err != nil { // an invalid ID or title
		return err
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	return os.WriteFile(file, text, 0o666)
}

// nextOrder returns a position after the built-in lessons and those in dir, because two lessons cannot share one.
func nextOrder(dir string) int {
	last, files := 99, coursefs.Dir(dir)
	for _, id := range course.LessonIDs(files) {
		// An error in another lesson is for lesson check to report.
		text, _ := fs.ReadFile(files, id+"/lesson.md")
		lesson, _ := content.Read(id, id, text, true)
		last = max(last, lesson.Order)
	}
	return last + 1
}
