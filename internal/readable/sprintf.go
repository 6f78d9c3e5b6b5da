package readable

import (
	"fmt"
	"strings"
)

// maxLines is how many errors of one input are shown. A damaged file can have one on every line.
const maxLines = 50

// Sprintf is [fmt.Sprintf] for a message about untrusted input: %q shortens a long string, as [Text] does.
func Sprintf(format string, args ...any) string {
	shortened := make([]any, len(args))
	for i, arg := range args {
		shortened[i] = arg
		if text, ok := arg.(string); ok {
			shortened[i] = quotable(text)
		}
	}
	return fmt.Sprintf(format, shortened...)
}

type quotable string

// Format implements [fmt.Formatter].
func (q quotable) Format(f fmt.State, verb rune) {
	text := string(q)
	if verb == 'q' {
		text = shorten(text)
	}
	fmt.Fprintf(f, fmt.FormatString(f, verb), text)
}

// Errors lists the first errors, one per line, and counts the others.
func Errors[E error](errs []E) string {
	var lines []string
	for _, err := range errs[:min(len(errs), maxLines)] {
		lines = append(lines, err.Error())
	}
	if more := len(errs) - maxLines; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more", more))
	}
	return strings.Join(lines, "\n")
}
