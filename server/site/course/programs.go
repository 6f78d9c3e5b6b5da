package course

import (
	"fmt"
	"strings"

	"quorumlab/internal/console"
	"quorumlab/internal/course/exercises"
)

func IsProgram(e *exercises.Exercise) bool { return e.Kind == exercises.Program }

// ErrProgram is the error of a command that would type an attempt into the lab's shell.
func ErrProgram(e *exercises.Exercise) error {
	flags := "--exercise " + e.ID
	if builtIn, _ := exercises.Find(e.ID); builtIn != e {
		flags = "--exercises " + console.ShellWord(e.Dir) + " " + flags
	}
	return fmt.Errorf("%s is a programming exercise; run a client with `quorumlab up %s -- COMMAND`", e.ID, flags)
}

func FindProgram(id string, folders []string) (*exercises.Exercise, error) {
	all, err := LoadExercises(folders)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, e := range all {
		if IsProgram(e) && e.ID == id {
			return e, nil
		} else if IsProgram(e) {
			ids = append(ids, e.ID)
		}
	}
	err = fmt.Errorf("expected one of: %s", strings.Join(ids, ", "))
	if id == "" {
		return nil, fmt.Errorf("missing exercise ID; %w", err)
	}
	return nil, fmt.Errorf("there is no programming exercise %q; %w", id, err)
}
