package web_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/labstack/echo/v4"
	"github.com/santhosh-tekuri/jsonschema/v6"
	"go.yaml.in/yaml/v4"

	"quorumlab/grader"
	. "quorumlab/internal/test/workshoptest"
	"quorumlab/lab/recording"
	"quorumlab/server"
	"quorumlab/server/engine"
	"quorumlab/server/verify/verdict"
	"quorumlab/server/workshop"
	"quorumlab/server/workshop/web/handler"
)

// description is server/openapi.yaml. Its schemas are JSON Schema, as OpenAPI 3.1 has it.
type description struct {
	t        *testing.T
	document map[string]any
	schemas  *jsonschema.Compiler
}

const documentURL = "openapi.yaml"

func readDescription(t *testing.T) *description {
	var read any
	if err := yaml.Unmarshal(server.Description, &read); err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(read)
	if err != nil {
		t.Fatal(err)
	}
	document, err := jsonschema.UnmarshalJSON(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	strict(document)
	d := &description{t, document.(map[string]any), jsonschema.NewCompiler()}
	d.schemas.AssertFormat()
	if err := d.schemas.AddResource(documentURL, document); err != nil {
		t.Fatal(err)
	}
	return d
}

// strict lets objects have no fields but those described. Programs have to take others: new
// ones can come.
func strict(node any) {
	switch node := node.(type) {
	case map[string]any:
		if _, open := node["additionalProperties"]; node["type"] == "object" && !open {
			node["additionalProperties"] = false
		}
		for _, child := range node {
			strict(child)
		}
	case []any:
		for _, child := range node {
			strict(child)
		}
	}
}

// at gives what is at a place, and the place itself, of which it may be a reference.
func (d *description) at(place ...string) (string, map[string]any) {
	node := d.document
	for _, name := range place {
		node, _ = node[name].(map[string]any)
	}
	if to, ok := node["$ref"].(string); ok && !slices.Contains(place, "schema") {
		return d.at(strings.Split(strings.TrimPrefix(to, "#/"), "/")...)
	}
	return "#/" + strings.Join(escaped(place), "/"), node
}

func escaped(place []string) (all []string) {
	for _, name := range place {
		all = append(all, strings.NewReplacer("~", "~0", "/", "~1", "{", "%7B", "}", "%7D").Replace(name))
	}
	return all
}

// fits tells what is wrong with a value.
func (d *description) fits(place string, value any) error {
	schema, err := d.schemas.Compile(documentURL + place)
	if err != nil {
		return err
	}
	return schema.Validate(value)
}

// operations are the methods of all paths of the description.
func (d *description) operations() (all []string) {
	for path, item := range d.document["paths"].(map[string]any) {
		for method := range item.(map[string]any) {
			if method != "parameters" {
				all = append(all, strings.ToUpper(method)+" "+path)
			}
		}
	}
	slices.Sort(all)
	return all
}

// TestEveryOperationIsDescribed, and no other: those below /api/, of health, and the gradebook.
func TestEveryOperationIsDescribed(t *testing.T) {
	c, there := newTown(t), []string{"GET /class/w/{workshop}/grades.json"}
	app := c.app
	for _, route := range app.(*echo.Echo).Routes() {
		if !strings.HasPrefix(route.Path, "/api/") && !strings.HasSuffix(route.Path, "z") || strings.Contains(route.Path, "*") {
			continue
		}
		methods := route.Method
		if w := c.ask(app, "", "OPTIONS "+route.Path, "", nil); w.Header().Get("Allow") != "" {
			methods = w.Header().Get("Allow")
		}
		for method := range strings.SplitSeq(methods, ", ") {
			if method != http.MethodHead && method != http.MethodOptions {
				there = append(there, method+" "+strings.ReplaceAll(route.Path, ":exercise", "{exercise}"))
			}
		}
	}
	slices.Sort(there)
	if there, described := slices.Compact(there), readDescription(t).operations(); !slices.Equal(there, described) {
		t.Errorf("there are\n%s\ndescribed are\n%s", strings.Join(there, "\n"), strings.Join(described, "\n"))
	}
}

// refusals are what a judge says of a run whose seed is one more than their place.
var refusals = []error{
	verdict.Refuse(verdict.CodeWrongLab, "x"), verdict.Refuse(verdict.CodeNoExercise, "x"), &verdict.Error{Code: verdict.CodeBusy, RetryAfter: time.Second},
	&verdict.Error{Code: verdict.CodeTimeLimit}, &verdict.Error{Code: verdict.CodeNotHere}, errors.New("x"),
}

func refusing(_ context.Context, _ string, _ *workshop.Edition, decode func() (*recording.Recording, error)) (any, error) {
	rec, err := decode()
	if err != nil {
		return nil, err
	}
	if rec.Seed > 0 {
		return nil, refusals[rec.Seed-1]
	}
	sum := strings.Repeat("a", 64)
	return engine.Verdict{ExerciseSHA256: sum, Lab: sum, EventsSHA256: sum, Verdict: grader.Verdict{
		Par: grader.Par{Commands: 1}, Steps: []grader.StepReport{{State: grader.Passed, Seen: "x"}, {}}, Violations: []grader.Violation{{Text: "x"}},
	}}, nil
}

// TestAnswersAreAsDescribed asks for each answer that is described.
func TestAnswersAreAsDescribed(t *testing.T) {
	d, c := readDescription(t), newTown(t)
	s := c.store
	app, _ := Application(t, s, refusing, Discard)
	compiling := server.New(server.Config{Static: http.NotFoundHandler(), Ready: func() error { return errors.New("the lab is being compiled") }})
	const (
		verdicts = "POST /api/v1/verdicts"
		runs     = "POST /api/v1/class/runs/kill-the-leader"
		work     = "/api/v1/class/work/kill-the-leader"
		scripts  = "POST /api/v1/class/scripts/a-runbook"
		exam     = "POST /api/v1/class/exam"
		solution = "POST /api/v1/class/solutions/kill-the-leader"
		draft    = "/api/v1/class/drafts/a-runbook"
		answer   = "POST /api/v1/class/answers/lesson:elections"
		receipts = "POST /api/v1/class/receipts"
		broken   = "{broken}"
	)
	long := strings.Repeat(" ", recording.MaxBytes+1)
	ada, err := s.Records.WorkshopByID(t.Context(), c.adas["{id}"])
	NoError(t, err)
	task, _ := ExamEdition()
	items, err := workshop.Composition{Sources: []workshop.TaskSource{{Edition: task}}}.Items(ada, nil, ada.Lab)
	NoError(t, err)
	NoError(t, s.Workshops.AddItems(t.Context(), ada, items, "a sealed task"))
	Execute(t, s, "UPDATE workshops SET exam_undated = 0")
	sealed := items[0].ID
	seen := map[string]bool{}
	for _, ask := range []struct {
		who, route, body string
		status           int
		before           string // a statement for the database
	}{
		{"", "GET /healthz", "", 200, ""},
		{"", "GET /readyz", "", 200, ""},
		{"compiling", "GET /readyz", "", 503, ""},
		{"", "GET /api/v1/openapi.yaml", "", 200, ""},
		{"", verdicts, RecordingText("x", 0, 1), 200, ""},
		{"", verdicts, "{}", 400, ""},
		{"", verdicts, long, 413, ""},
		{"text", verdicts, "{}", 415, ""},
		{"", verdicts, RecordingText("x", 1, 1), 409, ""},
		{"", verdicts, RecordingText("x", 2, 1), 422, ""},
		{"", verdicts, RecordingText("x", 3, 1), 429, ""},
		{"", verdicts, RecordingText("x", 4, 1), 503, ""},
		{"", verdicts, RecordingText("x", 5, 1), 501, ""},
		{"", verdicts, RecordingText("x", 6, 1), 500, ""},
		{"", "GET /api/v1/class/labs", "", 200, ""},
		{"Bob", "GET /api/v1/class/labs", "", 200, ""},
		{"", "GET /api/v1/class/runs", "", 401, ""},
		{"Bob", "GET /api/v1/class/runs", "", 200, ""},
		{"", "GET /api/v1/class/exercises/kill-the-leader", "", 401, ""},
		{"Bob", "GET /api/v1/class/exercises/kill-the-leader", "", 200, ""},
		{"Bob", "GET /api/v1/class/exercises/none", "", 404, ""},
		{"", "GET /api/v1/class/corrections", "", 401, ""},
		{"Bob", "GET /api/v1/class/corrections", "", 200, ""},
		{"", "GET " + work, "", 401, ""},
		{"Bob", "GET " + work, "", 200, ""},
		{"Cid", "GET " + work, "", 204, ""},
		{"Bob", "GET /api/v1/class/work/none", "", 404, ""},
		{"", "POST " + work, "", 401, ""},
		{"other site", "POST " + work, "", 403, ""},
		{"Cid", "POST " + work, "{news}", 404, ""},
		{"Bob", "POST " + work, "{news}", 200, ""},
		{"Bob", "POST " + work, `{"run":"` + RunID + `","from":9}`, 409, ""},
		{"Bob", "POST " + work, "{}", 422, ""},
		{"Bob", "POST " + work, long, 413, ""},
		{"Bob", "POST " + work, broken, 503, ""},
		{"Bob", "POST " + work, `{"run":"` + RunID + `"}`, 409, "UPDATE works SET device = 'another'"},
		{"", runs, "", 401, ""},
		{"other site", runs, "", 403, ""},
		{"Bob", "POST /api/v1/class/runs/none", "", 404, ""},
		{"Bob", runs, "{recording}", 202, ""},
		{"Bob", runs, "{}", 422, ""},
		{"Bob", runs, long, 413, ""},
		{"Bob", runs, broken, 503, ""},
		{"Bob", runs, "{recording}", 429, `DELETE FROM submissions WHERE state = 'waiting'; WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 500)
			INSERT INTO submissions (id, learner, exercise, sent, sha256, recording, state, passed, points, most, verdict, deeds)
			SELECT 'x' || i, learner, exercise, sent, 'x' || i, recording, state, passed, points, most, verdict, deeds FROM n,
			(SELECT * FROM submissions WHERE learner = '{learner}' AND exercise = 'kill-the-leader' LIMIT 1) AS one`},
		{"", scripts, "", 401, ""},
		{"other site", scripts, "", 403, ""},
		{"Bob", "POST /api/v1/class/scripts/none", "", 404, ""},
		{"Bob", scripts, `{"script":"good"}`, 202, ""},
		{"Bob", scripts, `{"script":""}`, 422, ""},
		{"Bob", scripts, long, 413, ""},
		{"Bob", scripts, broken, 503, ""},
		{"Bob", scripts, `{"script":"one more"}`, 429, "UPDATE submissions SET exercise = 'a-runbook' WHERE id LIKE 'x%'"},
		{"Ada", "GET /class/w/{id}/grades.json", "", 200, "UPDATE learners SET key = 'k', email = 'e', lms = '{\"SIS User ID\":\"7\"}'"},
		{"Ada", "GET /class/w/{id}/grades.json", "", 200, "INSERT INTO marks SELECT id, id, 'kill-the-leader', 3, 'so', '', 1, 50 FROM learners"},
		{"Eve", "GET /class/w/{id}/grades.json", "", 404, ""},
		{"", "GET /class/w/{id}/grades.json", "", 303, ""},
		{"script", "GET /api/v1/workshop/grades", "", 200, "UPDATE workshops SET withhold_exam = 1"},
		{"script", "GET /api/v1/workshop/roster", "", 200, "UPDATE workshops SET withhold_exam = 0"},
		{"", "GET /api/v1/workshop/grades", "", 401, ""},
		{"", "GET /api/v1/workshop/roster", "", 401, ""},
		{"Bob", exam, "{}", 200, "UPDATE workshops SET exam_attempts = 1"},
		{"Bob", exam, `{"finish":"none"}`, 404, ""},
		{"Bob", receipts, `{"receipts":["submission none 0 0 1 \"\""]}`, 200, ""},
		{"Bob", receipts, `{"receipts":7}`, 422, ""},
		{"", receipts, "{}", 401, ""},
		{"erased", receipts, "{}", 410, ""},
		{"Bob", solution, "{}", 200, ""},
		{"Bob", "GET " + draft, "", 200, ""},
		{"Bob", "POST " + draft, `{"text":"x"}`, 200, ""},
		{"Bob", "POST " + draft, `{"text":7}`, 422, ""},
		{"Bob", answer, `{"question":"1","choice":0}`, 200, ""},
		{"Bob", answer, `{"question":"1","choice":9}`, 422, ""},
		{"Bob", runs, "{recording}", 507, "UPDATE learners SET bytes = 1000000000"},
		{"Bob", scripts, `{"script":"more"}`, 507, "DELETE FROM submissions WHERE id LIKE 'x%'"},
		{"Bob", "POST " + work, `{"run":"` + RunID + `","from":3,"take":true,"inputs":[[99,{"type":"eof"}]]}`, 507, ""},
		{"Bob", "POST " + draft, `{"text":"longer"}`, 507, ""},
		{"Bob", runs, "{recording}", 202, "UPDATE learners SET bytes = 0; UPDATE workshops SET closes = 1, solutions = 0"},
		{"Bob", exam, "{}", 422, ""},
		{"Bob", solution, "{}", 422, ""},
		{"Bob", "GET /api/v1/class/exercises/" + sealed, "", 403, ""},
		{"Bob", "GET /api/v1/class/work/" + sealed, "", 403, ""},
		{"guesser", "GET /api/v1/workshop/grades", "", 429, ""},
		{"guesser", "GET /api/v1/workshop/roster", "", 429, ""},
	} {
		Execute(t, s, strings.ReplaceAll(ask.before, "{learner}", c.adas["{learner}"]))
		var headers []string
		switch ask.who {
		case "text":
			headers = []string{"Content-Type", "text/plain"}
		case "script":
			headers = []string{"Authorization", "Bearer " + c.adas["{bearer}"]}
		case "guesser":
			headers = []string{"Authorization", "Bearer wrong"}
			for range handler.MaxFailedGuesses {
				c.ask(app, "", ask.route, "", nil, headers...)
			}
		case "erased":
			headers = []string{"X-Quorumlab-Learner", "erased"}
		case "other site":
			headers = []string{"Sec-Fetch-Site", "cross-site"}
		}
		r, w := c.request(ask.who, ask.route, ask.body, c.adas, headers...), httptest.NewRecorder()
		if ask.body == broken {
			r.Body = io.NopCloser(iotest.ErrReader(io.ErrUnexpectedEOF))
		}
		if ask.who == "compiling" {
			compiling.ServeHTTP(w, r)
		} else {
			app.ServeHTTP(w, r)
		}
		if w.Code != ask.status {
			t.Errorf("%s, %s: %d, expected %d: %s", ask.who, ask.route, w.Code, ask.status, w.Body)
			continue
		}
		answer, err := d.check(ask.route, w)
		if err != nil {
			t.Errorf("%s, %s, %d: %v\n%s", ask.who, ask.route, w.Code, err, w.Body)
		}
		seen[answer] = true
	}
	for _, operation := range d.operations() {
		method, path, _ := strings.Cut(operation, " ")
		_, responses := d.at("paths", path, strings.ToLower(method), "responses")
		for status := range responses {
			if answer := operation + " " + status; !seen[answer] && status != "default" {
				t.Errorf("%s is described, and nothing was answered so", answer)
			}
		}
	}
}

// check holds an answer to its description, and gives the place of that.
func (d *description) check(route string, w *httptest.ResponseRecorder) (answer string, err error) {
	operations := d.operations()
	at := slices.IndexFunc(operations, func(operation string) bool {
		mine, asked := strings.Split(operation, "/"), strings.Split(route, "/")
		return slices.EqualFunc(mine, asked, func(mine, asked string) bool { return mine == asked || strings.HasPrefix(mine, "{") })
	})
	if at < 0 {
		return "", errors.New("it is not described")
	}
	method, path, _ := strings.Cut(operations[at], " ")
	status := w.Result().Status[:3]
	if status == "500" {
		status = "default"
	}
	answer = operations[at] + " " + status
	place := []string{"paths", path, strings.ToLower(method), "responses", status}
	_, response := d.at(place...)
	if response == nil {
		return answer, errors.New("there is no such status")
	}
	headers, _ := response["headers"].(map[string]any)
	for name := range headers {
		if w.Header().Get(name) == "" {
			return answer, errors.New("there is no " + name)
		}
	}
	content, _ := response["content"].(map[string]any)
	if content == nil {
		if w.Body.Len() > 0 {
			return answer, errors.New("no body is described")
		}
		return answer, nil
	}
	kind, _, _ := strings.Cut(w.Header().Get("Content-Type"), ";")
	var value any = w.Body.String()
	if kind == "application/json" {
		if value, err = jsonschema.UnmarshalJSON(w.Body); err != nil {
			return answer, err
		}
	}
	from, _ := d.at(place...)
	return answer, d.fits(from+"/content/"+escaped([]string{kind})[0]+"/schema", value)
}

// TestSchemasHaveEveryField of the types that the handlers read and write.
func TestSchemasHaveEveryField(t *testing.T) {
	d := readDescription(t)
	for name, of := range map[string]any{
		"Recording": recording.Recording{}, "World": recording.World{}, "Verdict": engine.Verdict{}, "Step": grader.StepReport{}, "News": workshop.News{},
		"World/properties/machines/items": recording.Machine{}, "World/properties/tls": recording.TLS{}, "Recording/properties/exercise": recording.Exercise{},
		"Verdict/properties/par": grader.Par{}, "Verdict/properties/violations/items": grader.Violation{},
	} {
		_, schema := d.at(append([]string{"components", "schemas"}, append(strings.Split(name, "/"), "properties")...)...)
		if has, described := fieldsOf(reflect.TypeOf(of)), slices.Sorted(maps.Keys(schema)); !slices.Equal(has, described) {
			t.Errorf("%s has %s, described are %s", name, has, described)
		}
	}
}

func fieldsOf(of reflect.Type) (all []string) {
	for _, field := range reflect.VisibleFields(of) {
		if name, _, _ := strings.Cut(field.Tag.Get("json"), ","); name != "" {
			all = append(all, name)
		}
	}
	slices.Sort(all)
	return all
}

// TestExamples fit what they are examples of.
func TestExamples(t *testing.T) {
	d, found := readDescription(t), 0
	var walk func(node any, place []string)
	walk = func(node any, place []string) {
		children, _ := node.(map[string]any)
		if example, ok := children["example"]; ok {
			at := "#/" + strings.Join(escaped(place), "/")
			if children["schema"] != nil {
				at += "/schema"
			}
			found++
			if err := d.fits(at, example); err != nil {
				t.Errorf("%s: %v", at, err)
			}
		}
		for name, child := range children {
			if name != "example" {
				walk(child, append(slices.Clone(place), name))
			}
		}
	}
	walk(d.document, nil)
	if found < 10 {
		t.Errorf("only %d examples", found)
	}
}
