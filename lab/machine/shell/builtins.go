package shell

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"mvdan.cc/sh/v3/expand"
	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab/disk/files"
	"quorumlab/lab/event"
)

// builtin is a command that works on the shell that runs it.
type builtin func(r *runner, p *Process) int

var builtins map[string]builtin

// remote are builtins of worlds whose machines can be reached.
var remote map[string]builtin

func init() {
	remote = map[string]builtin{
		"scp": scpBuiltin, "ssh": sshBuiltin,
		"nano": editorBuiltin, "vi": editorBuiltin, "vim": editorBuiltin, "nvim": editorBuiltin, "ex": editorBuiltin, "pico": editorBuiltin,
	}
	builtins = map[string]builtin{
		":":         func(*runner, *Process) int { return 0 },
		"true":      func(*runner, *Process) int { return 0 },
		"false":     func(*runner, *Process) int { return 1 },
		"[":         testBuiltin,
		"test":      testBuiltin,
		".":         dotBuiltin,
		"source":    dotBuiltin,
		"break":     loopBuiltin,
		"continue":  loopBuiltin,
		"alias":     aliasBuiltin,
		"complete":  completeBuiltin,
		"dirs":      pushdBuiltin,
		"popd":      pushdBuiltin,
		"pushd":     pushdBuiltin,
		"hash":      hashBuiltin,
		"ionice":    wrapperBuiltin,
		"mapfile":   mapfileBuiltin,
		"readarray": mapfileBuiltin,
		"nice":      wrapperBuiltin,
		"nohup":     nohupBuiltin,
		"setsid":    wrapperBuiltin,
		"stdbuf":    wrapperBuiltin,
		"ulimit":    ulimitBuiltin,
		"umask":     umaskBuiltin,
		"bg":        fgBuiltin,
		"cd":        cdBuiltin,
		"disown":    disownBuiltin,
		"id":        idBuiltin,
		"su":        suBuiltin,
		"sudo":      sudoBuiltin,
		"whoami":    whoamiBuiltin,
		"fg":        fgBuiltin,
		"shopt":     shoptBuiltin,
		"trap":      trapBuiltin,
		"unalias":   unaliasBuiltin,
		"command":   commandBuiltin,
		"builtin":   commandBuiltin,
		"eval":      evalBuiltin,
		"exec":      execBuiltin,
		"exit":      exitBuiltin,
		"getopts":   getoptsBuiltin,
		"history":   historyBuiltin,
		"jobs":      jobsBuiltin,
		"kill":      killBuiltin,
		"pwd":       pwdBuiltin,
		"read":      readBuiltin,
		"return":    returnBuiltin,
		"set":       setBuiltin,
		"shift":     shiftBuiltin,
		"type":      typeBuiltin,
		"unset":     unsetBuiltin,
		"wait":      waitBuiltin,
		"env":       envBuiltin,
		"printenv":  printenvBuiltin,
		"timeout":   timeoutBuiltin,
		"watch":     watchBuiltin,
		"xargs":     xargsBuiltin,
		"sh":        shBuiltin,
		"bash":      shBuiltin,
		"clear":     clearBuiltin,
		"which":     whichBuiltin,
		"help":      helpBuiltin,
	}
}

func cdBuiltin(r *runner, p *Process) int {
	target := r.variables.get("HOME").String()
	switch {
	case len(p.Args) > 2:
		return p.Fail("too many arguments")
	case len(p.Args) == 2 && p.Args[1] == "-":
		if target = r.variables.get("OLDPWD").String(); target == "" {
			return p.Fail("OLDPWD not set")
		}
		fmt.Fprintln(p.Stdout, target)
	case len(p.Args) == 2:
		target = p.Args[1]
	}
	if target == "" {
		return p.Fail("HOME not set")
	}
	if err := r.chdir(target); err != nil {
		return p.fileFail(target, err)
	}
	return 0
}

func pwdBuiltin(r *runner, p *Process) int {
	fmt.Fprintln(p.Stdout, r.dir)
	return 0
}

func evalBuiltin(r *runner, p *Process) int {
	r.sourced(strings.Join(p.Args[1:], " "))
	return r.status
}

