package layout

import (
	"encoding/json"
	"errors"
	"fmt"
)

// request is an input of tools.wasm.
type request struct {
	Type    string          `json:"type"`
	Link    string          `json:"link"`
	Layout  Layout          `json:"layout"`
	Results [][]Measurement `json:"results"`
}

type response struct {
	Type   string  `json:"type"`
	Layout *Layout `json:"layout,omitempty"`
	*Progress
	*Problem          // the first of Problems
	Problems Problems `json:"problems,omitempty"`
}

// Respond handles one request to tools.wasm. The response to an invalid request has the type "error".
func Respond(text []byte) []byte {
	r, err := respond(text)
	if err != nil {
		problems, ok := errors.AsType[Problems](err)
		if !ok {
			problems = Problems{{Text: err.Error()}}
		}
		r = response{Type: "error", Problem: &problems[0], Problems: problems}
	}
	line, _ := json.Marshal(r) // it has only finite numbers
	return line
}

func respond(text []byte) (response, error) {
	var r request
	if err := json.Unmarshal(text, &r); err != nil {
		return response{}, err
	}
	switch r.Type {
	case "parse":
		l, err := Parse(r.Link)
		problems, _ := errors.AsType[Problems](err)
		for i, p := range problems { // a link has no form fields, so the text has to name the value
			problems[i] = Problem{Field: "link", Text: p.Flag[len("--"):] + ": " + p.Text}
		}
		return response{Type: "layout", Layout: &l}, err
	case "test":
		p, err := Test(r.Layout, r.Results)
		return response{Type: "progress", Progress: p}, err
	}
	return response{}, fmt.Errorf("unknown request type %.40q", r.Type)
}
