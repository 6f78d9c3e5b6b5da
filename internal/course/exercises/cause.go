package exercises

import (
	"fmt"
	"net/url"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	"quorumlab/internal/course/courseyaml"
	"quorumlab/lab/event"
	"quorumlab/lab/recording"
)

// Cause is the field incident of an exercise whose kind is [Incident]. [OnCall] builds playable incidents from causes.
type Cause struct {
	Category   string   `json:"category"`
	Symptom    string   `json:"symptom"`
	Source     Source   `json:"source"`
	Topologies []string `json:"topologies"`
	Response   string   `json:"response"`
	Combines   []string `json:"combines,omitempty"`
	Summary    string   `json:"-"`

	// Combinations has an exercise for each of Combines. Only [OnCall] sets it.
	Combinations []*Exercise `json:"-"`

	confirm      string
	combinesLine int
	reboot       []string
}

// Source is the public report or documentation that a cause is based on.
type Source struct {
	Title string `json:"title"`
	URL   string `json:"url"`
}

// The right responses to a cause.
const repairResponse, restartResponse, waitResponse = "repair", "restart", "wait"

var (
	categories = strings.Fields("network disk quota certificates membership configuration clock upgrade restore corruption")
	responses  = []string{repairResponse, restartResponse, waitResponse}

	incidentTopologies = []string{recording.Stacked, recording.External}
	detectedSymptoms   = slices.Concat(event.AlertNames, []string{grader.APIErrors, grader.APISlow})
)

func (y *yamlReader) cause() value {
	c := &Cause{Response: repairResponse}
	topology := value{oneOf(incidentTopologies), func(n *yaml.Node) {
		y.word(new(string), incidentTopologies).read(n)
		c.Topologies = append(c.Topologies, n.Value)
	}}
	source := []field{
		{"title", true, "The title of the page.", y.text(&c.Source.Title)},
		{"url", true, "Its http or https URL.", y.webAddress(&c.Source.URL)},
	}
	fields := []field{
		{"category", true, "One of " + strings.Join(categories, ", ") + ".", y.word(&c.Category, categories)},
		{"symptom", true, "What pages the learner: the name of an alert, api-errors, api-slow, or your own ID for a " +
			"complaint, which needs confirm and task.md.", y.text(&c.Symptom)},
		{"confirm", false, "A check script that succeeds once the symptom has appeared.", y.check(&c.confirm)},
		{"summary", true, "One sentence of plain text that says what broke, for the debrief.", y.text(&c.Summary)},
		{"source", true, "The report or documentation that the cause is based on.",
			value{fieldsForm(source), func(n *yaml.Node) { y.fields(n, "source", source) }}},
		{"topologies", false, "Where the cause can occur: stacked, external, or both (the default).",
			y.list("topologies", topology)},
		{"response", false, "The right response: repair (the default), restart if restarting everything passes, or " +
			"wait if doing nothing passes.", y.word(&c.Response, responses)},
		{"reboot", false, "The machines whose reboot the repair must survive. Resolving the incident reboots them one at " +
			"a time.", y.texts(&c.reboot)},
		{"combines", false, "The IDs of causes that hard incidents combine with this one.",
			at(&c.combinesLine, y.texts(&c.Combines))},
	}
	return value{fieldsForm(fields), func(n *yaml.Node) {
		y.fields(n, "incident", fields)
		if c.Topologies == nil {
			c.Topologies = incidentTopologies
		}
		if c.Symptom != "" && !slices.Contains(detectedSymptoms, c.Symptom) && (c.confirm == "" || !grader.ValidID(c.Symptom)) {
			y.mistake(courseyaml.Field(n, "symptom"), "symptom: expected one of %s, or a lowercase ID with a confirm script, not %q",
				strings.Join(detectedSymptoms, ", "), c.Symptom)
		}
		y.reader.exercise.Cause = c
	}}
}

func (y *yamlReader) word(into *string, words []string) value {
	return value{oneOf(words), func(n *yaml.Node) {
		if *into = n.Value; !slices.Contains(words, n.Value) {
			y.mistake(n, "expected one of %s, not %q", strings.Join(words, ", "), n.Value)
		}
	}}
}

func (y *yamlReader) webAddress(into *string) value {
	return value{textForm, func(n *yaml.Node) {
		u, err := url.Parse(n.Value)
		if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" || strings.ContainsAny(n.Value, " <>") {
			y.mistake(n, "expected an http or https URL, not %q", n.Value)
		}
		*into = n.Value
	}}
}

// checkKind applies the rules that differ between causes and other exercises.
func (y *yamlReader) checkKind(root *yaml.Node) {
	e := y.reader.exercise
	require := func(ok bool, in *yaml.Node, name, message string) {
		if !ok && in.Kind == yaml.MappingNode {
			y.mistake(courseyaml.Field(in, name), "%s", message)
		}
	}
	hasCluster := courseyaml.Field(root, "cluster") != root
	if e.Kind != Incident {
		require(hasCluster || e.Cause != nil, root, "cluster", "an exercise: missing required field cluster")
		require(e.Cause == nil, root, "incident", "the field incident requires `kind: incident`")
		return
	}
	require(e.Cause != nil, root, "kind", "a cause: missing required field incident")
	require(courseyaml.Field(root, "fault") != root, root, "kind", "a cause: missing required field fault")
	require(!hasCluster, root, "cluster", "a cause has no cluster; use incident.topologies")
	require(e.Level < len(levels), root, "level", "the level of a cause is 1 or 2; hard incidents come from incident.combines")
	for _, name := range []string{"any_order", "par", "hide_setup"} {
		require(courseyaml.Field(root, name) == root, root, name, "a cause cannot have "+name)
	}
	oneStep := len(e.Spec.Steps) == 1 && e.Spec.Steps[0].ID == grader.RepairStep
	if require(oneStep, root, "steps", "a cause has exactly one step, with the ID repair"); oneStep {
		step := courseyaml.Field(root, "steps").Content[0]
		for _, name := range []string{"while", "stays", "within", "points", "credit", "reboot", "lasting", "final", "holds_until", "explain", "fatal"} {
			require(courseyaml.Field(step, name) == step, step, name, fmt.Sprintf("the step of a cause cannot have %s", name))
		}
	}
	e.World.Topology = y.reader.choice["topology"]
	e.World.Members = e.World.Size()
	if e.Cause != nil {
		e.Cause.reboot = strings.Fields(strings.Join(e.Cause.reboot, " ")) // {{hosts}} is several names
		machines := strings.Fields(y.reader.choice["hosts"] + " " + y.reader.choice["control_planes"])
		for _, name := range e.Cause.reboot {
			require(slices.Contains(machines, name), courseyaml.Field(root, "incident"), "reboot",
				fmt.Sprintf("reboot: %q is not an etcd machine or control plane node of this topology", name))
		}
	}
}
