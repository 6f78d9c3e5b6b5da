package main

import (
	"bytes"
	"encoding/gob"
	"errors"
	"fmt"
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"slices"
	"strings"

	"github.com/andybalholm/brotli"
	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"
)

const modulePath = "quorumlab"

// api has the export data of each package that others can import. A release's file is this, in gob and brotli.
type api []exportedPackage

type exportedPackage struct {
	Path string
	Data []byte
}

// load compiles the module in a directory.
func load(dir string) (api, error) {
	config := &packages.Config{Dir: dir, Mode: packages.NeedName | packages.NeedTypes}
	loaded, err := packages.Load(config, "./...")
	if err != nil {
		return nil, err
	}
	if packages.PrintErrors(loaded) > 0 {
		return nil, fmt.Errorf("%s does not compile", dir)
	}
	var all api
	for _, pkg := range loaded {
		if pkg.Name == "main" || slices.Contains(strings.Split(pkg.PkgPath, "/"), "internal") {
			continue
		}
		var data bytes.Buffer
		// An empty file set leaves out source positions, which the comparison does not use.
		if err := gcexportdata.Write(&data, token.NewFileSet(), pkg.Types); err != nil {
			return nil, fmt.Errorf("%s: %w", pkg.PkgPath, err)
		}
		all = append(all, exportedPackage{pkg.PkgPath, data.Bytes()})
	}
	return all, nil
}

// module decodes each package on its own, as the apidiff command does.
func (a api) module() (*apidiff.Module, error) {
	module := &apidiff.Module{Path: modulePath}
	for _, exported := range a {
		imports := map[string]*types.Package{}
		pkg, err := gcexportdata.Read(bytes.NewReader(exported.Data), token.NewFileSet(), imports, exported.Path)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", exported.Path, err)
		}
		module.Packages = append(module.Packages, pkg)
	}
	return module, nil
}

// store writes the API of a commit to a file.
func store(commit, file string) error {
	dir, err := os.MkdirTemp("", "quorumlab-api-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	unpack := exec.Command("bash", "-o", "pipefail", "-c", `git archive "$0" | tar -x -C "$1"`, commit, dir)
	if out, err := unpack.CombinedOutput(); err != nil {
		return fmt.Errorf("%s is missing, and its commit cannot be read: %w\n%s", file, err, out)
	}
	released, err := load(dir)
	if err != nil {
		return err
	}
	var packed bytes.Buffer
	w := brotli.NewWriterOptions(&packed, brotli.WriterOptions{Quality: 9, LGWin: 24})
	if err := errors.Join(gob.NewEncoder(w).Encode(released), w.Close()); err != nil {
		return err
	}
	return os.WriteFile(file, packed.Bytes(), 0o666)
}

func read(file string) (released api, err error) {
	packed, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if err := gob.NewDecoder(brotli.NewReader(bytes.NewReader(packed))).Decode(&released); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return released, nil
}
