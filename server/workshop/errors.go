package workshop

import (
	"errors"
	"fmt"
)

// inputError is an error in what a user entered. Its text is shown to them.
type inputError string

func (e inputError) Error() string { return string(e) }

// Invalid returns an error in what a user entered. Its text is shown to them, so it must reveal nothing private.
func Invalid(format string, args ...any) error { return inputError(fmt.Sprintf(format, args...)) }

// IsInvalid reports whether err wraps an error from [Invalid].
func IsInvalid(err error) bool {
	_, ok := errors.AsType[inputError](err)
	return ok
}

// fieldError is an error about one field of a form.
type fieldError struct {
	error
	field string
}

func (e fieldError) Unwrap() error { return e.error }

// InField names the form field that an error is about. It returns nil for nil.
func InField(field string, err error) error {
	if err == nil {
		return nil
	}
	return fieldError{err, field}
}

// FieldOf returns the field from the outermost [InField], or "".
func FieldOf(err error) string {
	found, _ := errors.AsType[fieldError](err)
	return found.field
}

// IgnoreNone returns nil for [ErrNone], and any other error unchanged.
func IgnoreNone(err error) error {
	if errors.Is(err, ErrNone) {
		return nil
	}
	return err
}

// ErrUnsupported is wrapped by a [grading.Judge] or [grading.JudgeScript] that cannot read or run what a newer release
// stored. The run then waits for a grader that can.
var ErrUnsupported = errors.New("this run may need a newer grader")

// ErrNone says that there is no such thing.
var ErrNone = errors.New("not found")
