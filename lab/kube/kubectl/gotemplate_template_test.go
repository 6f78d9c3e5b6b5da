package kubectl

import (
	"encoding/json"
	"strings"
	"testing"
	"text/template"
)

const data = `{"items":[{"name":"a","n":1,"labels":{"app":"web","tier":"x"}},{"name":"b","n":2.5,"on":true}],"kind":"List","none":null}`

// What real templates give is what these have to.
func TestLikeTheRealOne(t *testing.T) {
	var v any
	if err := json.Unmarshal([]byte(data), &v); err != nil {
		t.Fatal(err)
	}
	for _, text := range []string{
		"", "plain", "{{len .items}}", "{{.kind}} {{.missing}} {{.missing.more}}", `{{range .items}}{{.name}}{{"\n"}}{{end}}`,
		`{{range $i, $x := .items}}{{$i}}={{$x.name}},{{$.kind}};{{else}}none{{end}}`, `{{range .missing}}x{{else}}none{{end}}`,
		`{{range $k, $v := (index .items 0).labels}}{{$k}}:{{$v}} {{end}}`, `{{with .items}}{{len .}}{{end}}`, `{{if eq .kind "List"}}yes{{else}}no{{end}}`,
		`{{if and .kind .missing}}a{{else if or .missing .kind}}b{{end}}`, `{{(index .items 1).n | printf "%.1f"}}`, `{{printf "%s-%v" .kind (len .items)}}`,
		`{{$x := 1}}{{$x}}{{$x = 2}}{{$x}}`, `{{range .items}}{{if .on}}{{break}}{{end}}{{.name}}{{end}}`, `{{define "x"}}<{{.}}>{{end}}{{template "x" .kind}}`,
		`{{index .items 5}}`, `{{.kind.more}}`, `{{if eq (index .items 0).n 1}}x{{end}}`, `{{.items`, `{{nosuch .}}`, `{{len .missing}}`, `{{range .kind}}x{{end}}`,
		`{{not .missing}} {{ne .kind "x"}} {{lt 1 2}} {{html "<a>"}} {{- /* comment */ -}} .`, `{{.items | len}}`, `{{print 1 2 "x"}}`, `{{"x" | len | printf "%d%d" 3}}`,
		`{{slice .kind 1}} {{slice .kind 1 3}} {{len (slice .items 1)}}`, `{{slice .kind 3 1}}`, `{{slice .kind 9}}`, `{{slice .none 1}}`, `{{slice .kind 1 2 3}}`,
	} {
		for _, strict := range []bool{false, true} {
			var want, got strings.Builder
			real, failed := template.New("output").Parse(text)
			if failed == nil {
				if strict {
					real.Option("missingkey=error")
				}
				failed = real.Execute(&want, v)
			}
			ours, err := parseGoTemplate("output", text, strict)
			if err == nil {
				err = ours.Execute(&got, v)
			}
			if (err == nil) != (failed == nil) || got.String() != want.String() {
				t.Errorf("%s (strict: %t): %q, %v; want %q, %v", text, strict, got.String(), err, want.String(), failed)
			} else if err != nil && err.Error() != failed.Error() {
				t.Logf("%s: %v; the real one says %v", text, err, failed)
			}
		}
	}
}
