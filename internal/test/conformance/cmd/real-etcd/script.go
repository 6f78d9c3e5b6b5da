package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"strings"

	"quorumlab/internal/test/realetcd"
)

const repository = realetcd.Repository(".")

// readScript takes a file, "-" for standard input, or the name of one of the repository's scripts.
func readScript(name string) (*realetcd.Script, error) {
	read := os.ReadFile
	if name == "-" {
		read = func(string) ([]byte, error) { return io.ReadAll(os.Stdin) }
	}
	text, fileErr := read(name)
	if fileErr == nil {
		return realetcd.Parse(name, string(text))
	}
	scripts, err := repository.Select(name)
	if err != nil {
		return nil, errors.Join(fileErr, err)
	}
	if len(scripts) > 1 {
		return nil, fmt.Errorf("%q names %d scripts; choose one, such as %s", name, len(scripts), scripts[0].Name)
	}
	return scripts[0], nil
}

func showCommand(*flag.FlagSet) action {
	return func(_ context.Context, name string) error {
		script, err := readScript(name)
		if err != nil {
			return err
		}
		printScript(script)
		return nil
	}
}

// printScript prints a script as a file that the other commands accept.
func printScript(script *realetcd.Script) {
	fmt.Println(script.Header())
	for i, block := range script.Blocks {
		if i > 0 {
			fmt.Println("sleep", realetcd.Pause.Seconds())
		}
		fmt.Println(strings.Join(block.Lines(), "\n"))
	}
}
