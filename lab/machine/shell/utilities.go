package shell

import (
	"bufio"
	"crypto/md5"
	"crypto/sha1"
	"crypto/sha256"
	"crypto/sha512"
	"encoding/base64"
	"fmt"
	"hash"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// utilities are the commands that need no more than a process: streams, files
// and time. They behave as GNU's for their common flags.
var utilities map[string]Command

func init() {
	utilities = map[string]Command{
		"awk":       awkUtility,
		"base64":    base64Utility,
		"basename":  basenameUtility,
		"cat":       catUtility,
		"gunzip":    gzipUtility,
		"gzip":      gzipUtility,
		"zcat":      gzipUtility,
		"tar":       tarUtility,
		"openssl":   opensslUtility,
		"cfssl":     cfsslUtility,
		"cfssljson": cfssljsonUtility,
		"wget":      wgetUtility,
		"useradd":   useraddUtility,
		"groupadd":  groupaddUtility,
		"python3":   pythonUtility,
		"python":    pythonUtility,
		"chgrp":     chownUtility,
		"chown":     chownUtility,
		"dd":        ddUtility,
		"df":        dfUtility,
		"du":        duUtility,
		"ln":        lnUtility,
		"mktemp":    mktempUtility,
		"readlink":  readlinkUtility,
		"realpath":  readlinkUtility,
		"stat":      statUtility,
		"truncate":  truncateUtility,
		"chmod":     chmodUtility,
		"cmp":       cmpUtility,
		"cp":        cpUtility,
		"cut":       cutUtility,
		"date":      dateUtility,
		"diff":      diffUtility,
		"dirname":   dirnameUtility,
		"echo":      echoUtility,
		"find":      findUtility,
		"grep":      grepUtility,
		"egrep":     grepUtility,
		"fgrep":     grepUtility,
		"head":      headUtility,
		"fallocate": fallocateUtility,
		"hostname":  hostnameUtility,
		"jq":        jqUtility,
		"ls":        lsUtility,
		"md5sum":    func(p *Process) int { return sumUtility(p, md5.New) },
		"sha1sum":   func(p *Process) int { return sumUtility(p, sha1.New) },
		"sha512sum": func(p *Process) int { return sumUtility(p, sha512.New) },
		"hexdump":   xxdUtility,
		"mkdir":     mkdirUtility,
		"mv":        mvUtility,
		"nl":        nlUtility,
		"od":        odUtility,
		"paste":     pasteUtility,
		"printf":    printfUtility,
		"rm":        rmUtility,
		"rmdir":     rmdirUtility,
		"sed":       sedUtility,
		"seq":       seqUtility,
		"sha256sum": func(p *Process) int { return sumUtility(p, sha256.New) },
		"sleep":     sleepUtility,
		"sort":      sortUtility,
		"tac":       tacUtility,
		"tail":      tailUtility,
		"tee":       teeUtility,
		"touch":     touchUtility,
		"tr":        trUtility,
		"uname":     unameUtility,
		"uniq":      uniqUtility,
		"wc":        wcUtility,
		"xxd":       xxdUtility,
		"yes":       yesUtility,

		"findmnt":    findmntUtility,
		"mountpoint": mountpointUtility,
	}
}

// usages are what `help NAME` and completion know of our own commands.
var usages = map[string]string{
	"findmnt":    "findmnt [MOUNTPOINT | -T FILE]",
	"mountpoint": "mountpoint [-q] DIRECTORY",

	"awk":     "awk [-F SEPARATOR] [-v NAME=VALUE] 'PROGRAM' [FILE]...",
	"alias":   "alias [NAME[=VALUE]]...   (unalias NAME removes an alias)",
	"dd":      "dd [if=FILE] [of=FILE] [bs=BYTES] [count=N] [skip=N] [status=none]",
	"df":      "df [-h] [-T] [FILE]...",
	"du":      "du [-s | -a | -d N] [-h | -b] [FILE]...",
	"gzip":    "gzip [-c] [-d] [-k] [FILE]...   (gunzip and zcat decompress)",
	"jobs":    "jobs [-l | -p | -r]",
	"kill":    "kill [-SIGNAL] PID | %JOB...   (to kill a member, use: lab kill MEMBER)",
	"ln":      "ln -s [-f] [-n] TARGET LINK",
	"openssl": "openssl genrsa -out KEY 2048 | req -new -key KEY -out CSR -subj /CN=NAME/O=GROUP | x509 -in FILE -noout [-text] [-dates] [-subject] [-issuer] [-checkend SECONDS] | verify -CAfile CA FILE | rand -hex BYTES",
	"python3": "python3 -m json.tool [FILE]",
	"stat":    "stat [-c FORMAT] FILE...",
	"scp":     "scp [-r] [[USER@]HOST:]SOURCE... [[USER@]HOST:]TARGET",
	"ssh":     "ssh [USER@]HOST [COMMAND [ARGUMENT]...]",
	"sudo": "sudo [-u USER] [-i | -s] [NAME=VALUE]... [COMMAND [ARGUMENT]...]   (the environment is preserved, " +
		"as with -E)",
	"tar":     "tar -c | -x | -t [-z] [-v] -f FILE [-C DIRECTORY] [NAME]...",
	"trap":    "trap ACTION EXIT | ERR | INT | TERM...",
	"base64":  "base64 [-d] [-w COLUMNS] [FILE]",
	"cat":     "cat [-n] [FILE]...",
	"cd":      "cd [DIRECTORY | -]",
	"chmod":   "chmod [-R] MODE FILE...",
	"cmp":     "cmp [-s] FILE1 FILE2",
	"cp":      "cp [-r | -a] [-p] SOURCE... TARGET",
	"cut":     "cut -f LIST [-d DELIMITER] [-s] [FILE]... | cut -c LIST [FILE]...",
	"date":    "date [-u] [-d TEXT] [-I] [+FORMAT]   (TEXT: yesterday, 2 days ago, 2026-12-17, @SECONDS)",
	"diff":    "diff [-u] [-q] FILE1 FILE2",
	"echo":    "echo [-n] [-e] [TEXT]...",
	"find":    "find [PATH]... [-maxdepth N] [-type f|d] [-name PATTERN] [-size +N] [-mtime +N] [-exec COMMAND {} ;] [-delete]",
	"grep":    "grep [-qvicnEFPowrlhHx] [-m N] [-A N] [-B N] [-C N] PATTERN [FILE]...",
	"head":    "head [-n LINES | -c BYTES] [FILE]...",
	"history": "history [N | -c]",
	"jq":      "jq [-r] [-c] [-n] [-s] [-e] [-S] [--arg NAME VALUE] 'PROGRAM' [FILE]...",
	"ls":      "ls [-l] [-a] [-1] [-d] [-h] [-R] [-t] [-r] [FILE]...",
	"mkdir":   "mkdir [-p] DIRECTORY...",
	"mv":      "mv SOURCE... TARGET",
	"od":      "od [-c] [-x] [FILE]",
	"printf":  "printf FORMAT [ARGUMENT]...",
	"read":    "read [-r] [-p PROMPT] [-t SECONDS] [NAME]...",
	"rm":      "rm [-r] [-f] FILE...",
	"sed": "sed [-n] [-E] [-s] [-z] [-i[SUFFIX]] 'SCRIPT' [FILE]...   (all GNU commands except e, F, l, R, v, " +
		"w and W)",
	"seq":       "seq [-s SEPARATOR] [-w] [FIRST [STEP]] LAST",
	"sha256sum": "sha256sum [-c] [FILE]...",
	"sha1sum":   "sha1sum [-c] [FILE]...",
	"sha512sum": "sha512sum [-c] [FILE]...",
	"hexdump":   "hexdump -C [-n LENGTH] [FILE]...",
	"sleep":     "sleep SECONDS   (simulated time; also accepts 500ms, 2s, 1m and 1h)",
	"sort":      "sort [-n] [-r] [-u] [-c] [-R] [-k N[,M]]... [-t SEPARATOR] [FILE]...",
	"tail":      "tail [-n LINES | -n +LINE] [FILE]...",
	"tee":       "tee [-a] [FILE]...",
	"test":      "test EXPRESSION   ([ EXPRESSION ]; -f -d -e -s -z -n = != -eq -ne -lt -le -gt -ge)",
	"timeout":   "timeout SECONDS COMMAND [ARGUMENT]...",
	"tr":        "tr [-d] [-s] [-c] SET1 [SET2]",
	"uniq":      "uniq [-c] [-d] [-u] [FILE]",
	"wait":      "wait [PID | %JOB]...",
	"watch":     "watch [-n SECONDS] COMMAND [ARGUMENT]...   (press Ctrl-C to stop)",
	"wc":        "wc [-l] [-w] [-c] [-m] [FILE]...",
	"xargs":     "xargs [-n MAX] [-I TEXT] [-r] [-0] [COMMAND [ARGUMENT]...]",
	"xxd":       "xxd [-p] [-l BYTES] [FILE]",
}

func catUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "nAu", "")
	if err != nil {
		return p.Misuse("%v", err)
	}
	n := 0
	return p.eachInput(names, func(_ string, r io.Reader) {
		if !o.has('n') && !o.has('A') {
			_, _ = io.Copy(p.Stdout, r)
			return
		}
		for line := range p.lines(r) {
			if o.has('A') {
				line = visible(line) + "$"
			}
			if n++; o.has('n') {
				line = fmt.Sprintf("%6d\t%s", n, line)
			}
			fmt.Fprintln(p.Stdout, line)
		}
	})
}

