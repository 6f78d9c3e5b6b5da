package shell

//lint:file-ignore ST1005 jq's own words

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/machine/jq"
)

// jqRun is one call of jq.
type jqRun struct {
	p          *Process
	o          optionSet
	writer     jq.Writer
	variables  [][2]any
	named      [][2]any
	positional []any
	program    *jq.Program
	texts      []jqText
	reader     *jq.Reader
	file       string
	slurped    bool
	failed     int
	last       any
	shown      bool // there was a result
}

type jqText struct{ name, text string }

// jqUtility is jq [OPTION]... PROGRAM [FILE]...
func jqUtility(p *Process) int {
	j := &jqRun{p: p, o: optionSet{}, writer: jq.Writer{Indent: "  "}}
	operands, code := j.options(p.Args[1:])
	if code != 0 {
		return code
	}
	text := "."
	if from, ok := j.o.value('f'); ok {
		data, err := p.FS.ReadFile(p.Path(from))
		if err != nil {
			return p.Misuse("error: Could not open %s: %s", from, files.Reason(err))
		}
		text = string(data)
	} else if len(operands) > 0 {
		text, operands = operands[0], operands[1:]
	} else if p.runner.fds[0].terminal {
		return p.Misuse("missing filter; for example: etcdctl member list -w json | jq '.members[].name'")
	}
	all := jq.Object([][2]any{{"positional", append([]any{}, j.positional...)}, {"named", jq.Object(j.named)}})
	j.variables = append(j.variables, [2]any{"$ARGS", all})
	var err error
	if j.program, err = jq.Compile(text, j.variables); err != nil {
		fmt.Fprintf(p.Stderr, "jq: error: %v\njq: 1 compile error\n", err)
		return 3
	}
	return j.run(operands)
}

// jqLong are jq's long options; those with a value are read by options itself.
var jqLong = map[string]byte{"null-input": 'n', "raw-output": 'r', "join-output": 'j', "compact-output": 'c', "slurp": 's', "exit-status": 'e',
	"sort-keys": 'S', "raw-input": 'R', "ascii-output": 'a', "color-output": 'C', "monochrome-output": 'M', "tab": 't', "from-file": 'f',
	"help": 'h', "version": 'V', "unbuffered": 'u', "seq": 'q'}

func (j *jqRun) options(args []string) (operands []string, code int) {
	take := func(n int) []string {
		if len(args) < n {
			args = nil
			return nil
		}
		taken := args[:n]
		args = args[n:]
		return taken
	}
	rest, asJSON := false, false
	for len(args) > 0 {
		word := take(1)[0]
		switch {
		case word == "--args" || word == "--jsonargs":
			rest, asJSON = true, word == "--jsonargs"
		case word == "--arg" || word == "--argjson" || word == "--slurpfile" || word == "--rawfile":
			pair := take(2)
			if pair == nil {
				return nil, j.p.Misuse("error: %s takes two parameters (e.g. %s name value)", word, word)
			}
			v, err := j.argument(word, pair[1])
			if err != nil {
				return nil, j.p.Misuse("error: %v", err)
			}
			j.variables = append(j.variables, [2]any{"$" + pair[0], v})
			j.named = append(j.named, [2]any{pair[0], v})
		case word == "--indent":
			n := take(1)
			width, err := strconv.Atoi(strings.Join(n, ""))
			if err != nil || width < 0 || width > 7 {
				return nil, j.p.Misuse("error: --indent takes a number from 0 to 7")
			}
			j.writer.Indent, j.writer.Compact = strings.Repeat(" ", width), width == 0
		case strings.HasPrefix(word, "--") && len(word) > 2:
			letter := jqLong[word[2:]]
			if letter == 0 {
				return nil, j.p.Misuse("Unknown arguments: %s\nUse jq --help for help with command-line options", word)
			}
			j.o[letter] = ""
		case len(word) > 1 && word[0] == '-' && word != "--":
			for _, letter := range []byte(word[1:]) {
				if strings.IndexByte("nrjcseSRaCMfhV", letter) < 0 {
					return nil, j.p.Misuse("Unknown arguments: %s\nUse jq --help for help with command-line options", word)
				}
				j.o[letter] = ""
			}
		case word == "--":
		case rest && len(operands) > 0:
			v := any(word)
			if asJSON {
				var err error
				if v, err = j.argument("--argjson", word); err != nil {
					return nil, j.p.Misuse("error: %v", err)
				}
			}
			j.positional = append(j.positional, v)
		default:
			operands = append(operands, word)
		}
	}
	return j.settled(operands)
}

// settled applies the options that are switches.
func (j *jqRun) settled(operands []string) ([]string, int) {
	if j.o.has('h') {
		fmt.Fprintln(j.p.Stdout, usages["jq"])
		panic(killed{0})
	}
	if j.o.has('V') {
		fmt.Fprintln(j.p.Stdout, "jq-1.7.1")
		panic(killed{0})
	}
	if j.o.has('f') {
		if len(operands) == 0 {
			return nil, j.p.Misuse("error: -f takes a parameter (e.g. -f FILE)")
		}
		j.o['f'], operands = operands[0], operands[1:]
	}
	if j.o.has('t') {
		j.writer.Indent = "\t"
	}
	j.writer.Compact = j.writer.Compact || j.o.has('c')
	j.writer.Sorted, j.writer.ASCII = j.o.has('S'), j.o.has('a')
	j.writer.Coloured = j.o.has('C')
	return operands, 0
}

