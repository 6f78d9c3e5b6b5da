package handler

import (
	"bytes"
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"quorumlab/server/workshop"
)

// problemID is the ID of a form's error message. The page's script knows it too.
const problemID = "form-problem"

// refusal is a form that was posted, and what is wrong with it.
type refusal struct {
	problem      error
	root         string // the server's subpath
	action, page string // without root; page is "" if the form's page has the address of the action
	values       url.Values
}

// markUp puts the submitted values and the error into a rendered page, so that no template has to. The error gets the
// focus. It goes next to its field, or else into the form, or else under the page's heading.
func (r refusal) markUp(body []byte) ([]byte, error) {
	content := element(atom.Div)
	nodes, err := html.ParseFragment(bytes.NewReader(body), content)
	if err != nil {
		return nil, err
	}
	for _, n := range nodes {
		content.AppendChild(n)
	}
	for n := range content.Descendants() {
		setFlag(n, "autofocus", false)
	}
	form := r.findForm(content)
	if form != nil {
		r.restoreValues(form)
	}
	message := r.placeMessage(content, form)
	for n := range message.Ancestors() {
		if n.DataAtom == atom.Details {
			setFlag(n, "open", true)
		}
	}
	if r.page != "" {
		setAttribute(message, "data-page", r.root+r.page)
		r.keepAddress(content)
	}
	var out bytes.Buffer
	for n := range content.ChildNodes() {
		if err := html.Render(&out, n); err != nil {
			return nil, err
		}
	}
	return out.Bytes(), nil
}

// findForm returns the form that was posted, or nil. Hidden fields tell forms with the same action apart.
func (r refusal) findForm(content *html.Node) (best *html.Node) {
	posted := func(address string) bool {
		path, _, _ := strings.Cut(address, "?")
		return path == r.root+r.action
	}
	fewest := 0
	for _, form := range elements(content, atom.Form) {
		fits := posted(cmp.Or(attribute(form, "action"), r.root+cmp.Or(r.page, r.action)))
		differences := 0
		for _, n := range elements(form, atom.Input, atom.Button) {
			fits = fits || posted(attribute(n, "formaction"))
			if name := attribute(n, "name"); attribute(n, "type") == "hidden" && name != "ask" {
				differences += workshop.Bit(!slices.Contains(r.values[name], attribute(n, "value")))
			}
		}
		if fits && attribute(form, "method") == "post" && (best == nil || differences < fewest) {
			best, fewest = form, differences
		}
	}
	return best
}

// restoreValues fills a form with what was submitted, except for passwords.
func (r refusal) restoreValues(form *html.Node) {
	seen := map[string]int{} // several fields can have one name
	for _, n := range elements(form, atom.Input, atom.Select, atom.Textarea) {
		name, kind := attribute(n, "name"), attribute(n, "type")
		if name == "" || hasAttribute(n, "disabled") {
			continue
		}
		values := r.values[name]
		if kind == "checkbox" || kind == "radio" {
			setFlag(n, "checked", slices.Contains(values, cmp.Or(attribute(n, "value"), "on")))
			continue
		}
		if !hasAttribute(n, "multiple") {
			values = values[min(seen[name], len(values)):min(seen[name]+1, len(values))]
			seen[name]++
		}
		switch {
		case len(values) == 0 || kind == "hidden" || kind == "password" || kind == "file":
		case n.DataAtom == atom.Select:
			for _, option := range elements(n, atom.Option) {
				setFlag(option, "selected", slices.Contains(values, optionValue(option)))
			}
		case n.DataAtom == atom.Textarea:
			n.FirstChild, n.LastChild = nil, nil
			n.AppendChild(&html.Node{Type: html.TextNode, Data: values[0]})
		case kind == "datetime-local":
			setAttribute(n, "value", submittedDate(values[0]))
		default:
			setAttribute(n, "value", values[0])
		}
	}
}

func optionValue(option *html.Node) string {
	if hasAttribute(option, "value") || option.FirstChild == nil {
		return attribute(option, "value")
	}
	return strings.TrimSpace(option.FirstChild.Data)
}

// submittedDate converts what [ReadTime] reads to the value of a date field. It is empty if the field cannot show it.
func submittedDate(text string) string {
	for _, layout := range []string{time.RFC3339, "2006-01-02T15:04"} {
		if t, err := time.Parse(layout, text); err == nil {
			return dateField(t)
		}
	}
	return ""
}

// placeMessage adds the error to the page, and returns its element. form may be nil.
func (r refusal) placeMessage(content, form *html.Node) *html.Node {
	message := element(atom.Span, "id", problemID, "role", "alert")
	message.AppendChild(&html.Node{Type: html.TextNode, Data: Sentence(r.problem)})
	if field := findField(form, workshop.FieldOf(r.problem)); field != nil {
		setAttribute(message, "class", "field-problem")
		setAttribute(field, "aria-invalid", "true")
		setAttribute(field, "aria-describedby", strings.TrimSpace(problemID+" "+attribute(field, "aria-describedby")))
		setFlag(field, "autofocus", true)
		// Inside the label, the message would become part of the field's name.
		if field.Parent.DataAtom == atom.Label {
			field = field.Parent
		}
		both := element(atom.Span, "class", "invalid-field")
		field.Parent.InsertBefore(both, field)
		field.Parent.RemoveChild(field)
		both.AppendChild(field)
		both.AppendChild(message)
		return message
	}
	setAttribute(message, "class", "notice is-bad")
	setAttribute(message, "tabindex", "-1")
	setFlag(message, "autofocus", true)
	parent := cmp.Or(form, content)
	before := parent.FirstChild
	for n := range parent.ChildNodes() {
		if slices.Contains([]atom.Atom{atom.H1, atom.H2, atom.H3}, n.DataAtom) || attribute(n, "id") == "room-head" {
			before = n.NextSibling
		}
		if n.Type == html.ElementNode {
			break
		}
	}
	parent.InsertBefore(message, before)
	return message
}

// findField returns the first field with this name that can have the focus, or nil.
func findField(form *html.Node, name string) *html.Node {
	if form == nil || name == "" {
		return nil
	}
	for _, n := range elements(form, atom.Input, atom.Select, atom.Textarea) {
		if attribute(n, "name") == name && attribute(n, "type") != "hidden" && !hasAttribute(n, "disabled") {
			return n
		}
	}
	return nil
}

// keepAddress makes a page's forms and relative links work although the browser is at the address of the action.
func (r refusal) keepAddress(content *html.Node) {
	path, _, _ := strings.Cut(r.root+r.page, "?")
	for _, n := range elements(content, atom.A, atom.Form) {
		if href := attribute(n, "href"); strings.HasPrefix(href, "?") {
			setAttribute(n, "href", path+href)
		}
		if n.DataAtom == atom.Form && !hasAttribute(n, "action") {
			setAttribute(n, "action", path)
		}
		if attribute(n, "method") == "post" {
			n.AppendChild(element(atom.Input, "type", "hidden", "name", formPageField, "value", r.page))
		}
	}
}
