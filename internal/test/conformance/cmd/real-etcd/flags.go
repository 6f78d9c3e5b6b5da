package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
)

// countFlag defines a flag for a positive number.
func countFlag(flags *flag.FlagSet, name string, value int, usage string) *int {
	flags.Func(name, fmt.Sprintf("%s (default %d)", usage, value), func(text string) (err error) {
		value, err = strconv.Atoi(text)
		if err != nil || value < 1 || value > 10_000 {
			return errors.New("expected a number from 1 to 10000")
		}
		return nil
	})
	return &value
}

// besideProgram returns a path in this program's directory, where make puts what it builds.
func besideProgram(name string) string {
	self, _ := os.Executable() // without it, the path is relative
	return filepath.Join(filepath.Dir(self), name)
}
