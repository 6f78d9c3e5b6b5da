package shell

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"strings"

	"quorumlab/lab/disk/files"
)

// gzipUtility is gzip [-c] [-d] [-k] [-f] [-t] [FILE]..., gunzip and zcat.
func gzipUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "cdkfnNqrtlv123456789", "S", "c=stdout", "d=decompress", "k=keep", "f=force", "9=best", "1=fast", "t=test", "v=verbose")
	if err != nil {
		return p.Fail("%v", err)
	}
	unpack := o.has('d') || o.has('t') || p.Args[0] != "gzip"
	if len(names) == 0 || p.Args[0] == "zcat" || o.has('c') || o.has('t') {
		bad := 0
		code := p.eachInput(names, func(name string, r io.Reader) {
			var err error
			switch {
			case o.has('t'):
				err = decompress(charged{p}, r)
			case unpack:
				err = decompress(p.Stdout, r)
			default:
				_, _ = p.Stdout.Write(compress(p.slurp(r)))
			}
			if err != nil {
				bad = p.Fail("%s: %v", strings.Replace(name, "-", "stdin", oneIf(name == "-")), err)
			}
		})
		return max(code, bad)
	}
	p.Args = []string{"gzip"}
	code := 0
	for _, name := range names {
		code = max(code, gzipFile(p, o, name, unpack))
	}
	return code
}

func gzipFile(p *Process, o optionSet, name string, unpack bool) int {
	to := name + ".gz"
	if unpack {
		stem, suffixed := strings.CutSuffix(name, ".gz")
		if tgz, ok := strings.CutSuffix(name, ".tgz"); ok {
			stem, suffixed = tgz+".tar", true
		}
		if !suffixed {
			return p.Fail("%s: unknown suffix -- ignored", name)
		}
		to = stem
	}
	entry, err := p.FS.Stat(p.Path(name))
	if err != nil {
		return p.fileFail(name, err)
	}
	if entry.IsDir() {
		return p.Fail("%s is a directory -- ignored", name)
	}
	if _, err := p.FS.Stat(p.Path(to)); err == nil && !o.has('f') {
		return p.Misuse("%s already exists;\tnot overwritten", to)
	}
	data, err := p.FS.ReadFile(p.Path(name))
	if err == nil && unpack {
		write := func(out io.Writer) error { return decompress(out, bytes.NewReader(data)) }
		if err = p.writeWhole(p.Path(to), entry.Mode.Perm(), write); errors.Is(err, files.ErrNoSpace) {
			_ = p.FS.Remove(p.Path(to)) // gzip removes its output on a full disk too
		}
	} else if err == nil {
		err = p.FS.WriteFile(p.Path(to), compress(data), entry.Mode.Perm())
	}
	if err != nil {
		return p.Fail("%s: %s", name, files.Reason(err))
	}
	_ = p.FS.Chtimes(p.Path(to), entry.Time)
	if !o.has('k') {
		_ = p.FS.Remove(p.Path(name))
	}
	return 0
}

func compress(data []byte) []byte {
	var out bytes.Buffer
	w := gzip.NewWriter(&out)
	_, _ = w.Write(data) // a buffer takes everything
	_ = w.Close()
	return out.Bytes()
}

// decompress has no limit, so out must either have one or take virtual time.
func decompress(out io.Writer, in io.Reader) error {
	r, err := gzip.NewReader(in)
	if err != nil {
		return errors.New("not in gzip format")
	}
	if _, err = io.Copy(out, r); err != nil && !errors.As(err, new(*fs.PathError)) {
		return errors.New("unexpected end of file")
	}
	return err
}

// charged discards what is written, in the virtual time that writing it would take.
type charged struct{ p *Process }

func (c charged) Write(data []byte) (int, error) {
	for range len(data) / bytesPerStep {
		c.p.step()
	}
	return len(data), nil
}

// limitedBuffer refuses to grow beyond the size of an archive that tar can create.
type limitedBuffer struct{ data []byte }

func (b *limitedBuffer) Write(data []byte) (int, error) {
	if len(b.data)+len(data) > MaxSlurpBytes {
		return 0, &fs.PathError{Op: "write", Path: "stdout", Err: files.ErrTooLarge}
	}
	b.data = append(b.data, data...)
	return len(data), nil
}