func dotBuiltin(r *runner, p *Process) int {
	if len(p.Args) < 2 {
		return p.Misuse("filename argument required")
	}
	data, err := p.FS.ReadFile(p.Path(p.Args[1]))
	if err != nil {
		return p.fileFail(p.Args[1], err)
	}
	params := r.params
	if len(p.Args) > 2 {
		r.params = p.Args[2:]
	}
	r.sourced(string(data))
	r.params = params
	r.flow.ret = false
	return r.status
}

func loopBuiltin(r *runner, p *Process) int {
	n := 1
	if len(p.Args) > 1 {
		var err error
		if n, err = strconv.Atoi(p.Args[1]); err != nil || n < 1 {
			return p.Fail("%s: loop count out of range", p.Args[1])
		}
	}
	if r.loops == 0 {
		return p.Fail("only meaningful in a `for', `while', or `until' loop") * 0
	}
	if p.Args[0] == "break" {
		r.flow.brk = min(n, r.loops)
	} else {
		r.flow.cont = min(n, r.loops)
	}
	return 0
}

// statusArgument reads the optional number of exit and return.
func statusArgument(r *runner, p *Process) int {
	if len(p.Args) < 2 {
		return r.status
	}
	n, err := strconv.Atoi(p.Args[1])
	if err != nil {
		p.Fail("%s: numeric argument required", p.Args[1])
		return 2
	}
	return n & 0xff
}

func exitBuiltin(r *runner, p *Process) int {
	r.flow.exit = true
	return statusArgument(r, p)
}

func returnBuiltin(r *runner, p *Process) int {
	if r.inside == 0 && r.depth == 0 {
		return p.Fail("can only `return' from a function or sourced script")
	}
	r.flow.ret = true
	return statusArgument(r, p)
}

func shiftBuiltin(r *runner, p *Process) int {
	n := 1
	if len(p.Args) > 1 {
		var err error
		if n, err = strconv.Atoi(p.Args[1]); err != nil || n < 0 {
			return p.Fail("%s: shift count out of range", p.Args[1])
		}
	}
	if n > len(r.params) {
		return 1
	}
	r.params = r.params[n:]
	return 0
}

func setBuiltin(r *runner, p *Process) int {
	args := p.Args[1:]
	if len(args) == 0 {
		r.variables.each(func(name string, v expand.Variable) bool {
			fmt.Fprintf(p.Stdout, "%s=%s\n", name, quote(v.String()))
			return true
		})
		return 0
	}
	defer r.configure()
	for len(args) > 0 {
		word := args[0]
		switch {
		case word == "--":
			r.params = args[1:]
			return 0
		case word == "-o" || word == "+o":
			if len(args) < 2 {
				return p.Misuse("%s: option name required", word)
			}
			on := r.options.find(args[1])
			if on == nil || len(args[1]) == 1 {
				return p.Misuse("%s: invalid option name", args[1])
			}
			*on = word == "-o"
			args = args[2:]
		case len(word) > 1 && (word[0] == '-' || word[0] == '+'):
			for i, letter := range word[1:] {
				if letter == 'o' && i == len(word)-2 && len(args) > 1 {
					on := r.options.find(args[1])
					if on == nil {
						return p.Misuse("%s: invalid option name", args[1])
					}
					*on = word[0] == '-'
					args = args[1:]
					continue
				}
				on := r.options.find(string(letter))
				if on == nil {
					return p.Misuse("%c%c: invalid option", word[0], letter)
				}
				*on = word[0] == '-'
			}
			args = args[1:]
		default:
			r.params = args
			return 0
		}
	}
	return 0
}

func unsetBuiltin(r *runner, p *Process) int {
	functions, code := false, 0
	for _, name := range p.Args[1:] {
		switch {
		case name == "-f":
			functions = true
		case name == "-v":
		case functions:
			r.forget(name)
		case strings.HasSuffix(name, "]") && strings.Contains(name, "["):
			if err := r.unsetElement(name); err != nil {
				code = p.Fail("%v", err)
			}
		case r.variables.get(name).ReadOnly:
			code = p.Fail("%s: cannot unset: readonly variable", name)
		case r.variables.get(name).Declared():
			r.variables.home(name).drop(name)
		default:
			r.forget(name)
		}
	}
	return code
}

