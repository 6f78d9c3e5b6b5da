package shell

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"quorumlab/lab/machine/jq"
)

// pythonUtility is python3 -m json.tool [--sort-keys] [--compact] [--no-ensure-ascii] [FILE], and no more of Python.
func pythonUtility(p *Process) int {
	if len(p.Args) < 3 || p.Args[1] != "-m" || p.Args[2] != "json.tool" {
		return p.Fail("the lab simulates only python3 -m json.tool. Use jq for JSON, and awk or sed for text") * 127
	}
	has := func(option string) bool { return slices.Contains(p.Args, option) }
	w := jq.Writer{Indent: "    ", Sorted: has("--sort-keys"), Compact: has("--compact"), ASCII: !has("--no-ensure-ascii")}
	names := slices.DeleteFunc(slices.Clone(p.Args[3:]), func(s string) bool { return strings.HasPrefix(s, "--") })
	bad := 0
	code := p.eachInput(names[:min(1, len(names))], func(_ string, r io.Reader) {
		reader := &jq.Reader{Text: string(p.slurp(r))}
		v, ok, err := reader.Next()
		if err != nil || !ok {
			bad = 1
			fmt.Fprintln(p.Stderr, "Expecting value: line 1 column 1 (char 0)")
			return
		}
		fmt.Fprintln(p.Stdout, string(w.Append(nil, v)))
	})
	return max(code, bad)
}
