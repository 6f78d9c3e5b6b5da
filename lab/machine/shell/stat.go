package shell

import (
	"fmt"
	"hash/fnv"
	"io/fs"
	"strconv"
	"strings"

	"quorumlab/lab/disk/files"
)

// ownerOf and groupOf name whom a file belongs to.
func ownerOf(e files.Entry) string {
	owner, _, _ := strings.Cut(e.Owner, ":")
	if owner == "" {
		return learner
	}
	return owner
}

func groupOf(e files.Entry) string {
	if _, group, ok := strings.Cut(e.Owner, ":"); ok && group != "" {
		return group
	}
	return ownerOf(e)
}

// inode gives a number that a file keeps while it has its name.
func inode(name string) uint32 {
	h := fnv.New32a()
	_, _ = h.Write([]byte(files.Clean(name)))
	return h.Sum32()>>12 + 12
}

// statUtility is stat [-L] [-c FORMAT | --printf=FORMAT | -t] FILE...
func statUtility(p *Process) int {
	o, names, err := parseOptions(p.Args[1:], "Lft", "cp", "c=format", "p=printf", "L=dereference", "f=file-system", "t=terse")
	if err != nil {
		return p.Fail("%v", err)
	}
	if len(names) == 0 {
		return p.Fail("missing operand")
	}
	if o.has('f') {
		return dfUtility(p)
	}
	look := p.FS.Lstat
	if o.has('L') {
		look = p.FS.Stat
	}
	format, own := o.value('c')
	if escaped, ok := o.value('p'); ok {
		format, own = escaped, true
		format, _ = unescape(format, false)
	} else if own {
		format += "\n"
	}
	if o.has('t') {
		format, own = "%n %s %b %f %u %g %D %i %h 0 0 %X %Y %Z 0 %o\n", true
	}
	if !own {
		format = "  File: %N\n  Size: %-10s\tBlocks: %-10b IO Block: %-6o %F\nDevice: 254,1\tInode: %-11i Links: %h\n" +
			"Access: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nAccess: %x\nModify: %y\nChange: %z\n Birth: %w\n"
	}
	code := 0
	for _, name := range names {
		entry, err := look(p.Path(name))
		if err != nil {
			code = p.Fail("cannot statx '%s': %s", name, files.Reason(err))
			continue
		}
		fmt.Fprint(p.Stdout, statFormat(p, format, name, entry, own))
	}
	return code
}

// statFormat fills a format of stat's.
func statFormat(p *Process, format, name string, e files.Entry, own bool) string {
	var b strings.Builder
	for i := 0; i < len(format); i++ {
		if format[i] != '%' || i+1 == len(format) {
			b.WriteByte(format[i])
			continue
		}
		width := i + 1
		for i++; strings.IndexByte("-0123456789", format[i]) >= 0 && i+1 < len(format); i++ {
		}
		text := statPiece(p, format[i], name, e)
		if format[i] == 'N' && !own {
			text = strings.TrimSuffix(strings.TrimPrefix(text, "'"), "'")
		}
		if flags := format[width:i]; strings.HasPrefix(flags, "0") && len(text) < 4 {
			text = strings.Repeat("0", 4-len(text)) + text
		} else if n, err := strconv.Atoi(flags); err == nil {
			text = fmt.Sprintf("%*s", n, text)
		}
		b.WriteString(text)
	}
	return b.String()
}

func statPiece(p *Process, letter byte, name string, e files.Entry) string {
	switch letter {
	case 'n':
		return name
	case 'N':
		if target, err := p.FS.Readlink(p.Path(name)); err == nil {
			return "'" + name + "' -> '" + target + "'"
		}
		return "'" + name + "'"
	case 's':
		return strconv.FormatInt(sizeOfEntry(e), 10)
	case 'b':
		return strconv.FormatInt(blocks(e)*8, 10)
	case 'B':
		return "512"
	case 'o':
		return "4096"
	case 'f':
		return fmt.Sprintf("%x", map[string]int{"d": 0o40000, "f": 0o100000, "l": 0o120000, "c": 0o20000}[typeLetter(e.Mode)]|int(e.Mode.Perm()))
	case 'F':
		return fileKind(e)
	case 'a':
		return fmt.Sprintf("%o", e.Mode.Perm())
	case 'A':
		return modeText(e.Mode)
	case 'u':
		return strconv.Itoa(userID(ownerOf(e)))
	case 'U':
		return ownerOf(e)
	case 'g':
		return strconv.Itoa(userID(groupOf(e)))
	case 'G':
		return groupOf(e)
	case 'i':
		return strconv.Itoa(int(inode(p.Path(name))))
	case 'h':
		return strconv.Itoa(1 + oneIf(e.IsDir()))
	case 'm':
		return "/"
	case 'D':
		return "fe01"
	case 'd':
		return "65025"
	case 'w', 'x', 'y', 'z':
		return strftime(e.Time.UTC(), "%F %T.%N %z")
	case 'W', 'X', 'Y', 'Z':
		return strconv.FormatInt(e.Time.Unix(), 10)
	case '%':
		return "%"
	}
	return "?"
}

func fileKind(e files.Entry) string {
	switch {
	case e.IsDir():
		return "directory"
	case e.Mode&fs.ModeSymlink != 0:
		return "symbolic link"
	case e.Mode&fs.ModeDevice != 0:
		return "character special file"
	case e.Bytes == 0:
		return "regular empty file"
	}
	return "regular file"
}

// sizeOfEntry is a size as ls tells it; blocks are what it takes on the disk.
func sizeOfEntry(e files.Entry) int64 {
	if e.IsDir() && e.Bytes == 0 {
		return 4096
	}
	return e.Bytes
}

func blocks(e files.Entry) int64 {
	if e.Mode&(fs.ModeSymlink|fs.ModeDevice) != 0 {
		return 0
	}
	return (sizeOfEntry(e) + 4095) / 4096
}
