package shell

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"
)

// wgetUtility is wget [-q] [-O FILE] [-P DIR] [-i LIST] URL... It transfers with curl.
func wgetUtility(p *Process) (code int) {
	args := slices.Clone(p.Args[1:])
	for i, arg := range args {
		args[i] = cmp.Or(map[string]string{"-nv": "--no-verbose", "-nc": "--no-clobber"}[arg], arg)
	}
	o, urls, err := parseOptions(args, "qNc12345", "OPiTt", "q=quiet", "N=timestamping", "c=continue", "O=output-document",
		"P=directory-prefix", "i=input-file", "T=timeout", "t=tries", "1=show-progress", "2=no-verbose", "3=no-clobber",
		"4=https-only", // applies only to recursive downloads
		"5=no-check-certificate", "A=ca-certificate", "E=certificate", "K=private-key")
	if err != nil {
		return p.Misuse("%v", err)
	}
	if list, ok := o.value('i'); ok {
		lines, _ := p.allLines([]string{list})
		urls = append(urls, strings.Fields(strings.Join(lines, " "))...)
	}
	if len(urls) == 0 {
		return p.Fail("missing URL")
	}
	curl := []string{"curl", "-fsSLg"}
	for i, flag := range []string{"--max-time", "--retry", "--cacert", "--cert", "--key"} {
		if value, ok := o.value("TtAEK"[i]); ok {
			curl = append(curl, flag, value)
		}
	}
	if o.has('5') {
		curl = append(curl, "--insecure")
	}
	for _, url := range urls {
		code = max(code, wgetOne(p, o, curl, url))
	}
	return code
}

func wgetOne(p *Process, o optionSet, curl []string, url string) int {
	file, named := o.value('O')
	if !named {
		address, _, _ := strings.Cut(url, "?")
		name := path.Join(o['P'], path.Base(address))
		_ = p.FS.MkdirAll(p.Path(path.Dir(name)), 0o755) // curl reports a file that it cannot write
		file = name
		for n := 1; !o.has('N') && !o.has('c'); n++ {
			if _, err := p.FS.Stat(p.Path(file)); err != nil {
				break
			}
			if o.has('3') {
				return 0
			}
			file = fmt.Sprint(name, ".", n)
		}
	}
	var messages strings.Builder
	child := *p
	child.Stdout, child.Stderr = p.runner.fds[1].writer(), &messages
	code, err := child.Exec(nil, append(curl, "-o", file, "--url", url))
	if err != nil {
		return p.Fail("%v", err)
	}
	for line := range strings.Lines(messages.String()) {
		if !strings.HasPrefix(line, "curl: (") {
			p.Fail("%s", strings.TrimSpace(line))
		} else if _, reason, _ := strings.Cut(line, ") "); !o.has('q') {
			p.Fail("%s", strings.TrimSpace(reason))
		}
	}
	if code != 0 { // wget distinguishes server, file, certificate and network errors
		return cmp.Or(map[int]int{22: 8, 23: 3, 60: 5, codeInterrupted: codeInterrupted}[code], 4)
	}
	if entry, err := p.FS.Stat(p.Path(file)); err == nil && (!o.has('q') || o.has('1')) {
		fmt.Fprintf(p.Stderr, "%s - ‘%s’ saved [%d/%[3]d]\n", p.Now().UTC().Format(time.DateTime), file, entry.Bytes)
	}
	return 0
}
