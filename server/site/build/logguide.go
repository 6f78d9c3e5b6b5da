package build

import (
	"fmt"
	"html"
	"regexp"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/lab/recording"
)

// This file reads the entries of content/reference/troubleshooting.md as data, for the log reader on that page
// and for the sandbox. content/README.md describes the format.

const (
	// PageID is the ID of the reference page.
	PageID = "troubleshooting"
	// fallbackSection is the anchor of the section whose messages also occur as details of other messages.
	fallbackSection = "client-errors"
	// generalLabel precedes the messages of an entry that programs other than etcd also log.
	generalLabel = "From any program:"
)

// logEntry is a section that explains some messages. It is Entry of static/src/core/logs/matcher.ts.
type logEntry struct {
	ID       string   `json:"id"`       // the anchor of its heading
	Messages []string `json:"messages"` // "…" stands for any text
	// General is the messages that count only in a line that concerns etcd.
	General []string `json:"general"`
	// Fallback means that the entry gets a line only if no other entry does.
	Fallback bool `json:"fallback"`
}

// logDemo is a run in which the lab logs a message of an entry. The script's last line prints that message.
type logDemo struct {
	Message string          `json:"message"` // the first of the entry
	World   recording.World `json:"world"`
	Script  string          `json:"script"`
}

// logGuide is the page and its data.
type logGuide struct {
	HTML    string // has a link in place of each demo's script
	Entries []logEntry
	Demos   map[string]logDemo // by the ID of the entry
}

var (
	heading = regexp.MustCompile(`<h([23]) id="([^"]*)"`)
	// messageList is a paragraph of only code spans and generalLabel, directly after the heading.
	messageList = regexp.MustCompile(
		`^<h3 .*</h3>\n<p>((?:(?:` + generalLabel + ` )?<code[^>]*>(?:[^<]|</?span[^>]*>)*</code>[,.]?\s*)+)</p>`)
	codeSpan = regexp.MustCompile(`(?s)<code[^>]*>(.*?)</code>`)
	tag      = regexp.MustCompile(`<[^>]*>`)
	runnable = regexp.MustCompile(`(?s)<figure [^>]*\bdata-run\b.*?</figure>`)
)

// worlds has the cluster for each comment that a demo can begin with. The sandbox's bar must offer all of them.
var worlds = map[string]recording.World{
	"# cluster: tls":      {Members: 3, TLS: &recording.TLS{}},
	"# cluster: kubeadm":  {Members: 1, Topology: "kubeadm"},
	"# cluster: external": {Members: 3, Topology: "external"},
}

// readLogGuide finds the entries of a page. label is the text of the links to demos.
func readLogGuide(r *content.Reference, label string) (*logGuide, error) {
	var scripts []content.Block
	for _, block := range r.Page.Code {
		if block.Run {
			scripts = append(scripts, block)
		}
	}
	guide := &logGuide{Demos: map[string]logDemo{}}
	var page strings.Builder
	var parent string
	for _, s := range sections(r.Page.HTML) {
		if s.level == "2" {
			parent = s.id
		}
		blocks := scripts[:len(runnable.FindAllString(s.html, -1))]
		scripts = scripts[len(blocks):]
		messages, general := messagesOf(s.html)
		if len(messages) > 0 {
			entry := logEntry{ID: s.id, Messages: messages, General: general, Fallback: parent == fallbackSection}
			guide.Entries = append(guide.Entries, entry)
		}
		if len(messages) > 0 && len(blocks) > 0 {
			demo, err := demoOf(blocks)
			if err != nil {
				return nil, fmt.Errorf("%s:%d: %w", r.File, blocks[0].Line, err)
			}
			demo.Message = messages[0]
			guide.Demos[s.id] = demo
			link := fmt.Sprintf(`<p class="see-it"><a class="button is-small" href="/lab/?log=%s">%s</a></p>`,
				s.id, html.EscapeString(label))
			s.html = runnable.ReplaceAllLiteralString(s.html, link)
		}
		page.WriteString(s.html)
	}
	guide.HTML = page.String()
	return guide, nil
}

type section struct{ level, id, html string }

// sections cuts a page before each heading. The first section has no heading.
func sections(page string) []section {
	all := []section{{}}
	from := 0
	for _, at := range heading.FindAllStringSubmatchIndex(page, -1) {
		all[len(all)-1].html = page[from:at[0]]
		all = append(all, section{level: page[at[2]:at[3]], id: page[at[4]:at[5]]})
		from = at[0]
	}
	all[len(all)-1].html = page[from:]
	return all
}

func messagesOf(section string) (all, general []string) {
	list := messageList.FindStringSubmatch(section)
	if list == nil {
		return nil, nil
	}
	_, afterLabel, _ := strings.Cut(list[1], generalLabel)
	return codeSpans(list[1]), codeSpans(afterLabel)
}

func codeSpans(list string) []string {
	messages := []string{}
	for _, span := range codeSpan.FindAllStringSubmatch(list, -1) {
		messages = append(messages, html.UnescapeString(tag.ReplaceAllString(span[1], "")))
	}
	return messages
}

func demoOf(blocks []content.Block) (logDemo, error) {
	if len(blocks) > 1 {
		return logDemo{}, fmt.Errorf("an entry can have one `sh` block without `norun`, not %d", len(blocks))
	}
	script := strings.TrimSpace(blocks[0].Text)
	if !strings.HasPrefix(script, "#") {
		return logDemo{World: recording.World{Members: 3}, Script: script}, nil
	}
	comment, script, _ := strings.Cut(script, "\n")
	world, found := worlds[comment]
	if !found {
		return logDemo{}, fmt.Errorf("expected `# cluster: tls`, `# cluster: kubeadm` or `# cluster: external`, not %q", comment)
	}
	return logDemo{World: world, Script: script}, nil
}
