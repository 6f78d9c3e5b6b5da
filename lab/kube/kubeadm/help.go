package kubeadm

import (
	_ "embed"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/pflag"
)

// recordedHelp is the output of record-help.sh. It defines which commands, phases and flags exist.
//
//go:embed help.txt
var recordedHelp string

// helpPage is the help of one command.
type helpPage struct {
	path    string // the words after "kubeadm"
	text    string
	aliases []string
	flags   []flagSpec // including the global ones
}

// flagSpec is a flag as the help shows it. kind is empty for a boolean.
type flagSpec struct{ name, short, kind, value string }

// helpPages lists each command before its subcommands.
var helpPages = sync.OnceValue(func() (pages []*helpPage) {
	for _, recorded := range strings.Split(recordedHelp, "==> kubeadm")[1:] {
		path, text, _ := strings.Cut(recorded, "\n")
		page := &helpPage{path: strings.TrimSpace(path), text: text}
		if _, rest, found := strings.Cut(text, "\nAliases:\n  "); found {
			names, _, _ := strings.Cut(rest, "\n")
			page.aliases = strings.Split(names, ", ")[1:]
		}
		_, flags, _ := strings.Cut(text, "\nFlags:\n")
		for line := range strings.Lines(flags) {
			if len(line) > 8 && line[6:8] == "--" {
				page.flags = append(page.flags, parseFlag(line))
			}
		}
		pages = append(pages, page)
	}
	return pages
})

// parseFlag reads a line such as `  -o, --output string   Output format. (default "text")`.
func parseFlag(line string) flagSpec {
	head, usage, _ := strings.Cut(line[8:], "  ")
	f := flagSpec{short: strings.Trim(line[:6], " -,")}
	f.name, f.kind, _ = strings.Cut(head, " ")
	if _, value, found := strings.Cut(usage, " (default "); found {
		f.value = strings.Trim(value, "\"[])\n")
	}
	return f
}

func (f flagSpec) addTo(set *pflag.FlagSet) {
	number, _ := strconv.Atoi(f.value)
	switch f.kind {
	case "":
		set.BoolP(f.name, f.short, f.value == "true", "")
	case "strings":
		set.StringSliceP(f.name, f.short, splitList(f.value), "")
	case "duration":
		value, _ := time.ParseDuration(f.value)
		set.DurationP(f.name, f.short, value, "")
	case "int":
		set.IntP(f.name, f.short, number, "")
	case "int32":
		set.Int32P(f.name, f.short, int32(number), "")
	default:
		set.StringP(f.name, f.short, f.value, "")
	}
}

func splitList(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return r == ',' })
}
