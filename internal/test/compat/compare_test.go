package compat

import (
	"fmt"
	"strings"
	"testing"
)

func TestCompare(t *testing.T) {
	for _, test := range []struct{ rule, released, current, want string }{
		{"status", "one", "two", ""},
		{"text", "lab a\n", "lab a\n", ""},
		{"text", "lab a\n", "lab a\nversion b\n", "is now"},
		{"layout", "lab 8a20 at /abcdefghijklmnopq\n", "lab ee2f at /qponmlkjihgfedcba\n", ""},
		{"layout", "3 passed\n", "3 tests passed\n", "is now"},
		{"lines", "a\nb\n", "b\nc\na\n", ""},
		{"lines", "a\nb\n", "a\nbb\n", `"b" is gone`},
		{"csv", "a,b\n1,2\n", "a,b,c\n1,2,3\n", ""},
		{"csv", "a,b\n1,2\n", "a,c,b\n1,3,2\n", "is now"},
		{"csv", "a,b\n1,2\n", "a,b (new)\n1,2\n", "is now"},
		{"csv", "a\n1\n", "a\n1\n2\n", "is now"},
		{"json", `{"a":{"b":1},"message":"x"}`, `{"c":2,"a":{"b":1,"d":3},"message":"y"}`, ""},
		{"json", `{"a":{"b":1}}`, `{"a":{"b":2}}`, "output[0].a.b was 1"},
		{"json", `{"a":null}`, `{}`, "a is gone"},
		{"json", `[1,2]`, `[2,1]`, "output[0][0] was 1"},
		{"json", `[1]`, `[1,2]`, "had 1 elements"},
		{"json", "{}\n{}\n", "{\n}\n{\n}\n", "one value per line"},
		{"json", `{}`, `{} done`, "invalid character"},
		{"json:now", `{"now":{"ms":1},"a":1}`, `{"now":{"ms":2},"a":1}`, ""},
		{"json:now", `{"now":1}`, `{"now":"1"}`, "now was 1"},
		{"types", `[{"id":"a","n":1}]`, `[{"id":"b"},{"id":"c","n":2}]`, ""},
		{"types", `[{"id":"a","n":1}]`, `[{"id":"b"}]`, "n is gone"},
		{"types", `[1]`, `[]`, "now has 0"},
		{"jsno", "", "", "unknown rule"},
	} {
		err := Compare(test.rule, test.released, test.current)
		if (err == nil) != (test.want == "") || !strings.Contains(fmt.Sprint(err), test.want) {
			t.Errorf("%+v: got %v", test, err)
		}
	}
}
