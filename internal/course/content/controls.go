package content

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"
)

// controls are the parts of a lesson's page that `controls` in its front matter can name. The diagram and the first
// terminal are always shown. static/src/page/panels/visibility.ts uses the same names.
var controls = []string{
	"timeline", "network", "table", "terminals", "layout", "exercise-bar",
	"logs", "messages", "keys", "objects", "raft-log", "charts", "alerts", "dashboard", "snapshots",
}

// hiddenControls returns the controls that a list in the front matter omits. Without the field, none are hidden.
func (r *rendering) hiddenControls(used yaml.Node) []string {
	if used.IsZero() {
		return nil
	}
	if used.Kind != yaml.SequenceNode {
		r.problem(used.Line+1, "controls: expected a list, such as [timeline, raft-log], or [] for none")
		return nil
	}
	hidden := slices.Clone(controls)
	for _, item := range used.Content {
		if !slices.Contains(controls, item.Value) {
			r.problem(item.Line+1, "controls: unknown control %q; valid controls are %s", item.Value,
				strings.Join(controls, ", "))
		}
		hidden = slices.DeleteFunc(hidden, func(name string) bool { return name == item.Value })
	}
	return hidden
}
