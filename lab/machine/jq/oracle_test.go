package jq

import (
	"bytes"
	"encoding/json"
	"errors"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/itchyny/gojq"
)

// writer of programs: each function gives one of a kind at random. Objects have
// the keys a, b and c, in this order, since gojq sorts keys and jq does not.
type author struct {
	*rand.Rand
	depth int
}

func (a *author) of(list ...string) string { return list[a.IntN(len(list))] }

func (a *author) input(depth int) any {
	n := 10
	if depth > 2 {
		n = 7
	}
	switch a.IntN(n) {
	case 0:
		return nil
	case 1:
		return a.IntN(2) == 0
	case 2, 3:
		return float64(a.IntN(12) - 3)
	case 4:
		return float64(a.IntN(100)) / 8
	case 5, 6:
		return a.of("", "x", "a b", "m1", "10.0.0.1", "éa", "1", "a,b,a", "Leader", "aXbX")
	case 7, 8:
		list := make([]any, a.IntN(4))
		for i := range list {
			list[i] = a.input(depth + 1)
		}
		return list
	}
	return map[string]any{"a": a.input(depth + 1), "b": a.input(depth + 1), "c": a.input(depth + 1)}
}

func (a *author) path() string {
	return a.of(".", ".a", ".b", ".c", "(arrays | .[0])", "(arrays | .[-1])", ".[]", ".[]?", ".a?", ".a.b", ".[1:]", ".[:1]", ".[0:2]", "..", "(.a | arrays | .[0])", "first(.[]?)", "getpath([\"a\",\"b\"])",
		"(.a,.b)", "select(.a)", "(.a // .b)", "(if .a? then .a else .b? end)", "limit(1; .[]?)", "(.[]? | select(. != null))", "recurse", "recurse(.[]?)")
}

func (a *author) program() string {
	if a.depth++; a.depth > 14 {
		a.depth--
		return a.of(".", "1", "null", `"a"`)
	}
	defer func() { a.depth-- }()
	x := a.program
	switch a.IntN(34) {
	case 0, 1, 2, 3:
		return a.path()
	case 4, 5, 6:
		return "(" + x() + " | " + x() + ")"
	case 7:
		return "(" + x() + ", " + x() + ")"
	case 8, 9:
		return "(" + x() + " " + a.of("+", "-", "*", "/", "%", "==", "!=", "<", "<=", ">", ">=", "and", "or", "//") + " " + x() + ")"
	case 10:
		return "[" + x() + "]"
	case 11:
		return "{a: (" + x() + "), b: (" + x() + "), c: (" + x() + ")}"
	case 12:
		return "(if " + x() + " then " + x() + " else " + x() + " end)"
	case 13:
		return "(try " + x() + " catch " + a.of("1", "null", "[1]") + ")"
	case 14:
		return x() + "?"
	case 15:
		return a.of("map", "select", "sort_by", "group_by", "unique_by", "min_by", "max_by", "any", "all", "path", "map_values", "first", "last", "isempty", "paths",
			"walk", "add", "with_entries", "to_entries | map") + "(" + x() + ")"
	case 16, 17, 18:
		return a.of("length", "keys", "values", "type", "not", "add", "any", "all", "flatten", "floor", "sqrt", "tostring", "tojson", "sort", "unique",
			"min", "max", "to_entries", "arrays | first", "arrays | last", "explode", "ascii_downcase", "ascii_upcase", "tonumber", "(map(arrays) | transpose)", "empty", "paths",
			"scalars", "numbers", "strings", "iterables", "@text", "@json", "@html", "@uri", "@base64", "@csv", "@tsv", "@sh", "fabs",
			"tostream", "[tostream]", "select(. != \"\") | fromjson", "(tostring | ltrimstr(\"a\"))", "(tostring | rtrimstr(\"b\"))", "join(\",\")", "split(\",\")", "split(\"\")", "indices(\"a\")", "indices(1)",
			"index(\"b\")", "rindex(\"a\")", "contains(\"a\")", "contains([1])", "inside([1,2])", "has(\"a\")", "has(0)", "startswith(\"a\")", "endswith(\"b\")",
			"flatten(1)", "test(\"a\")", "[match(\"a|x\"; \"gi\") | .offset, .string]", "capture(\"(?<n>[a-z])\")", "[scan(\"[a-z]\")]", "[scan(\"([a-z])([0-9]?)\")]",
			"sub(\"a\"; \"<>\")", "gsub(\"(?<x>[ab])\"; \"<\\(.x)>\")", "gsub(\"\"; \"-\")", "split(\",\"; null)", "[splits(\"[ ,]+\")]", "combinations", "trim", "@base64d",
			"ascii", "implode", "numbers | todate", "numbers | gmtime", "tojson | fromjson", "error", "getpath([\"a\"])", "delpaths([[\"a\",\"b\"]])", "arrays | del(.[0])", "del(.a)?", "setpath([\"a\"]; 1)",
			"to_entries | from_entries", "pick(.a)", "limit(2; .[]?)", "arrays | nth(1)", "until(true; .)", "[while(type == \"number\" and . < 9; . + 2)]", "[range(0; 5; 2)]", "[range(3)]",
			"[limit(3; repeat(1))]", "IN(1, 2)", "ascii_downcase?", "(.. |= .)", "skip(1; .[]?)")
	case 19:
		return "(" + x() + " as $x | " + a.of("$x", "[$x, .]", "$x + 1", "(arrays | .[$x]?)") + ")"
	case 20:
		return "(" + x() + " as [$x, $y] | [$y, $x])"
	case 21:
		return "(" + x() + " as {a: $x, $b} | [$b, $x])"
	case 22:
		return "(reduce " + x() + " as $x (" + x() + "; " + a.of(". + $x", "[., $x]", "$x", ". + 1") + "))"
	case 23:
		return "[foreach " + x() + " as $x (0; " + a.of(". + 1", "$x", "., $x") + "; " + a.of("[$x, .]", ".", "empty") + ")]"
	case 24:
		return "(" + a.path() + " " + a.of("=", "|=", "+=", "-=", "*=", "//=", "|=") + " " + x() + ")"
	case 25:
		return `"p\(` + x() + `)q"`
	case 26:
		return a.of("@base64", "@sh", "@json", "@uri", "@html") + ` "p \(` + x() + `) \(` + x() + `)"`
	case 27:
		return "(label $out | " + x() + " | ., break $out)"
	case 28:
		return "(def f: " + x() + "; f | f)"
	case 29:
		return "(def f(g): [g, g]; f(" + x() + "))"
	case 30:
		return "(def f($v; g): $v, g; f(" + x() + "; " + x() + "))"
	case 31:
		return "-(" + x() + ")"
	case 32:
		return "(" + x() + " | arrays)[" + a.of("0", "1:", ":-1", "\"a\"", "") + "]"
	}
	return a.of("0", "1", "2.5", "-1", `"a"`, `"b,c"`, "null", "true", "false", "[]", "{}", "[1,2,3]", `["b","a"]`, `[{"a":1,"b":2,"c":3}]`)
}

