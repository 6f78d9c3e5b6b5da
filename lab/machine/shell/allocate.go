package shell

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/disk/files"
)

// fallocateUtility is fallocate -l LENGTH FILE.
func fallocateUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "", "l", "l=length")
	if err != nil {
		return p.Fail("%v", err)
	}
	length, _ := o.value('l')
	size, err := byteCount(length)
	switch {
	case len(names) != 1:
		return p.Fail("no filename specified")
	case err != nil || size <= 0:
		return p.Fail("invalid length value specified")
	}
	defer p.noticeAllocated(size)
	if err := p.FS.Allocate(p.Path(names[0]), size); err != nil {
		return p.Fail("fallocate failed: %s", files.Reason(err))
	}
	return 0
}

// noticeAllocated is called after an attempt to write a file of some size.
func (p *Process) noticeAllocated(bytes int64) {
	if bytes <= files.MaxFileBytes {
		return
	}
	p.Notice(largeFiles)
	if size, used := p.FS.Space(); size == files.DiskBytes && used > size/10*9 { // the kubelet's eviction threshold
		p.NoticeFullDisk()
	}
}

// ddFills reports whether dd writes more filler to a machine's disk than the lab stores byte by byte.
func ddFills(p *Process, numbers map[string]int64, set map[string]string) bool {
	size, _ := p.FS.Space()
	endless := slices.Contains([]string{"/dev/zero", "/dev/urandom", "/dev/random"}, set["if"])
	toFile := set["of"] != "" && !strings.HasPrefix(set["of"], "/dev/")
	large := numbers["count"] < 0 || numbers["count"] > files.MaxFileBytes/numbers["bs"]
	return size == files.DiskBytes && endless && toFile && large
}

// ddFill appends zeros to dd's output file at 1 GB/s, until the count is reached or the disk is full.
func ddFill(p *Process, numbers map[string]int64, set map[string]string) int {
	const chunk = 256 << 20
	name, block, started := p.Path(set["of"]), numbers["bs"], p.Now()
	p.Notice("a large write adds a fixed delay to every fsync: the lab does not simulate I/O scheduling")
	total := int64(files.DiskBytes + 1)
	if count := numbers["count"]; count >= 0 && count <= total/block {
		total = count * block
	}
	defer p.noticeAllocated(total)
	before, err := p.FS.Stat(name)
	var written int64
	for err == nil && written < total && p.Sleep(time.Duration(min(chunk, total-written))) == nil {
		err = p.FS.Allocate(name, before.Bytes+min(written+chunk, total))
		after, statErr := p.FS.Stat(name)
		written, err = after.Bytes-before.Bytes, cmp.Or(err, statErr)
	}
	if err != nil {
		p.Fail("error writing '%s': %s", set["of"], files.Reason(err))
	}
	ddReport(p, set, int(written/block), oneIf(written%block != 0), written, started)
	return oneIf(err != nil)
}
