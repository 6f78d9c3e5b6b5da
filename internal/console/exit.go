package console

import (
	"context"
	"fmt"
)

// Failure ends the program with status 1 after its reasons have been printed.
type Failure struct{ Text string }

func (f *Failure) Error() string { return f.Text }

// ExitStatus ends the program with a command's status.
type ExitStatus int

func (s ExitStatus) Error() string { return fmt.Sprintf("exit status %d", int(s)) }

// Interrupted says what is left of a command that a signal has stopped. The program ends with status 130.
type Interrupted string

func (i Interrupted) Error() string { return string(i) }

func (Interrupted) Unwrap() error { return context.Canceled }
