// Command checkapi fails if the exported Go API is incompatible with that of a release in server/released.
// .ci/api-exceptions lists the accepted differences. .ci/api has the API of each release; a missing one is stored first.
package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/exp/apidiff"
)

func main() {
	if err := check(); err != nil {
		fmt.Fprintln(os.Stderr, "checkapi:", err)
		os.Exit(1)
	}
}

func check() error {
	releases, err := filepath.Glob("server/released/*/release.json")
	if err != nil || len(releases) == 0 {
		return errors.New("found no releases; run it in the top directory")
	}
	exceptions, err := os.ReadFile(".ci/api-exceptions")
	if err != nil {
		return err
	}
	current, err := load(".")
	if err != nil {
		return err
	}
	var broken error
	for _, about := range releases {
		release := filepath.Base(filepath.Dir(about))
		findings, err := compare(release, current)
		if err != nil {
			return err
		}
		findings = slices.DeleteFunc(findings, func(finding string) bool { return isAccepted(finding, string(exceptions)) })
		if len(findings) == 0 {
			fmt.Printf("The exported API is compatible with %s.\n", release)
			continue
		}
		fmt.Println("FAIL", strings.Join(findings, "\nFAIL "))
		broken = errors.New("code written against a release would no longer compile; see docs/host/releases.md")
	}
	return broken
}

// compare returns the incompatible changes since a release, each prefixed with the release.
func compare(release string, current api) (findings []string, err error) {
	file := ".ci/api/" + release + ".br"
	if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
		if err := store(release, file); err != nil {
			return nil, err
		}
		fmt.Printf("NOTE Stored the API of %s. Commit %s.\n", release, file)
	}
	released, err := read(file)
	if err != nil {
		return nil, err
	}
	before, errBefore := released.module()
	now, errNow := current.module()
	if err := errors.Join(errBefore, errNow); err != nil {
		return nil, err
	}
	for _, change := range apidiff.ModuleChanges(before, now).Changes {
		if !change.Compatible && !isAlias(change.Message) {
			findings = append(findings, release+" "+change.Message)
		}
	}
	return findings, nil
}

// isAccepted reports whether a finding starts with a line of the exceptions.
func isAccepted(finding, exceptions string) bool {
	return slices.ContainsFunc(strings.Split(exceptions, "\n"), func(line string) bool {
		return line != "" && strings.HasPrefix(finding, line)
	})
}

var (
	changed     = regexp.MustCompile(`^\./server/(class|crowd)\.([^:]*): changed from (.*) to (.*)$`)
	workshopDir = regexp.MustCompile(`^quorumlab/server/internal/workshop[a-z/]*\.`)
)

// isAlias recognizes what apidiff reports for a type of server/class that became an alias or whose target moved, and
// for an unchanged signature that uses one. server/class/aliases_test.go checks their fields and methods.
func isAlias(message string) bool {
	match := changed.FindStringSubmatch(message)
	if match == nil {
		return false
	}
	pkg, name, from, to := match[1], match[2], match[3], match[4]
	if pkg == "crowd" {
		return from == to && strings.Contains(from, "/server/class.")
	}
	isNamed := func(typ string) bool { return workshopDir.ReplaceAllString(typ, "") == name }
	return from == to || isNamed(from) && isNamed(to)
}