// visible shows what cat -A does of characters that one does not see.
func visible(line string) string {
	var b strings.Builder
	for _, c := range []byte(line) {
		if c >= 128 {
			b.WriteString("M-")
			c -= 128
		}
		switch {
		case c < ' ':
			b.WriteString("^" + string(rune(c+'@')))
		case c == 127:
			b.WriteString("^?")
		default:
			b.WriteByte(c)
		}
	}
	return b.String()
}

func tacUtility(p *Process) int {
	lines, code := p.allLines(p.Args[1:])
	out := p.buffer()
	for _, line := range slices.Backward(lines) {
		fmt.Fprintln(out, line)
	}
	_ = out.Flush()
	return code
}

func nlUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "p", "bwsnv")
	if err != nil {
		return p.Misuse("%v", err)
	}
	of, _ := o.value('b')
	out, n := p.buffer(), 0
	code := p.eachInput(names, func(_ string, r io.Reader) {
		for line := range p.lines(r) {
			if line == "" && of != "a" {
				fmt.Fprintln(out, "       ")
				continue
			}
			n++
			fmt.Fprintf(out, "%6d\t%s\n", n, line)
		}
	})
	_ = out.Flush()
	return code
}

func echoUtility(p *Process) int {
	args, newline, escapes := p.Args[1:], true, false
	for len(args) > 0 && len(args[0]) > 1 && args[0][0] == '-' && strings.Trim(args[0][1:], "neE") == "" {
		for _, letter := range args[0][1:] {
			switch letter {
			case 'n':
				newline = false
			case 'e':
				escapes = true
			case 'E':
				escapes = false
			}
		}
		args = args[1:]
	}
	text := strings.Join(args, " ")
	if escapes {
		var stop bool
		if text, stop = unescape(text, true); stop {
			newline = false
		}
	}
	if newline {
		text += "\n"
	}
	_, _ = io.WriteString(p.Stdout, text)
	return 0
}

func teeUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "ai", "")
	if err != nil {
		return p.Misuse("%v", err)
	}
	open, code := p.FS.Create, 0
	if o.has('a') {
		open = p.FS.Append
	}
	outs := []io.Writer{p.Stdout}
	for _, name := range names {
		file, err := open(p.Path(name), 0o644)
		if err != nil {
			code = p.fileFail(name, err)
			continue
		}
		defer file.Close()
		outs = append(outs, file)
	}
	if _, err := io.Copy(io.MultiWriter(outs...), p.Stdin); err != nil {
		return p.Fail("%v", err)
	}
	return code
}

func basenameUtility(p *Process) int {
	if len(p.Args) < 2 {
		return p.Fail("missing operand")
	}
	base := path.Base(p.Args[1])
	if len(p.Args) > 2 && base != p.Args[2] {
		base = strings.TrimSuffix(base, p.Args[2])
	}
	fmt.Fprintln(p.Stdout, base)
	return 0
}

func dirnameUtility(p *Process) int {
	if len(p.Args) < 2 {
		return p.Fail("missing operand")
	}
	for _, name := range p.Args[1:] {
		fmt.Fprintln(p.Stdout, path.Dir(strings.TrimRight(name, "/")+strings.Repeat("/", oneIf(strings.Trim(name, "/") == ""))))
	}
	return 0
}