func (j *jqRun) argument(option, text string) (any, error) {
	switch option {
	case "--arg":
		return text, nil
	case "--argjson":
		v, ok, err := (&jq.Reader{Text: text}).Next()
		if err != nil || !ok {
			return nil, fmt.Errorf("Invalid JSON text passed to --argjson")
		}
		return v, nil
	}
	data, err := j.p.FS.ReadFile(j.p.Path(text))
	if err != nil {
		return nil, fmt.Errorf("Bad JSON in --%s %s: Could not open %s: %s", option[2:], text, text, files.Reason(err))
	}
	if option == "--rawfile" {
		return string(data), nil
	}
	list := []any{}
	for r := (&jq.Reader{Text: string(data)}); ; {
		v, ok, err := r.Next()
		if err != nil {
			return nil, fmt.Errorf("Bad JSON in --slurpfile %s: %v", text, err)
		}
		if !ok {
			return list, nil
		}
		list = append(list, v)
	}
}

func (j *jqRun) run(names []string) int {
	p := j.p
	j.failed = 0
	if !j.o.has('n') || len(names) > 0 || !p.runner.fds[0].terminal {
		if len(names) == 0 {
			names = []string{"-"}
		}
		for _, name := range names {
			r, done, err := p.input(name)
			if err != nil {
				j.failed = p.Misuse("error: Could not open %s: %s", name, files.Reason(err))
				continue
			}
			j.texts = append(j.texts, jqText{name, string(p.slurp(r))})
			done()
		}
	}
	j.program.Input, j.program.Now, j.program.Stderr, j.program.Step = j.next, p.Now, p.Stderr, p.step
	j.program.Env = func() (list [][2]string) {
		for _, one := range p.Environ() {
			name, value, _ := strings.Cut(one, "=")
			list = append(list, [2]string{name, value})
		}
		return list
	}
	if j.o.has('n') {
		if code, over := j.one(nil); over {
			return code
		}
	}
	for !j.o.has('n') {
		v, ok, err := j.next()
		if err != nil {
			fmt.Fprintf(p.Stderr, "jq: parse error: %v\n", err)
			return 2
		}
		if !ok {
			break
		}
		if code, over := j.one(v); over {
			return code
		}
	}
	switch {
	case j.failed > 0:
		return j.failed
	case j.o.has('e') && !j.shown:
		return 4
	case j.o.has('e'):
		return oneIf(!jq.Truthy(j.last))
	}
	return 0
}

// next gives the next input of all files.
func (j *jqRun) next() (any, bool, error) {
	if j.o.has('s') {
		return j.slurp()
	}
	for {
		if j.reader == nil {
			if len(j.texts) == 0 {
				return nil, false, nil
			}
			j.reader, j.file = &jq.Reader{Text: j.texts[0].text}, j.texts[0].name
			j.texts = j.texts[1:]
			if j.program.File = j.file; j.file == "-" {
				j.program.File = ""
			}
		}
		next := j.reader.Next
		if j.o.has('R') {
			next = j.reader.Line
		}
		v, ok, err := next()
		if ok || err != nil {
			return v, ok, err
		}
		j.reader = nil
	}
}

// slurp gives all inputs as one.
func (j *jqRun) slurp() (any, bool, error) {
	if j.slurped {
		return nil, false, nil
	}
	j.slurped = true
	if j.o.has('R') {
		all := ""
		for _, one := range j.texts {
			all += one.text
		}
		return all, true, nil
	}
	delete(j.o, 's')
	defer func() { j.o['s'] = "" }()
	list := []any{}
	for {
		v, ok, err := j.next()
		if !ok || err != nil {
			return list, err == nil, err
		}
		list = append(list, v)
	}
}

// place says where an input stood, as errors tell it.
func (j *jqRun) place() string {
	name := "<stdin>"
	if j.program.File != "" {
		name = j.program.File
	}
	if j.reader == nil {
		if j.o.has('n') {
			return "<unknown>"
		}
		return name + ":0"
	}
	return fmt.Sprintf("%s:%d", name, j.reader.Lines())
}

// one runs the program for one input; over tells that it ended jq.
func (j *jqRun) one(v any) (code int, over bool) {
	p := j.p
	out := p.buffer()
	err := j.program.Run(v, func(v any) error {
		j.last, j.shown = v, true
		text, raw := v.(string)
		if !raw || !j.o.has('r') && !j.o.has('j') {
			text = string(j.writer.Append(nil, v))
		}
		if !j.o.has('j') {
			text += "\n"
		}
		_, err := io.WriteString(out, text)
		return err
	})
	_ = out.Flush()
	if err == nil {
		return 0, false
	}
	j.failed = 5
	var halt *jq.Halt
	if errors.As(err, &halt) {
		fmt.Fprint(p.Stderr, halt.Text)
		return halt.Code & 0xff, true
	}
	if text := err.Error(); strings.HasSuffix(text, " (not a string)") {
		fmt.Fprintf(p.Stderr, "jq: error (at %s) (not a string): %s\n", j.place(), strings.TrimSuffix(text, " (not a string)"))
	} else {
		fmt.Fprintf(p.Stderr, "jq: error (at %s): %s\n", j.place(), text)
	}
	return 0, false
}