// unsetElement takes one element out of an array: unset 'a[1]'.
func (r *runner) unsetElement(text string) error {
	name, key, _ := strings.Cut(strings.TrimSuffix(text, "]"), "[")
	v := r.variables.get(name)
	switch v.Kind {
	case expand.Associative:
		v.Map = maps.Clone(v.Map)
		delete(v.Map, key)
	case expand.Indexed:
		n, err := strconv.Atoi(key)
		if err != nil {
			return fmt.Errorf("%s: bad array subscript", text)
		}
		v = setElement(v, key, "")
		if v.Indexes == nil {
			v.Indexes = make([]int, len(v.List))
			for i := range v.Indexes {
				v.Indexes[i] = i
			}
		}
		at := slices.Index(v.Indexes, n)
		v.Indexes, v.List = slices.Delete(v.Indexes, at, at+1), slices.Delete(v.List, at, at+1)
	default:
		return nil
	}
	return r.set(name, v)
}

func (r *runner) forget(name string) {
	if f, ok := r.functions[name]; ok {
		r.variables.ledger.bytes.Add(-f.bytes)
		delete(r.functions, name)
	}
}

func commandBuiltin(r *runner, p *Process) int {
	args := p.Args[1:]
	if len(args) == 0 {
		return 0
	}
	if args[0] == "-v" || args[0] == "-V" {
		code := 0
		for _, name := range args[1:] {
			if kind := r.kind(name); kind == "" {
				code = 1
			} else if args[0] == "-v" {
				fmt.Fprintln(p.Stdout, name)
			} else {
				fmt.Fprintf(p.Stdout, "%s is %s\n", name, kind)
			}
		}
		return code
	}
	r.deeper(func() { r.executeCommand(args) })
	return r.status
}

// lookup gives the builtin of a name; nil if this world has none.
func (r *runner) lookup(name string) builtin {
	if run := builtins[name]; run != nil || r.shell.config.Reach == nil {
		return run
	}
	return remote[name]
}

// kind says what a name runs; "" if nothing.
func (r *runner) kind(name string) string {
	switch {
	case r.functions[name].body != nil:
		return "a function"
	case r.aliases[name] != "" && r.options.aliases:
		return "aliased to `" + r.aliases[name] + "'"
	case syntax.IsKeyword(name):
		return "a shell keyword"
	case builtins[name] != nil && !strings.Contains(programs, " "+name+" ") || name == "echo" || name == "printf":
		return "a shell builtin"
	case r.lookup(name) != nil:
		return "/usr/bin/" + name
	case r.shell.utilities[name] != nil:
		return "/usr/bin/" + name
	}
	if _, ok := scriptOf(name); ok {
		return "/usr/bin/" + name
	}
	if r.inImage(name) {
		return "/usr/local/bin/" + name
	}
	return r.lookPath(name)
}

// programs are those builtins that are files elsewhere.
const programs = " bash clear env id ionice nice nohup printenv setsid sh stdbuf su sudo timeout watch which whoami xargs "

func typeBuiltin(r *runner, p *Process) int {
	code := 0
	o, names, err := parseOptions(p.Args[1:], "tapPf", "")
	if err != nil {
		return p.Misuse("%v", err)
	}
	for _, name := range names {
		kind := r.kind(name)
		if o.has('t') || o.has('p') || o.has('P') {
			switch word := strings.TrimPrefix(strings.TrimPrefix(kind, "a shell "), "a "); {
			case kind == "":
				code = 1
			case !o.has('t'):
				if kind[0] == '/' {
					fmt.Fprintln(p.Stdout, kind)
				}
			case kind[0] == '/':
				fmt.Fprintln(p.Stdout, "file")
			default:
				fmt.Fprintln(p.Stdout, word)
			}
			continue
		}
		if kind == "" {
			code = p.Fail("%s: not found", name)
			continue
		}
		fmt.Fprintf(p.Stdout, "%s is %s\n", name, kind)
		if f, ok := r.functions[name]; ok {
			source := r.source
			r.source = f.source
			fmt.Fprintf(p.Stdout, "%s() %s\n", name, r.textOf(f.body))
			r.source = source
		}
	}
	return code
}

