package shell

import (
	"embed"
	"strings"
)

// scripts are utilities written for the shell itself: a file each, named as the
// command. Text weighs a fraction of what compiled code does.
//
//go:embed bin
var scripts embed.FS

// scriptOf gives the text of such a utility.
func scriptOf(name string) (text string, ok bool) {
	data, err := scripts.ReadFile("bin/" + name)
	return string(data), err == nil && !strings.Contains(name, "/")
}

// scriptNames lists them.
func scriptNames() []string {
	entries, _ := scripts.ReadDir("bin")
	names := make([]string, len(entries))
	for i, entry := range entries {
		names[i] = entry.Name()
	}
	return names
}

// scriptUsage is the first line of a script's text, where it says what it does.
func scriptUsage(name string) (usage string, ok bool) {
	text, ok := scriptOf(name)
	line, _, _ := strings.Cut(text, "\n")
	return strings.TrimPrefix(line, "# "), ok
}