const mostResults = 200

var errEnough = errors.New("enough")

// ours and theirs give the results as JSON; an error is the last of them.
func ours(program string, input any) (results []string, ok bool) {
	p, err := Compile(program, nil)
	if err != nil {
		return []string{"does not compile"}, true
	}
	p.Now, p.Env = time.Now, func() [][2]string { return nil }
	text, _ := json.Marshal(input)
	v, _, err := (&Reader{Text: string(text)}).Next()
	if err != nil {
		panic(err)
	}
	w := Writer{Compact: true, Sorted: true}
	err = p.Run(v, func(v any) error {
		if results = append(results, string(w.Append(nil, v))); len(results) > mostResults {
			return errEnough
		}
		return nil
	})
	if err != nil && err != errEnough {
		if _, caught := err.(thrown); !caught || strings.HasPrefix(err.Error(), "Cannot index string with number") {
			return nil, false // a bound, or what only gojq does
		}
		results = append(results, "error")
	}
	return results, true
}

func theirs(program string, input any) (results []string, text string) {
	query, err := gojq.Parse(program)
	if err != nil {
		return []string{"does not compile"}, err.Error()
	}
	code, err := gojq.Compile(query)
	if err != nil {
		return []string{"does not compile"}, err.Error()
	}
	iter := code.Run(input)
	for len(results) <= mostResults {
		v, ok := iter.Next()
		if !ok {
			break
		}
		if err, ok := v.(error); ok {
			return append(results, "error"), err.Error()
		}
		b, err := gojq.Marshal(v)
		if err != nil {
			panic(err)
		}
		results = append(results, strings.ReplaceAll(string(bytes.TrimSpace(b)), `\ufffd`, "\uFFFD"))
	}
	return results, ""
}

// plain writes results without the sign of zero, which gojq's integers lack.
func plain(results []string) string {
	return strings.ReplaceAll(strings.Join(results, "\n"), "-0", "0")
}

// pathOfReduce has no one right result: jq 1.7 and 1.8 differ on whether `?` catches its error.
var pathOfReduce = regexp.MustCompile(`\bpath\(\(reduce .*\)\?\)`)

// TestOracle runs many programs here and in gojq.
func TestOracle(t *testing.T) {
	const programs = 12000
	failed := 0
	for seed := range uint64(programs) {
		a := &author{Rand: rand.New(rand.NewPCG(seed, 14)), depth: 9}
		program, input := a.program(), a.input(0)
		got, ok := ours(program, input)
		if !ok || pathOfReduce.MatchString(program) {
			continue
		}
		want, why := theirs(program, input)
		if plain(got) != plain(want) {
			text, _ := json.Marshal(input)
			t.Errorf("seed %d: %s | jq '%s'\ngot:  %s\nwant: %s %s", seed, text, program, strings.Join(got, "  "), strings.Join(want, "  "), why)
			if failed++; failed > 15 {
				t.Fatal("and so on")
			}
		}
	}
}