func whichBuiltin(r *runner, p *Process) int {
	code := 0
	for _, name := range p.Args[1:] {
		if strings.HasPrefix(name, "-") {
			continue
		}
		if file := r.lookPath(name); file != "" {
			fmt.Fprintln(p.Stdout, file)
			continue
		}
		if kind := r.kind(path.Base(name)); kind == "" || kind[0] != '/' && name != "echo" && name != "printf" && name != "test" && name != "kill" {
			code = 1
			continue
		}
		fmt.Fprintln(p.Stdout, "/usr/bin/"+path.Base(name))
	}
	return code
}

func execBuiltin(r *runner, p *Process) int {
	if len(p.Args) == 1 {
		return 0
	}
	r.executeCommand(p.Args[1:])
	r.flow.exit = true
	return r.status
}

// getoptsBuiltin is POSIX's: getopts OPTSTRING NAME [ARG...].
func getoptsBuiltin(r *runner, p *Process) int {
	if len(p.Args) < 3 {
		return p.Misuse("usage: getopts optstring name [arg ...]")
	}
	spec, name, args := p.Args[1], p.Args[2], r.params
	if len(p.Args) > 3 {
		args = p.Args[3:]
	}
	index, _ := strconv.Atoi(r.variables.get("OPTIND").String())
	index = max(index, 1)
	at, _ := strconv.Atoi(r.variables.get("OPTPOS").String())
	done := func(value, argument string, code int) int {
		_ = r.set(name, text(value))
		_ = r.set("OPTARG", text(argument))
		_ = r.set("OPTIND", text(strconv.Itoa(index)))
		_ = r.set("OPTPOS", text(strconv.Itoa(at)))
		return code
	}
	if index > len(args) || len(args[index-1]) < 2 || args[index-1][0] != '-' || args[index-1] == "--" {
		if index <= len(args) && args[index-1] == "--" {
			index++
		}
		return done("?", "", 1)
	}
	word := args[index-1]
	at = max(at, 1)
	letter := word[at]
	at++
	if at >= len(word) {
		index, at = index+1, 0
	}
	known := strings.IndexByte(spec, letter)
	if known < 0 || letter == ':' {
		if !strings.HasPrefix(spec, ":") {
			r.errorf("illegal option -- %c", letter)
			return done("?", "", 0)
		}
		return done("?", string(letter), 0)
	}
	if known+1 >= len(spec) || spec[known+1] != ':' {
		return done(string(letter), "", 0)
	}
	if at > 0 {
		argument := word[at:]
		index, at = index+1, 0
		return done(string(letter), argument, 0)
	}
	if index > len(args) {
		if strings.HasPrefix(spec, ":") {
			return done(":", string(letter), 0)
		}
		r.errorf("option requires an argument -- %c", letter)
		return done("?", "", 0)
	}
	argument := args[index-1]
	index++
	return done(string(letter), argument, 0)
}

func historyBuiltin(r *runner, p *Process) int {
	if r.session == nil {
		return 0
	}
	if len(p.Args) > 1 && p.Args[1] == "-c" {
		r.session.mu.Lock()
		r.session.history = nil
		r.session.mu.Unlock()
		return 0
	}
	r.session.mu.Lock()
	list := slices.Clone(r.session.history)
	first := r.session.n - len(list) + 1
	r.session.mu.Unlock()
	skip := 0
	if len(p.Args) > 1 {
		n, err := strconv.Atoi(p.Args[1])
		if err != nil || n < 0 {
			return p.Fail("%s: numeric argument required", p.Args[1])
		}
		skip = max(0, len(list)-n)
	}
	out := p.buffer()
	for i, line := range list[skip:] {
		fmt.Fprintf(out, "%5d  %s\n", first+skip+i, line)
	}
	_ = out.Flush()
	return 0
}

