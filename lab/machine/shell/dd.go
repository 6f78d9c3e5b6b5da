package shell

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
)

// ddUtility is dd [if=FILE] [of=FILE] [bs=BYTES] [count=N] [skip=N] [seek=N] [conv=notrunc] [status=none].
func ddUtility(p *Process) int {
	set := map[string]string{"bs": "512", "count": "-1", "skip": "0", "seek": "0"}
	for _, arg := range p.Args[1:] {
		name, value, ok := strings.Cut(arg, "=")
		if !ok || !strings.Contains(" if of bs ibs obs count skip seek conv status iflag oflag cbs ", " "+name+" ") {
			return p.Fail("unrecognized operand ‘%s’", arg)
		}
		if name == "ibs" {
			name = "bs"
		}
		set[name] = value
	}
	numbers := map[string]int64{"count": -1}
	for _, name := range []string{"bs", "count", "skip", "seek"} {
		if set[name] == "-1" {
			continue
		}
		n, err := byteCount(set[name])
		if err != nil || n < 0 || name == "bs" && n == 0 {
			return p.Fail("invalid number: ‘%s’", set[name])
		}
		numbers[name] = n
	}
	size := numbers["bs"]
	fills := ddFills(p, numbers, set)
	if size > MaxSlurpBytes && !fills {
		return p.Fail("memory exhausted by input buffer of size %d bytes", size)
	}
	in, done, err := p.input(strings.TrimPrefix(set["if"]+"-"[:oneIf(set["if"] == "")], ""))
	if err != nil {
		return p.Fail("failed to open '%s': %s", set["if"], files.Reason(err))
	}
	defer done()
	out := p.Stdout
	if name := set["of"]; name != "" {
		keeps := strings.Contains(set["conv"], "notrunc")
		offset := numbers["seek"] * size
		if strings.HasPrefix(p.Path(name), "/dev/") {
			offset = 0
		} else if numbers["seek"] > p.FS.FileLimit()/size {
			return p.Fail("failed to seek in '%s': %s", name, files.Reason(files.ErrTooLarge))
		}
		open, old := p.FS.Create, []byte(nil)
		if strings.Contains(set["oflag"], "append") || keeps && fills {
			open = p.FS.Append
		} else if (keeps || offset > 0) && !strings.HasPrefix(p.Path(name), "/dev/") {
			if old, err = p.FS.ReadFile(p.Path(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
				return p.Fail("failed to open '%s': %s", name, files.Reason(err))
			}
		}
		file, err := open(p.Path(name), 0o644)
		if err != nil {
			return p.Fail("failed to open '%s': %s", name, files.Reason(err))
		}
		defer file.Close()
		head := make([]byte, offset)
		overlay := &overwriter{out: file, rest: old[copy(head, old):]}
		if offset > 0 {
			if _, err := file.Write(head); err != nil {
				return p.Fail("error writing '%s': %s", name, files.Reason(err))
			}
		}
		if out = overlay; keeps {
			defer overlay.finish()
		}
	}
	if fills {
		write := func(p *Process) int { return ddFill(p, numbers, set) }
		if bulkWrite := p.runner.shell.config.BulkWrite; bulkWrite != nil {
			return bulkWrite(p, write)
		}
		return write(p)
	}
	return ddCopy(p, in, out, numbers, set)
}

// overwriter writes over the rest of a file's former content.
type overwriter struct {
	out  io.Writer
	rest []byte
}

func (o *overwriter) Write(data []byte) (int, error) {
	o.rest = o.rest[min(len(data), len(o.rest)):]
	return o.out.Write(data)
}

// finish writes what has not been overwritten. The file had room for it before.
func (o *overwriter) finish() {
	if len(o.rest) > 0 {
		_, _ = o.out.Write(o.rest)
	}
}

func ddCopy(p *Process, in io.Reader, out io.Writer, numbers map[string]int64, set map[string]string) int {
	started, buffer := p.Now(), make([]byte, numbers["bs"])
	full, partial, bytes := 0, 0, int64(0)
	for skip := numbers["skip"]; skip > 0; skip-- {
		if _, err := io.ReadFull(in, buffer); err != nil {
			break
		}
	}
	var failed error
	for n := int64(0); n != numbers["count"]; n++ {
		got, err := io.ReadFull(in, buffer)
		if got == 0 {
			break
		}
		if _, failed = out.Write(buffer[:got]); failed != nil {
			p.Fail("error writing '%s': %s", set["of"], files.Reason(failed))
			break
		}
		bytes += int64(got)
		if err != nil {
			partial++
			break
		}
		full++
	}
	ddReport(p, set, full, partial, bytes, started)
	return oneIf(failed != nil)
}

func ddReport(p *Process, set map[string]string, full, partial int, bytes int64, started time.Time) {
	if set["status"] != "none" {
		fmt.Fprintf(p.Stderr, "%d+%d records in\n%d+%d records out\n", full, partial, full, partial)
	}
	if status := set["status"]; status != "none" && status != "noxfer" {
		took := max(p.Now().Sub(started).Seconds(), 0.001)
		sizes := ""
		if bytes >= 1000 {
			sizes = fmt.Sprintf(" (%s, %s)", longSize(float64(bytes), 1000, "B"), longSize(float64(bytes), 1024, "iB"))
		}
		fmt.Fprintf(p.Stderr, "%d bytes%s copied, %.3g s, %s/s\n", bytes, sizes, took, longSize(float64(bytes)/took, 1000, "B"))
	}
}

// longSize writes 1048576 as 1.0 MB or 1.0 MiB.
func longSize(n, base float64, unit string) string {
	at := 0
	for n >= base && at < 4 {
		n, at = n/base, at+1
	}
	if at == 0 {
		return fmt.Sprintf("%.1f B", n)
	}
	letter := "kMGT"[at-1 : at]
	if base == 1024 {
		letter = strings.ToUpper(letter)
	}
	if n >= 10 {
		return fmt.Sprintf("%.0f %s%s", n, letter, unit)
	}
	return fmt.Sprintf("%.1f %s%s", n, letter, unit)
}
