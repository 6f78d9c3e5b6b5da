package systemd

import (
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/lab/machine/shell"
)

// logicalLines returns the lines of a unit or environment file, without comments and with continuations joined.
func logicalLines(text string) (lines []string) {
	pending := ""
	for line := range strings.Lines(text + "\n\n") {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, "#") || strings.HasPrefix(line, ";") {
			continue
		}
		if start, continued := strings.CutSuffix(line, `\`); continued {
			pending += start + " "
		} else if line, pending = strings.TrimSpace(pending+line), ""; line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// splitWords splits a setting at white space, and resolves quotes and backslash escapes.
func splitWords(text string) (words []string) {
	var word []byte
	quote, inWord := byte(0), false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '\\' && i+1 < len(text) && strings.IndexByte(`\"';nts`, text[i+1]) >= 0:
			i++
			word, inWord = append(word, "\\\"';\n\t "[strings.IndexByte(`\"';nts`, text[i])]), true
		case quote != 0 && c == quote:
			quote = 0
		case quote == 0 && (c == '"' || c == '\''):
			quote, inWord = c, true
		case quote != 0 || c != ' ' && c != '\t':
			word, inWord = append(word, c), true
		case inWord:
			words, word, inWord = append(words, string(word)), nil, false
		}
	}
	if inWord {
		words = append(words, string(word))
	}
	return words
}

// expandVariables substitutes ${NAME} within a word, and $NAME as a whole word, which may yield several. $$ is a dollar.
func expandVariables(words []string, environ map[string]string) (args []string) {
	for _, word := range words {
		if len(word) > 1 && word[0] == '$' && word[1] != '{' && word[1] != '$' {
			args = append(args, splitWords(environ[word[1:]])...)
			continue
		}
		var arg strings.Builder
		for word != "" && arg.Len() < shell.MaxValueBytes {
			if strings.HasPrefix(word, "${") {
				if name, rest, closed := strings.Cut(word[2:], "}"); closed && !strings.Contains(name, ":") {
					arg.WriteString(environ[name])
					word = rest
					continue
				}
			} else if strings.HasPrefix(word, "$$") {
				word = word[1:]
			}
			arg.WriteByte(word[0])
			word = word[1:]
		}
		args = append(args, arg.String())
	}
	return args
}

// expandSpecifiers substitutes %n and the like. It reports false if a letter is not a specifier.
func expandSpecifiers(text string, values map[byte]string) (string, bool) {
	var out strings.Builder
	for i := 0; i < len(text); i++ {
		if text[i] != '%' || i+1 == len(text) {
			out.WriteByte(text[i])
			continue
		}
		i++
		value, known := values[text[i]]
		if letter := text[i] | 0x20; !known && 'a' <= letter && letter <= 'z' {
			return text, false
		} else if !known {
			value = text[i-1 : i+1]
		}
		out.WriteString(value)
	}
	return out.String(), true
}

const (
	day = 24 * time.Hour
	// forever is the time span "infinity".
	forever = 100 * 365 * day
)

var timeUnits = []struct {
	names  string
	length time.Duration
}{
	{" us usec ", time.Microsecond}, {" ms msec ", time.Millisecond}, {"  s sec second seconds ", time.Second},
	{" m min minute minutes ", time.Minute}, {" h hr hour hours ", time.Hour}, {" d day days ", day},
	{" w week weeks ", 7 * day}, {" M month months ", 2629800 * time.Second}, {" y year years ", 31557600 * time.Second},
}

// parseSpan parses a time span such as "1h 30min". A number without a unit is in seconds.
func parseSpan(text string) (span time.Duration, ok bool) {
	if text == "infinity" {
		return forever, true
	}
	for ok = text != ""; ok && text != ""; {
		afterNumber := strings.TrimLeft(text, "0123456789.")
		n, err := strconv.ParseFloat(strings.TrimSuffix(text, afterNumber), 64)
		text = strings.TrimLeft(afterNumber, " Mabcdefghijklmnopqrstuvwxyz")
		name := " " + strings.TrimSpace(strings.TrimSuffix(afterNumber, text)) + " "
		ok = false
		for _, unit := range timeUnits {
			if err == nil && strings.Contains(unit.names, name) {
				span, ok = time.Duration(min(float64(span)+n*float64(unit.length), float64(forever))), true
			}
		}
	}
	return span, ok
}

// named adds the default suffix to a unit name.
func named(name string) string {
	if !slices.Contains([]string{".service", ".timer", ".target", ".socket", ".mount", ".path"}, path.Ext(name)) {
		return name + ".service"
	}
	return name
}