// shBuiltin is sh [-c TEXT [ARG...] | FILE [ARG...]]; without arguments it runs
// its input.
func shBuiltin(r *runner, p *Process) int {
	args := p.Args[1:]
	options := r.options
	r.options = optionsOf(&args)
	defer func() { r.options = options; r.configure() }()
	switch {
	case len(args) > 1 && args[0] == "-c":
		name, params := "sh", args[2:]
		if len(params) > 0 {
			name, params = params[0], params[1:]
		}
		r.script(name, args[1], params)
	case len(args) > 0 && args[0] == "-c":
		return p.Misuse("-c: option requires an argument")
	case len(args) > 0 && args[0] != "-":
		return r.runFile(args[0], args[1:])
	case r.session != nil && r == r.session.main && r.fds[0].terminal:
		return r.nest(r.user, false, true)
	default:
		data, err := io.ReadAll(io.LimitReader(p.Stdin, MaxScriptBytes+1))
		if err != nil {
			return p.Fail("%s", files.Reason(err))
		}
		r.script("sh", string(data), nil)
	}
	return r.status
}

// optionsOf takes -e, -u and -x off the front of sh's arguments.
func optionsOf(args *[]string) options {
	var o options
	for len(*args) > 0 && len((*args)[0]) > 1 && (*args)[0][0] == '-' {
		word := (*args)[0]
		rest := strings.Map(func(letter rune) rune {
			if on := o.find(string(letter)); on != nil {
				*on = true
				return -1
			}
			return letter
		}, word[1:])
		if rest != "" {
			(*args)[0] = "-" + rest
			break
		}
		*args = (*args)[1:]
	}
	return o
}

func clearBuiltin(r *runner, p *Process) int {
	if r.session != nil && p.Terminal {
		r.session.screen.show(event.ClearEvent{}.Flat())
	}
	return 0
}

// helpBuiltin lists what there is.
func helpBuiltin(r *runner, p *Process) int {
	out := bufio.NewWriter(p.Stdout)
	defer out.Flush()
	if len(p.Args) > 1 {
		return helpOn(r, p, out)
	}
	if r.shell.config.Reach == nil {
		fmt.Fprint(out, helpOfMembers)
	} else {
		fmt.Fprintf(out, helpOfMachines, r.host)
	}
	fmt.Fprint(out, helpText)
	names := slices.DeleteFunc(r.commandNames(), func(name string) bool { return r.functions[name].body != nil })
	line := " "
	for _, name := range names {
		if len(line)+1+len(name) > 78 {
			fmt.Fprintln(out, line)
			line = " "
		}
		line += " " + name
	}
	fmt.Fprintln(out, line)
	return 0
}

const helpOfMachines = `This shell runs on the simulated machine %s. Time is simulated too.

  kubectl get pods -A              list the Pods in the cluster
  crictl ps                        list the containers on this machine
  systemctl status kubelet         check a service; journalctl -u kubelet shows its log
  ssh node01                       log in to another machine; type exit to return
  lab status                       show all etcd members and active faults
  lab power node01 off             power off a machine; lab help lists other faults
  lab wait 3s                      advance simulated time
`

const helpOfMembers = `This shell runs on the lab's workstation, in simulated time.

  etcdctl member list -w table     list the cluster members
  etcdctl put name John            write a key; use get to read it and del to delete it
  lab status                       show all members and active faults
  lab kill leader                  kill -9 the leader; lab help lists other faults
  lab wait 3s                      advance simulated time
  curl -s http://m1:2379/health    query a member over HTTP; see curl --help
`

const helpText = `
Tab completes, Ctrl-C stops a command, Ctrl-D ends its input. Shell syntax works:
quotes, $variables, pipes, > files, for and while loops, functions, $(...).
help NAME explains a command. Commands:

`

func helpOn(r *runner, p *Process, out io.Writer) int {
	name := p.Args[1]
	if usage, ok := usages[name]; ok {
		fmt.Fprintln(out, usage)
		return 0
	}
	if usage, ok := scriptUsage(name); ok {
		fmt.Fprintln(out, usage)
		return 0
	}
	if r.shell.config.Commands[name] != nil || r.shell.config.Binaries[name] != nil {
		return r.run([]string{name, "--help"}, empty{})
	}
	if kind := r.kind(name); kind != "" {
		fmt.Fprintf(out, "%s is %s\n", name, kind)
		return 0
	}
	return p.Fail("no help topics match `%s'", name)
}
