// Command buildsite makes the site: `make site` runs it at the root of the
// repository.
package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"quorumlab/internal/course/content"
	"quorumlab/internal/course/coursefs"
	"quorumlab/internal/course/exercises"
	"quorumlab/server/site"
	"quorumlab/server/site/build"
	"quorumlab/server/site/kit"
)

type options struct {
	kit                    kit.Options
	out, embed, cache, url string
	quick, local, limits   bool
	netlify                bool
}

func main() {
	var o options
	var file string
	flag.StringVar(&o.kit.Root, "root", ".", "repository root")
	flag.StringVar(&o.kit.Lab, "lab", "dist/lab.wasm", "path of lab.wasm")
	flag.StringVar(&o.kit.Tools, "tools", "dist/tools.wasm", "path of tools.wasm")
	flag.StringVar(&o.kit.Locale, "locale", "en",
		"language of the site; en-XA reveals strings that are missing from the catalog")
	flag.StringVar(&o.out, "out", "dist/site", "output directory for static hosting, which is overwritten (empty to skip)")
	flag.StringVar(&o.embed, "embed", "server/site/dist", "output directory for embedding in the binary (empty to skip)")
	flag.StringVar(&o.cache, "cache", "dist/cache", "cache directory for compressed files")
	flag.BoolVar(&o.quick, "quick", false, "compress large files in seconds instead of minutes; they are 20% larger")
	flag.BoolVar(&o.local, "local", false, "skip what only helps on slow networks: strong compression, recorded startups")
	flag.BoolVar(&o.limits, "limits", false, "fail instead of warning when a size limit is exceeded")
	flag.BoolVar(&o.netlify, "netlify", false, "fail if the site that is published at -url has a lab that this one lacks")
	flag.StringVar(&o.url, "url", "http://127.0.0.1:8080", "address of the site, for its sitemap")
	flag.StringVar(&file, "pack", "", "only compress this lab.wasm into the cache and check its size")
	flag.Parse()
	var err error
	if file != "" {
		err = packFile(file, o.packer())
	} else {
		err = o.makeSite()
	}
	if err != nil {
		log("%v", err)
		os.Exit(1)
	}
}

func log(format string, args ...any) { fmt.Fprintf(os.Stderr, "site: "+format+"\n", args...) }

func (o *options) packer() build.Packer {
	switch {
	case o.local:
		return build.QuickCached(o.cache)
	case o.quick:
		return build.Hasty(o.cache, log)
	}
	return build.Best(o.cache, log)
}

func packFile(name string, pack build.Packer) error {
	data, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	br, _, err := pack(site.File{Path: name, SHA256: fmt.Sprintf("%x", sha256.Sum256(data))}, data)
	if err != nil {
		return err
	}
	return build.CheckPacked(int64(len(br)), log)
}

func (o *options) makeSite() error {
	start := time.Now()
	if o.netlify {
		if err := o.checkPublishedLabs(); err != nil {
			return err
		}
	}
	o.kit.Notices = func(packages []string) ([]site.Notice, error) { return site.CollectNotices(o.kit.Root, packages) }
	if !o.local {
		o.kit.Preludes = func(wasm []byte) ([]build.Recorded, error) { return kit.RecordPreludes(wasm, o.cache) }
	}
	k, err := kit.Make(o.kit)
	if err != nil {
		return err
	}
	built, err := build.Site(build.Options{
		Kit:       k,
		Lessons:   []content.Folder{{FS: coursefs.Dir(filepath.Join(o.kit.Root, "content")), Name: "content"}},
		Exercises: []exercises.Folder{{FS: coursefs.Dir(filepath.Join(o.kit.Root, "exercises")), Name: "exercises"}},
		Earlier:   true,
		URL:       strings.TrimSuffix(o.url, "/"),
		Pack:      o.packer(),
	})
	if err != nil {
		return err
	}
	if !o.local { // the limits apply to strongly compressed files
		err := errors.Join(built.CheckWeight(log), built.CheckLab(o.quick && !build.Known(o.cache, k.Lab.SHA256), log))
		if err != nil && o.limits {
			return err
		} else if err != nil {
			log("warning: %v", err)
		}
	}
	if err := o.write(built); err != nil {
		return err
	}
	log("built in %.1f s", time.Since(start).Seconds())
	return nil
}

func (o *options) checkPublishedLabs() error {
	wasm, err := os.ReadFile(o.kit.Lab)
	if err != nil {
		return err
	}
	labs := []string{fmt.Sprintf("%x", sha256.Sum256(wasm))}
	for _, lab := range site.EarlierLabs() {
		labs = append(labs, lab.SHA256)
	}
	note, err := checkPublishedLabs(context.Background(), strings.TrimSuffix(o.url, "/"), labs, os.Getenv)
	if err == nil {
		log("%s", note)
	}
	return err
}

func (o *options) write(built *build.Built) error {
	if o.out != "" {
		if err := os.RemoveAll(o.out); err != nil {
			return err
		}
		if err := built.Write(context.Background(), o.out); err != nil {
			return err
		}
	}
	if o.embed == "" {
		return nil
	}
	return built.Embed(o.embed)
}