func sleepUtility(p *Process) int {
	if len(p.Args) < 2 {
		return p.Fail("missing operand")
	}
	var total time.Duration
	for _, arg := range p.Args[1:] {
		d, err := seconds(arg)
		if err != nil {
			return p.Fail("%v", err)
		}
		total = min(total+d, 1<<61)
	}
	if p.Sleep(total) != nil {
		return codeInterrupted
	}
	return 0
}

func seqUtility(p *Process) int {
	o, args, err := parseSeq(p.Args[1:])
	if err != nil {
		return p.Misuse("%v", err)
	}
	numbers := make([]float64, len(args))
	decimals := 0
	for i, arg := range args {
		if numbers[i], err = strconv.ParseFloat(arg, 64); err != nil || numbers[i]-numbers[i] != 0 {
			return p.Fail("invalid floating point argument: ‘%s’", arg)
		}
		if dot := strings.IndexByte(arg, '.'); dot >= 0 && i < 2 {
			decimals = max(decimals, len(arg)-dot-1)
		}
	}
	first, step, last := 1.0, 1.0, 0.0
	switch len(numbers) {
	case 1:
		last = numbers[0]
	case 2:
		first, last = numbers[0], numbers[1]
	case 3:
		first, step, last = numbers[0], numbers[1], numbers[2]
	default:
		return p.Fail("missing operand")
	}
	if step == 0 {
		return p.Fail("invalid Zero increment value: ‘%s’", args[1])
	}
	separator, ok := o.value('s')
	if !ok {
		separator = "\n"
	}
	width := 0
	if o.has('w') {
		width = max(len(strconv.FormatFloat(first, 'f', decimals, 64)), len(strconv.FormatFloat(last, 'f', decimals, 64)))
	}
	printSequence(p, first, step, last, func(n float64) string {
		return fmt.Sprintf("%0*s", width, strconv.FormatFloat(n, 'f', decimals, 64))
	}, separator)
	return 0
}

func printSequence(p *Process, first, step, last float64, format func(float64) string, separator string) {
	out, round := p.buffer(), 0
	for i := 0; ; i++ {
		n := first + float64(i)*step
		if step > 0 && n > last+step/1e9 || step < 0 && n < last+step/1e9 {
			break
		}
		if i > 0 {
			_, _ = out.WriteString(separator)
		}
		_, _ = out.WriteString(format(n))
		p.tick(&round)
	}
	if round > 0 {
		_, _ = out.WriteString("\n")
	}
	_ = out.Flush()
}

// parseSeq keeps negative numbers from being options.
func parseSeq(args []string) (optionSet, []string, error) {
	for i, arg := range args {
		if len(arg) > 1 && arg[0] == '-' && (arg[1] >= '0' && arg[1] <= '9' || arg[1] == '.') {
			args = slices.Insert(slices.Clone(args), i, "--")
			break
		}
	}
	return parseOptions(args, "w", "sf")
}

func yesUtility(p *Process) int {
	text := "y"
	if len(p.Args) > 1 {
		text = strings.Join(p.Args[1:], " ")
	}
	for {
		p.step()
		_, _ = io.WriteString(p.Stdout, strings.Repeat(text+"\n", 1+1024/(len(text)+1)))
	}
}

func hostnameUtility(p *Process) int {
	if len(p.Args) > 1 && p.Args[1] != "-s" && p.Args[1] != "-f" {
		return p.Fail("the lab does not simulate %s without a topology; lab members lists the addresses", p.Args[1])
	}
	fmt.Fprintln(p.Stdout, p.Host)
	return 0
}

