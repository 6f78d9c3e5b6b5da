package courseyaml

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

type sample struct {
	Title string   `yaml:"title" json:",omitempty"`
	Check string   `yaml:"check" json:",omitempty"`
	TLS   bool     `yaml:"tls" json:",omitempty"`
	N     int      `yaml:"n" json:",omitempty"`
	List  []string `yaml:"list" json:",omitempty"`
	More  []sample `yaml:"more" json:",omitempty"`
}

func TestSpellingsHaveTheirMeaning(t *testing.T) {
	for want, texts := range map[string][]string{
		`{"TLS":true}`: {"tls: true", "tls: True", "tls: TRUE", "tls: yes", "tls: On", "tls: Y", `tls: "true"`, "tls: !!bool true"},
		`{}`: {
			"tls: false", "tls: False", "tls: NO", "tls: off", "tls: n", "tls:", "tls: ~", "title: null", "n: NULL", "", "# no", "---\n",
		},
		`{"N":10}`: {
			"n: 10", "n: 010", "n: +10", "n: '10'", "n: 0xA", "n: 0o12", "n: 0b1010", "n: 1_0", "n: 10.0", "n: 1e1",
			"---\nn: 10\n...\n", "n: 10\n---\n", "%YAML 1.2\n---\nn: 10", "n:\t10",
		},
		`{"Title":"3.10"}`:     {"title: 3.10", "title: !!binary My4xMA=="},
		`{"Title":"null"}`:     {"title: 'null'", "title: !!str null"},
		`{"Title":"“A” b"}`:    {"title: “A” b"},
		`{"Check":"! grep x"}`: {"check: '! grep x'", "check: |-\n  ! grep x"},
		`{"List":["a","a"]}`:   {"list: [&x a, *x]", "list:\n- a\n-\n- a"},
		`{"More":[{"Title":"a","N":1},{"Title":"a","N":2}]}`: {
			"more: [&x {title: a, n: 1}, {<<: *x, n: 2}]",
			"more: [&x {title: a, n: 1}, {n: 2, <<: *x}]",
			"more: [&x {title: a, n: 1}, {<<: [{n: 2}, *x]}]",
		},
	} {
		for _, text := range texts {
			var into sample
			_, errs := Decode([]byte(text), &into)
			if got, _ := json.Marshal(into); errs != nil || string(got) != want {
				t.Errorf("%q: got %s, %v; want %s", text, got, errs, want)
			}
		}
	}
}

func TestErrorsNameTheLineAndTheCause(t *testing.T) {
	bomb := "list: &a0 [a, a, a, a, a, a, a, a]\n"
	for i := range 30 {
		bomb += fmt.Sprintf("k%d: &a%d [%s]\n", i, i+1, strings.Repeat(fmt.Sprintf("*a%d, ", i), 8))
	}
	for text, want := range map[string]string{
		"tls: 1":                         `1: expected true or false, not "1"`,
		"n: 7.5":                         `1: expected an integer, not "7.5"`,
		"n: .inf":                        "1: expected an integer",
		"n: 9223372036854775807":         "1: expected an integer",
		"n: 1e30":                        "1: expected an integer",
		"n: [1]":                         "1: expected an integer, not a list",
		"title: [Draft]":                 "1: expected a string, not a list; put quotes",
		"n: 1\ntitel: a":                 "2: unknown field titel; valid fields are title, check,",
		`"\u202e[2J": 1`:                 `1: unknown field \u202e[2J;`,
		"n: 1\nn: 2":                     "2: duplicate field n",
		"n: 1\n---\ntls: true":           "3: this starts a second YAML document",
		"n: 1\n---\ntitle: a: b":         "3: YAML reads the punctuation",
		"title: é\ncheck: ! grep x":      "2: YAML reads a leading ! as a tag",
		"{title: é, check: &a !grep x}":  "1: YAML reads a leading ! as a tag",
		"more: &x [*x]":                  "1: the alias *x must follow the end",
		"more: [&x {<<: *x}]":            "1: the alias *x must follow the end",
		"<<: a":                          "1: <<: expected an alias of a mapping",
		bomb:                             "5: aliases may add at most 128 KiB",
		"list: [a,\u00a0b]":              "1: this is a no-break space (U+00A0)",
		"list: [“a”]":                    "1: “ is a curly quote",
		"title:\u00a0A\nn: 1":            "1: this is a no-break space (U+00A0)",
		"title:\u00a0A":                  "1: this is a no-break space (U+00A0)",
		"title: A\u00a0b\nn: 1\u202f":    "2: this is a no-break space (U+202F)",
		"n: 1\n\u200btls: true":          "2: this is an invisible character (U+200B)",
		"title:\n  -\u00a0a\n  -\u00a0b": "2: this is a no-break space",
		"list:\n\t- a":                   "2: this is a tab",
	} {
		_, errs := Decode([]byte(text), new(sample))
		if errs == nil || !strings.HasPrefix(fmt.Sprintf("%d: %s", errs[0].Line, errs[0].Text), want) {
			t.Errorf("%.60q: got %v, want %s", text, errs, want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	f.Add([]byte("title: &t a\nmore: [&x {list: [*t, ~], n: 0x1}, {<<: *x, check: ! b}]\n---\n"))
	f.Fuzz(func(t *testing.T, text []byte) {
		_, errs := Decode(text, new(sample))
		for _, e := range errs {
			if e.Line < 1 || e.Text == "" {
				t.Errorf("got %+v", e)
			}
		}
	})
}
