package shell

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/lab"
)

// maxAliases bounds how many aliases one command may take the place of.
const maxAliases = 200

// interactive gives a login shell the aliases that it begins with: k, where there is kubectl.
func (r *runner) interactive() {
	r.front = true
	r.options.aliases = true
	if r.shell.config.Reach != nil && r.shell.config.Binaries["kubectl"] != nil {
		r.aliases = map[string]string{"k": "kubectl"}
	}
}

// completeBuiltin takes what people type to have an alias completed: it is, without.
func completeBuiltin(*runner, *Process) int { return 0 }

// unaliased gives a text with its aliases replaced, as a shell does it before
// it reads the command: the first word of each command, and the word after an
// alias that ends with a blank.
func (r *runner) unaliased(text string) string {
	if len(r.aliases) == 0 || !r.options.aliases {
		return text
	}
	left := maxAliases
	return replaceAliases(text, r.aliases, &left)
}

func replaceAliases(text string, aliases map[string]string, left *int) string {
	file, err := parse(text, false)
	if err != nil || len(aliases) == 0 {
		return text
	}
	type place struct {
		word *syntax.Word
		name string
	}
	var places []place
	syntax.Walk(file, func(node syntax.Node) bool {
		if call, ok := node.(*syntax.CallExpr); ok {
			for _, word := range call.Args {
				value, known := aliases[word.Lit()]
				if !known {
					break
				}
				if places = append(places, place{word, word.Lit()}); !strings.HasSuffix(value, " ") {
					break
				}
			}
		}
		return true
	})
	lab.SortFunc(places, func(a, b place) int { return int(b.word.Pos().Offset()) - int(a.word.Pos().Offset()) })
	for _, one := range places {
		if *left--; *left < 0 || len(text) > MaxLineBytes {
			return text
		}
		others := maps.Clone(aliases)
		delete(others, one.name)
		text = text[:one.word.Pos().Offset()] + replaceAliases(aliases[one.name], others, left) + text[one.word.End().Offset():]
	}
	return text
}

// aliasBuiltin is alias [NAME[=VALUE]]...
func aliasBuiltin(r *runner, p *Process) int {
	show := func(name string) {
		fmt.Fprintf(p.Stdout, "alias %s='%s'\n", name, strings.ReplaceAll(r.aliases[name], "'", `'\''`))
	}
	args := slices.DeleteFunc(slices.Clone(p.Args[1:]), func(s string) bool { return s == "-p" })
	if len(args) == 0 {
		for _, name := range slices.Sorted(maps.Keys(r.aliases)) {
			show(name)
		}
		return 0
	}
	code := 0
	for _, arg := range args {
		name, value, sets := strings.Cut(arg, "=")
		switch _, known := r.aliases[name]; {
		case sets && (name == "" || strings.ContainsAny(name, "/$`='\"\\ \t|&;()<>")):
			code = p.Fail("`%s': invalid alias name", name)
		case sets && len(r.aliases) >= maxAliases:
			code = p.Fail("more than %d aliases", maxAliases)
		case sets:
			r.aliases = maps.Clone(r.aliases)
			if r.aliases == nil {
				r.aliases = map[string]string{}
			}
			r.aliases[name] = value
		case !known:
			code = p.Fail("%s: not found", name)
		default:
			show(name)
		}
	}
	return code
}

func unaliasBuiltin(r *runner, p *Process) int {
	if len(p.Args) < 2 {
		return p.Misuse("usage: unalias [-a] name [name ...]")
	}
	code := 0
	r.aliases = maps.Clone(r.aliases)
	for _, name := range p.Args[1:] {
		if _, known := r.aliases[name]; name == "-a" {
			r.aliases = nil
		} else if !known {
			code = p.Fail("%s: not found", name)
		}
		delete(r.aliases, name)
	}
	return code
}

// shoptOptions are bash's options that change something here; others that it
// has may be set, and change nothing.
const shoptOptions = " autocd cdspell checkhash checkjobs checkwinsize cmdhist dotglob execfail expand_aliases extdebug extglob extquote failglob " +
	"force_fignore globasciiranges globstar gnu_errfmt histappend histreedit histverify hostcomplete huponexit inherit_errexit interactive_comments lastpipe " +
	"lithist login_shell mailwarn nocaseglob nocasematch nullglob patsub_replacement progcomp promptvars restricted_shell shift_verbose sourcepath xpg_echo "

// shoptBuiltin is shopt [-s | -u | -q] [NAME]...
func shoptBuiltin(r *runner, p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "suqpo", "")
	if err != nil {
		return p.Misuse("%v", err)
	}
	code := 0
	for _, name := range names {
		on := r.options.find(name)
		switch {
		case on == nil && !strings.Contains(shoptOptions, " "+name+" "):
			code = p.Fail("%s: invalid shell option name", name)
		case on == nil && !o.has('s') && !o.has('u'):
			code = 1
		case on == nil:
		case o.has('s') || o.has('u'):
			*on = o.has('s')
		default:
			if !*on {
				code = 1
			}
			if !o.has('q') {
				fmt.Fprintf(p.Stdout, "%-15s\t%s\n", name, map[bool]string{true: "on", false: "off"}[*on])
			}
		}
	}
	r.configure()
	return code
}