func unameUtility(p *Process) int {
	o, _, err := parseOptions(p.Args[1:], "asnrvmpio", "")
	switch {
	case err != nil:
		return p.Misuse("%v", err)
	case o.has('a'):
		fmt.Fprintf(p.Stdout, "Linux %s 6.12.0-quorumlab wasm32 GNU/Linux\n", p.Host)
	case o.has('n'):
		fmt.Fprintln(p.Stdout, p.Host)
	case o.has('r'):
		fmt.Fprintln(p.Stdout, "6.12.0-quorumlab")
	case o.has('m'):
		fmt.Fprintln(p.Stdout, "wasm32")
	default:
		fmt.Fprintln(p.Stdout, "Linux")
	}
	return 0
}

func base64Utility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "di", "w", "d=decode", "w=wrap")
	if err != nil {
		return p.Misuse("%v", err)
	}
	columns := 76
	if w, ok := o.value('w'); ok {
		if columns, err = strconv.Atoi(w); err != nil || columns < 0 {
			return p.Fail("invalid wrap size: ‘%s’", w)
		}
	}
	bad := false
	code := p.eachInput(names, func(_ string, r io.Reader) {
		data := p.slurp(r)
		if o.has('d') {
			text := strings.Join(strings.Fields(string(data)), "")
			decoded, err := base64.StdEncoding.DecodeString(text)
			if whole, wrong := base64.RawStdEncoding.DecodeString(text); err != nil && wrong == nil {
				decoded = whole // only what fills the last four is missing, as in tokens
			}
			_, _ = p.Stdout.Write(decoded)
			if err != nil {
				p.Fail("invalid input")
				bad = true
			}
			return
		}
		writeWrapped(p.Stdout, base64.StdEncoding.EncodeToString(data), columns)
	})
	return max(code, oneIf(bad))
}

func writeWrapped(w io.Writer, text string, columns int) {
	out := bufio.NewWriter(w)
	for columns > 0 && len(text) > columns {
		fmt.Fprintln(out, text[:columns])
		text = text[columns:]
	}
	_, _ = out.WriteString(text)
	if columns > 0 && text != "" {
		_, _ = out.WriteString("\n")
	}
	_ = out.Flush()
}

// sumUtility is sha256sum and md5sum; -c checks a list of sums.
func sumUtility(p *Process, make func() hash.Hash) int {
	o, names, err := parseOptions(p.Args[1:], "bct123", "", "c=check", "1=ignore-missing", "2=quiet", "3=status")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if o.has('c') {
		return checkSums(p, o, names, make)
	}
	return p.eachInput(names, func(name string, r io.Reader) {
		h := make()
		_, _ = io.Copy(h, r)
		fmt.Fprintf(p.Stdout, "%x  %s\n", h.Sum(nil), name)
	})
}

func checkSums(p *Process, o optionSet, names []string, make func() hash.Hash) int {
	lists, code := p.allLines(names)
	failed, verified := 0, 0
	if o.has('3') {
		p.Stdout, p.Stderr = io.Discard, io.Discard
	}
	for _, line := range lists {
		want, name, ok := strings.Cut(line, " ")
		if name = strings.TrimLeft(name, " *"); !ok {
			continue
		}
		r, done, err := p.input(name)
		if err != nil && o.has('1') {
			continue
		}
		if err != nil {
			p.fileFail(name, err)
			fmt.Fprintf(p.Stdout, "%s: FAILED open or read\n", name)
			failed++
			continue
		}
		h := make()
		_, _ = io.Copy(h, r)
		done()
		if fmt.Sprintf("%x", h.Sum(nil)) != want {
			fmt.Fprintf(p.Stdout, "%s: FAILED\n", name)
			failed++
			continue
		}
		if verified++; !o.has('2') {
			fmt.Fprintf(p.Stdout, "%s: OK\n", name)
		}
	}
	if failed+verified+code == 0 {
		return p.Fail("no file was verified")
	}
	if failed > 0 {
		return p.Fail("WARNING: %d computed checksum(s) did NOT match", failed)
	}
	return code
}
