package courseyaml

import (
	"bytes"
	"cmp"
	"errors"
	"regexp"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/internal/readable"
)

// maxWork bounds a text's lines times its bytes, because brokenLine takes quadratic time and files can be uploaded.
const maxWork = 16 << 20

var (
	// entry splits a line into its indentation, dashes and key, and its value.
	entry = regexp.MustCompile(`^( *(?:- +)*(?:[\w.-]+:[ \t]+)?)(.*)`)
	// delimited matches a value that is meant as a list, a mapping or a quoted string, so more quotes would not help.
	delimited = regexp.MustCompile(`^([\[{](.*[\]},]|[^\]}]*)|"[^"]*"?|'[^']*'?)(\s+#.*)?$`)
)

// explainSyntax finds the line of the syntax error that yaml.v4 returned for text, and adds the fix if it is known.
func explainSyntax(text []byte, err error) Error {
	line, message := 1, err.Error()
	if located, ok := errors.AsType[*yaml.LoadError](err); ok {
		// The context is where an unclosed quote or bracket opens. The error itself can be after the last line.
		lastLine := bytes.Count(bytes.TrimRight(text, "\n"), []byte("\n")) + 1
		line = min(cmp.Or(located.ContextMark.Line, located.Mark.Line), lastLine)
		message = readable.Text(located.Message)
	}
	if lines := strings.SplitAfter(string(text), "\n"); len(lines)*len(text) <= maxWork {
		i := brokenLine(lines)
		if fixed := quoteValue(lines[i]); fixed != "" && parses(strings.Join(lines[:i], "")+fixed) {
			const advice = "YAML reads the punctuation in this value as syntax; put quotes around it: "
			return Error{Line: i + 1, Text: advice + readable.Text(strings.TrimSpace(fixed))}
		}
		if unclosed, closer := unclosedValue(lines); closer != "" {
			return Error{Line: unclosed + 1, Text: "this value has no closing " + closer}
		}
		line = max(line, i+1) // inside brackets or quotes that span lines, yaml.v4 is more precise
	}
	switch {
	case bytes.HasPrefix(text, []byte("```")):
		return Error{Line: 1, Text: "this is a Markdown code fence; remove it, and the one at the end"}
	case bytes.HasPrefix(text, []byte(`{\rtf`)):
		return Error{Line: 1, Text: "this file is rich text (RTF); save it as plain text"}
	case strings.Contains(message, "mapping values"):
		message += "; check the indentation, and put quotes around a value that contains a colon"
	case strings.Contains(message, "expected key"), strings.Contains(message, "expected '-'"):
		message += "; check the indentation"
	case strings.Contains(message, "expected ','"):
		message += "; check the brackets, and put quotes around a value that contains a colon"
	case strings.Contains(message, "expected alphabetic or numeric"), strings.Contains(message, "unknown anchor"):
		message += "; put quotes around a value that starts with * or &"
	}
	return Error{Line: max(line, 1), Text: message}
}

// brokenLine returns the index of the line after the longest valid beginning of an invalid text. yaml.v4 often names
// the start of the enclosing block instead, or no line.
func brokenLine(lines []string) int {
	i := len(lines) - 1
	for i > 0 && !parses(strings.Join(lines[:i], "")) {
		i--
	}
	return i
}

// closers end the values that start with a quote or a bracket.
var closers = map[byte]string{'"': `"`, '\'': "'", '[': "]", '{': "}"}

// unclosedValue returns the index of a line, and the one character that it lacks for the whole text to be valid. The
// parser reads on to a later quote or bracket, so it can report such an error many lines further down.
func unclosedValue(lines []string) (index int, closer string) {
	for i, line := range lines {
		match := entry.FindStringSubmatch(line)
		value, _, _ := strings.Cut(match[2], " #")
		if value == "" || closers[value[0]] == "" || parses(value) {
			continue
		}
		closed := match[1] + value + closers[value[0]] + "\n"
		if parses(strings.Join(lines[:i], "") + closed + strings.Join(lines[i+1:], "")) {
			return i, closers[value[0]]
		}
	}
	return 0, ""
}

// quoteValue returns the line with its value in quotes, or "" if the value is not text that needs them.
func quoteValue(line string) string {
	match := entry.FindStringSubmatch(line)
	head, value := match[1], strings.TrimSpace(match[2])
	if strings.TrimSpace(head) == "" || delimited.MatchString(value) || parses("key: "+value) {
		return ""
	}
	if len(value) > 1 && value[0] == '\'' && strings.HasSuffix(value, "'") { // as in 'It's down'
		value = value[1 : len(value)-1]
	}
	return head + strconv.Quote(value)
}

func parses(text string) bool {
	_, err := documents([]byte(text))
	return err == nil
}
