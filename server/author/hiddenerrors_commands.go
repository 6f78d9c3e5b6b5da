package author

import (
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// startsWith matches a command line whose first words match one of the patterns.
func startsWith(patterns ...string) *regexp.Regexp {
	return regexp.MustCompile(`(?s)^(` + strings.Join(patterns, "|") + `)( |$)`)
}

// options matches those before a subcommand, with their values.
const options = `( -\S+( [^-\s]\S*)?)*`

var (
	readers = startsWith(
		`:|\[|awk|base64|break|cat|cmp|column|continue|curl|cut|date|df|diff|du|echo|exit|false|find|grep|head|id`,
		`journalctl|jq|ls|nc|pgrep|ping|printf|ps|pwd|read|return|sed|seq|sha256sum|sleep|sort|ss|stat|tail|test|tr`,
		`true|type|uniq|wait|wc|which|command -v|\S+ --(help|version)`,
		`etcdctl`+options+` (get|watch|version|endpoint|(alarm|lease|member|role|user) list|lease timetolive)`,
		`etcdctl`+options+` (auth status|downgrade validate)`,
		`etcd[cu]tl`+options+` (snapshot status|version)`,
		`kubectl`+options+` (get|describe|explain|logs|version|wait|auth can-i|rollout (status|history))`,
		`kubeadm (version|certs check-expiration|upgrade plan)`,
		`crictl`+options+` (ps|pods|logs|inspect)`,
		`systemctl`+options+` (status|show|cat|is-\w+|list-\S+)`,
		`openssl (s_client|verify|x509.* -noout)`,
		`lab (alerts|logs|members|metrics|status|until|wait|why)`,
	)
	// writingReaders are the exceptions to readers.
	writingReaders = startsWith(
		`curl.* (-[a-zA-Z]*[dFoOTX]|--(data|form|json|output|remote-name|request|upload-file))\S*`,
		`date.* (-s|--set)\S*`,
		`find.* -(delete|exec|execdir)`,
		`journalctl.* --(rotate|vacuum)\S*`,
		`sed.* (-[a-zA-Z]*i|--in-place)\S*`,
	)
	keepsLines  = startsWith(`cat|sort|tee`)
	readsScript = startsWith(`(ssh .* )?(ba)?sh`, `ssh \S+$`)
)

func isReadOnly(name string, args []*syntax.Word) bool {
	line := name + " " + join(args)
	return readers.MatchString(line) && !writingReaders.MatchString(line)
}

// wrapper describes the arguments that precede the command that a program runs.
type wrapper struct {
	valueOptions string // the short options that take a value
	operands     int
}

var (
	wrappers = map[string]wrapper{
		"env":     {valueOptions: "uC"},
		"sudo":    {valueOptions: "ugD"},
		"timeout": {valueOptions: "ks", operands: 1},
		"xargs":   {valueOptions: "dInP"},
	}
	ssh = wrapper{valueOptions: "FiJlop", operands: 1}
)

func (w wrapper) command(args []*syntax.Word) []*syntax.Word {
	for i := 0; i < len(args); i++ {
		arg := text(args[i])
		variable, _, assigns := strings.Cut(arg, "=")
		switch {
		case len(arg) == 2 && arg[0] == '-' && strings.Contains(w.valueOptions, arg[1:]):
			i++
		case strings.HasPrefix(arg, "-"):
		case assigns && syntax.ValidName(variable) && i < len(args)-1:
		case w.operands > 0:
			w.operands--
		default:
			return args[i:]
		}
	}
	return nil
}

func unwrap(args []*syntax.Word) []*syntax.Word {
	for len(args) > 0 {
		w, found := wrappers[text(args[0])]
		if !found {
			break
		}
		args = w.command(args[1:])
	}
	return args
}

// scriptArguments returns the arguments that a command passes to a shell.
func scriptArguments(name string, args []*syntax.Word) []*syntax.Word {
	switch name {
	case "ssh":
		return ssh.command(args)
	case "bash", "sh":
		for i := 1; i < len(args); i++ {
			if option := text(args[i-1]); strings.HasPrefix(option, "-") && strings.HasSuffix(option, "c") {
				return args[i : i+1]
			}
		}
	}
	return nil
}

// hereScript returns a here-document that a shell reads or that is saved as a script, or nil.
func hereScript(args []*syntax.Word, redirects []*syntax.Redirect) *syntax.Word {
	saved := slices.ContainsFunc(redirects, func(r *syntax.Redirect) bool { return strings.HasSuffix(text(r.Word), ".sh") })
	isScript := saved || readsScript.MatchString(join(args))
	for _, r := range redirects {
		if r.Hdoc != nil && (isScript || strings.HasPrefix(text(r.Hdoc), "#!")) {
			return r.Hdoc
		}
	}
	return nil
}

func join(words []*syntax.Word) string {
	texts := make([]string, len(words))
	for i, word := range words {
		texts[i] = text(word)
	}
	return strings.Join(texts, " ")
}

var unescape = strings.NewReplacer(`\"`, `"`, `\$`, `$`, `\\`, `\`)

// text is a word without its quotes, and with … for each expansion.
func text(word *syntax.Word) string {
	var b strings.Builder
	for _, part := range word.Parts {
		switch part := part.(type) {
		case *syntax.Lit:
			b.WriteString(part.Value)
		case *syntax.SglQuoted:
			b.WriteString(part.Value)
		case *syntax.DblQuoted:
			b.WriteString(unescape.Replace(text(&syntax.Word{Parts: part.Parts})))
		default:
			b.WriteString("…")
		}
	}
	return b.String()
}
