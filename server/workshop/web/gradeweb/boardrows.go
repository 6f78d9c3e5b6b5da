package gradeweb

import (
	"fmt"
	"html/template"
	"strings"

	"quorumlab/internal/readable"
	"quorumlab/server/workshop"
)

// renderSeat writes a table row. A page has thousands of cells, which is too slow with html/template.
func renderSeat(out *strings.Builder, seat *workshop.Seat, root, workshopID string, columns []*workshop.Edition) {
	fmt.Fprintf(out, `<tr id="row-%s" data-version="%s"`, seat.ID, seat.Version)
	if seat.Cells == nil {
		out.WriteString(" data-unchanged></tr>")
		return
	}
	mark := ""
	switch {
	case seat.Hand:
		out.WriteString(` class="has-hand"`)
		mark = `<span class="hand-mark" role="img" aria-label="Hand raised"></span>`
	case !seat.Here:
		out.WriteString(` class="is-gone"`)
	}
	fmt.Fprintf(out, `><th scope="row"><div class="seat"><a href="%s/class/w/%s/people/%s">%s</a>%s`+
		`<a class="watch-link" title="Watch live" href="%[1]s/live/?workshop=%[2]s&amp;watch=%[3]s" `+
		`aria-label="Watch %[4]s live"></a></div></th>`,
		template.HTMLEscapeString(root), workshopID, seat.ID, template.HTMLEscapeString(seat.Name), mark)
	for i, cell := range seat.Cells {
		renderGlance(out, cell, workshop.IsLesson(columns[i].ID))
	}
	out.WriteString("</tr>")
}

// glanceLabels name the states that the board draws as a line.
var glanceLabels = map[string]string{
	"none": "not started", "passed": "done", "waiting": "verifying", "review": "needs review", "saved": "started",
}

// renderGlance writes a cell. What a narrow column has no room for is in the tooltip, and is read by screen readers.
func renderGlance(out *strings.Builder, g *workshop.Glance, lesson bool) {
	label, isLine := glanceLabels[g.Is]
	details := glanceDetails(g, lesson)
	if g.Is == "none" && details == "" {
		out.WriteString(`<td><span class="glance is-none"><span class="visually-hidden">` + label + "</span></span></td>")
		return
	}
	if g.Is == "solution" {
		fmt.Fprintf(out, `<td><span class="glance is-solution" role="img" title="earns no points%s">solution</span></td>`, details)
		return
	}
	if isLine {
		fmt.Fprintf(out, `<td><span class="glance is-%s" title="%s"><span class="visually-hidden">%[2]s</span></span></td>`,
			g.Is, label+details)
		return
	}
	state := map[string]string{"working": "working", "stuck": "stuck", "away": "away", "begun": "left unfinished"}[g.Is]
	since := ""
	if g.Is == "working" || g.Is == "stuck" {
		since = workshop.FormatMinutes(g.Since)
	}
	if g.Steps == 0 {
		fmt.Fprintf(out, `<td><span class="glance is-%s" role="img" title="%s">%s</span></td>`, g.Is, state+details, state)
		return
	}
	text := fmt.Sprintf("%s, %d of %d steps done", state, g.Step, g.Steps)
	if since != "" {
		text += ", " + since + " at this step"
	} else if g.Is == "away" {
		since = state
	}
	fmt.Fprintf(out, `<td><span class="glance is-%s" role="img" title="%s"><svg viewBox="0 0 %[4]d 1" `+
		`preserveAspectRatio="none"><path d="M0 0h%[3]dv1H0z"/></svg><span><strong>%[3]d</strong>/%[4]d</span> `+
		`<span class="glance-since">%[5]s</span></span></td>`, g.Is, text+details, g.Step, g.Steps, since)
}

// glanceDetails lists the tries and the help, each after a comma.
func glanceDetails(g *workshop.Glance, lesson bool) (details string) {
	if g.Begun > 1 && !lesson {
		details += ", " + readable.Count(g.Begun, "try")
	}
	if g.Hints > 0 {
		details += ", " + readable.Count(g.Hints, "hint")
	}
	if g.Solution {
		details += ", solution"
	}
	return details
}
