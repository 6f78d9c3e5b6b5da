// Command dev serves the site out of the repository while it is written: `make
// dev` runs it at the root of the repository.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"syscall"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
	"quorumlab/server/site/dev"
	"quorumlab/server/site/kit"
	"quorumlab/server/verify/verdict"
)

func main() {
	parts := kit.Options{Locale: "en"}
	var address, own string
	flag.StringVar(&parts.Root, "root", ".", "repository root")
	flag.StringVar(&parts.Lab, "lab", "dist/lab.wasm", "path of lab.wasm")
	flag.StringVar(&parts.Tools, "tools", "dist/tools.wasm", "path of tools.wasm")
	flag.StringVar(&address, "addr", "127.0.0.1:8080", "HOST:PORT to listen on")
	flag.StringVar(&own, "content", "", "directory with your own lessons/ and exercises/ to add to the course")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx, parts, address, own); err != nil {
		fmt.Fprintln(os.Stderr, "dev:", err)
		os.Exit(1)
	}
}

func log(format string, args ...any) { fmt.Fprintf(os.Stderr, "dev: "+format+"\n", args...) }

func run(ctx context.Context, parts kit.Options, address, own string) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	parts.Notices = noticesOnce(parts.Root)
	parts.Preludes = func(wasm []byte) ([]build.Recorded, error) {
		return kit.RecordPreludes(wasm, filepath.Join(parts.Root, "dist/cache"))
	}
	folders := []string{"content", "exercises", "static/src", "static/css", "static/templates", "static/public"}
	for i := range folders {
		folders[i] = filepath.Join(parts.Root, folders[i])
	}
	if own != "" {
		folders = append(folders, own)
	}
	changes, err := dev.Watch(ctx, folders...)
	if err != nil {
		return err
	}
	workshop := &dev.Workshop{
		Kit:    func() (*build.Kit, error) { return kit.Make(parts) },
		Course: func(k *build.Kit) (*build.Built, error) { return build.Site(course(k, parts.Root, own)) },
		Static: filepath.Join(parts.Root, "static"),
		Log:    log,
	}
	workshop.Change()
	go func() {
		for files := range changes {
			workshop.Change(files...)
		}
	}()
	log("serving http://%s/; pages reload when you save a file", listener.Addr())
	s := &http.Server{Handler: server.New(server.Config{Static: workshop, Judge: noJudge})}
	go func() {
		<-ctx.Done()
		_ = s.Close() // pages wait for news without an end
	}()
	if err := s.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}

// course is that of the repository, and an own one beside it, uncompressed.
func course(k *build.Kit, root, own string) build.Options {
	o := build.Options{
		Kit:       k,
		Lessons:   []content.Folder{{FS: coursefs.Dir(filepath.Join(root, "content")), Name: "content"}},
		Exercises: []exercises.Folder{{FS: coursefs.Dir(filepath.Join(root, "exercises")), Name: "exercises"}},
		Earlier:   true,
	}
	if own != "" {
		lessons, all := filepath.Join(own, "lessons"), filepath.Join(own, "exercises")
		o.Lessons = append(o.Lessons, content.Folder{FS: coursefs.Dir(lessons), Name: lessons, Own: true})
		o.Exercises = append(o.Exercises, exercises.Folder{FS: coursefs.Dir(all), Name: all})
	}
	return o
}

// noticesOnce asks for the notices only when other packages are bundled: it
// takes Go a second to tell what is linked.
func noticesOnce(root string) func(packages []string) ([]site.Notice, error) {
	var last []string
	var notices []site.Notice
	return func(packages []string) ([]site.Notice, error) {
		if notices != nil && slices.Equal(last, packages) {
			return notices, nil
		}
		var err error
		notices, err = site.CollectNotices(root, packages)
		last = slices.Clone(packages)
		return notices, err
	}
}

func noJudge(context.Context, string, func() (*recording.Recording, error)) (any, error) {
	return nil, &verdict.Error{Code: verdict.CodeNotHere, Message: "`make dev` does not grade recordings. Use `make " +
		"run` or `quorumlab grade RECORDING`."}
}
