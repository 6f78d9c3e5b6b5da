package shell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"quorumlab/lab/disk/files"
)

// duUtility is du [-s | -a | -d N] [-h | -k | -m | -b] [-c] [FILE]...
func duUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "sahkmbcxlLDPS0", "dtB", "s=summarize", "a=all", "h=human-readable", "b=bytes", "c=total",
		"d=max-depth", "A=apparent-size", "x=one-file-system")
	if err != nil {
		return p.Fail("%v", err)
	}
	if len(names) == 0 {
		names = []string{"."}
	}
	d := &diskUsage{p: p, o: o, deepest: files.MaxDepth}
	if err := numberInto(o, 'd', &d.deepest); err != nil {
		return p.Fail("invalid maximum depth ‘%s’", o['d'])
	}
	if o.has('s') {
		d.deepest = 0
	}
	total := int64(0)
	for _, name := range names {
		entry, err := p.FS.Lstat(p.Path(name))
		if err != nil {
			d.code = p.Fail("cannot access '%s': %s", name, files.Reason(err))
			continue
		}
		total += d.count(name, entry, 0)
	}
	if o.has('c') {
		d.tell(total, "total")
	}
	return d.code
}

type diskUsage struct {
	p       *Process
	o       optionSet
	deepest int
	code    int
}

// count tells the bytes that a file or directory takes.
func (d *diskUsage) count(name string, e files.Entry, depth int) int64 {
	bytes := 4096 * blocks(e)
	if d.o.has('b') {
		bytes = sizeOfEntry(e)
	}
	if e.IsDir() {
		d.p.step()
		entries, err := d.p.FS.ReadDir(d.p.Path(name))
		if err != nil {
			d.code = d.p.Fail("cannot read directory '%s': %s", name, files.Reason(err))
		}
		for _, one := range entries {
			bytes += d.count(strings.TrimSuffix(name, "/")+"/"+one.Name, one, depth+1)
		}
	}
	if depth <= d.deepest && (e.IsDir() || depth == 0 || d.o.has('a')) {
		d.tell(bytes, name)
	}
	return bytes
}

func (d *diskUsage) tell(bytes int64, name string) {
	size := strconv.FormatInt((bytes+1023)/1024, 10)
	switch {
	case d.o.has('h'):
		size = humanSize(bytes)
	case d.o.has('b'):
		size = strconv.FormatInt(bytes, 10)
	case d.o.has('m'):
		size = strconv.FormatInt((bytes+1<<20-1)>>20, 10)
	}
	fmt.Fprintf(d.p.Stdout, "%s\t%s\n", size, name)
}

// dfUtility is df [-h | -m] [-T] [FILE]... A machine's volumes share their space.
func dfUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "hkmTPali", "oB", "B=block-size", "i=inodes", "h=human-readable", "T=print-type", "o=output", "P=portability")
	if err != nil {
		return p.Fail("%v", err)
	}
	var mountPoints []string
	for _, name := range names {
		if _, err := p.FS.Stat(p.Path(name)); err != nil {
			return p.fileFail(name, err)
		}
		mountPoints = append(mountPoints, p.FS.MountPoint(p.Path(name)))
	}
	if len(names) == 0 {
		mountPoints = p.FS.MountPoints()
	}
	size, used := p.FS.Space()
	if size == files.DiskBytes {
		used = min(size, used+p.FS.MountedBytes())
	}
	if o.has('i') {
		return p.Fail("the lab does not simulate -i")
	}
	unit, _ := o.value('B')
	suffix := ""
	if strings.IndexAny(unit, "0123456789") != 0 {
		unit, suffix = "1"+unit, unit
	}
	block, err := byteCount(unit)
	if err != nil || block <= 0 {
		return p.Fail("invalid -B argument '%s'", unit)
	}
	write := func(n int64) string {
		switch {
		case o.has('B'):
			return strconv.FormatInt((n+block-1)/block, 10) + suffix
		case o.has('h'):
			return humanSize(n)
		case o.has('m'):
			return strconv.FormatInt(n>>20, 10)
		}
		return strconv.FormatInt(n>>10, 10)
	}
	percent := fmt.Sprintf("%d%%", min(100, (used*100+size-1)/size))
	head := []string{"Filesystem", "Type", "1K-blocks", "Used", "Avail", "Use%", "Mounted on"}
	rows := [][]string{head}
	for _, at := range mountPoints {
		rows = append(rows, []string{deviceOf(p, at), "ext4", write(size), write(used), write(max(0, size-used)), percent, at})
	}
	switch {
	case o.has('B'):
		head[2] = unit + "-blocks"
	case o.has('h'):
		head[2] = "Size"
	case o.has('m'):
		head[2] = "1M-blocks"
	}
	columns := []int{0, 2, 3, 4, 5, 6}
	if o.has('T') {
		columns = []int{0, 1, 2, 3, 4, 5, 6}
	}
	if list, ok := o.value('o'); ok && list != "" {
		columns = nil
		for field := range strings.SplitSeq(list, ",") {
			at := strings.Index("source fstype size   used   avail  pcent  target ", field+" ")
			if at < 0 {
				return p.Fail("option --output: field ‘%s’ unknown", field)
			}
			columns = append(columns, at/7)
		}
	}
	for _, row := range rows {
		line := ""
		for _, i := range columns {
			width := 0
			for _, other := range rows {
				width = max(width, len(other[i]))
			}
			if i < 2 || i == 6 {
				line += fmt.Sprintf("%-*s ", width, row[i])
			} else {
				line += fmt.Sprintf("%*s ", width, row[i])
			}
		}
		fmt.Fprintln(p.Stdout, strings.TrimRight(line, " "))
	}
	if slices.Max(mountPoints) != "/" {
		p.Notice("all volumes show the same figures: the lab does not simulate separate space for each")
	}
	if size == files.DiskBytes {
		p.Notice("df omits container logs and the journal: the lab does not simulate their disk space")
	}
	return 0
}
