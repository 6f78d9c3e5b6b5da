package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/internal/course/coursefs"
	"quorumlab/server/site/build"
	"quorumlab/server/site/course"
	"quorumlab/server/site/dev"
)

// checkWatch validates the flags that accompany --watch.
func checkWatch(dir string, hasWorkshops bool) error {
	switch {
	case dir == "":
		return errors.New("--watch requires --content DIR")
	case hasWorkshops:
		return errors.New("--watch cannot be used with --data, --database or $" + DatabaseVariable + ": every save " +
			"would reload your learners' pages, and a workshop keeps the version of an exercise that was added to it. " +
			"Write with --watch, then restart without it to teach")
	}
	if err := coursefs.CheckDir(dir); err != nil {
		return fmt.Errorf("--content: %w", err)
	}
	return nil
}

// WatchCourse serves the course in dir, or its errors, and rebuilds it after each change until ctx ends. It passes the
// exercises of each successful build to grade before any page has them. public may be nil.
func WatchCourse(
	ctx context.Context, source *course.LabSource, dir string, public *url.URL, grade func(*course.Known), log *slog.Logger,
) (http.Handler, error) {
	// The rest of dir may hold anything, even this server's log.
	changes, err := dev.WatchOptional(ctx, filepath.Join(dir, "lessons"), filepath.Join(dir, "exercises"))
	if err != nil {
		return nil, fmt.Errorf("--watch: %w", err)
	}
	if public == nil {
		public = &url.URL{}
	}
	setups := newSetupChecker(ctx, source)
	preview := &dev.Workshop{
		Subpath: public.Path,
		Log:     func(format string, args ...any) { log.Info("watch", "result", fmt.Sprintf(format, args...)) },
		Kit:     func() (*build.Kit, error) { return nil, nil }, // ownCourse.build uses the embedded one
		Course: func(*build.Kit) (*build.Built, error) {
			return buildPreview(ctx, setups, dir, public.String(), grade)
		},
	}
	preview.Change()
	go func() {
		for files := range changes {
			files = slices.DeleteFunc(files, isSwapFile)
			if len(files) > 0 {
				preview.Change(files...)
			}
		}
	}()
	return preview, nil
}

// isSwapFile recognizes what Vim and Emacs write during typing. A build for it would delay the build for the save.
func isSwapFile(name string) bool {
	return strings.HasSuffix(name, ".swp") || strings.Contains(filepath.Base(name), "#")
}

// buildPreview does not compress the site, which would take a third of the time.
func buildPreview(
	ctx context.Context, setups *setupChecker, dir, siteURL string, grade func(*course.Known),
) (*build.Built, error) {
	own, err := course.Open(dir)
	if err != nil {
		return nil, err
	}
	built, err := own.Build(build.Options{Earlier: true, URL: siteURL})
	if err != nil {
		return nil, cmp.Or(errors.Unwrap(err), err) // the page has its own heading
	}
	if err := setups.check(ctx, own); err != nil {
		return nil, err
	}
	known, err := own.Known()
	if err != nil {
		return nil, err
	}
	grade(known)
	return built, nil
}
