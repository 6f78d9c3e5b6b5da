package operate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/mattn/go-isatty"

	"quorumlab/internal/backup"
	"quorumlab/internal/console"
	"quorumlab/internal/readable"
)

// The code in backupfile*.go opens the snapshot in a file that a user names, which may be an archive or a pipe.

// BackupFile is a snapshot that was opened, and unpacked if necessary.
type BackupFile struct {
	*io.SectionReader
	backup.Found
	chosen  bool // by the user, at a prompt
	closers []io.Closer
}

// Close also deletes the temporary files.
func (b *BackupFile) Close() {
	for _, c := range b.closers {
		_ = c.Close() // nothing that was written is needed afterwards
	}
}

// BackupOpener opens a snapshot that is plain or in an archive, from a file or a pipe.
type BackupOpener struct {
	name             string
	entry, entryFlag string
	limit            int64
	Stdin            io.Reader // if not nil, what the name "-" stands for
	// Inspect, if not nil, returns backup.ExtractOptions.Inspect for a pass over the archive. A prompt causes a second pass.
	Inspect  func() func(backup.OtherFile)
	inMemory bool // instead of temporary files
	// ask chooses one of several snapshots. If it is nil, an error lists them.
	ask func(ctx context.Context, name string, several *backup.ExtractError) (string, error)
}

func NewBackupOpener(name, entry, entryFlag string, limit int64) BackupOpener {
	o := BackupOpener{name: name, entry: entry, entryFlag: entryFlag, limit: limit}
	if isatty.IsTerminal(os.Stdin.Fd()) && isatty.IsTerminal(os.Stderr.Fd()) {
		o.ask = func(ctx context.Context, name string, several *backup.ExtractError) (string, error) {
			return askForEntry(ctx, os.Stdin, os.Stderr, name, several)
		}
	}
	return o
}

// read returns the snapshot of --snapshot, and writes no temporary file.
func read(ctx context.Context, name, entry string, limit int64) ([]byte, error) {
	o := NewBackupOpener(name, entry, "--"+EntryFlag, limit)
	o.inMemory = true
	backup, err := o.Open(ctx)
	if name == "-" && errors.Is(err, os.ErrNotExist) {
		return nil, errors.New("--snapshot does not read standard input, which belongs to the script or the command; " +
			"pass a file, or a pipe as in --snapshot <(xz -dc etcd.db.xz)")
	} else if err != nil {
		return nil, err
	}
	defer backup.Close()
	if backup.Note != "" && entry == "" && !backup.chosen { // the backup that the user wants may be the one that failed
		return nil, fmt.Errorf("%s: not every entry can be read: %s. To use %s, pass --%s %s",
			o.ShownName(), backup.Note, backup.Entry, EntryFlag, console.ShellWord(backup.Entry))
	}
	file := make([]byte, backup.Size())
	_, err = io.ReadFull(backup, file)
	return file, err
}

func (o BackupOpener) ShownName() string {
	if o.name == "-" && o.Stdin != nil {
		return "standard input"
	}
	return readable.Text(o.name)
}

// Open returns errors that name the file. A refusal of the archive wraps a *backup.ExtractError.
func (o BackupOpener) Open(ctx context.Context) (*BackupFile, error) {
	backup, in := &BackupFile{}, o.Stdin
	if o.name != "-" || in == nil {
		file, err := interruptible(ctx, func() (*os.File, error) { return os.Open(o.name) }) // a FIFO waits for a writer
		if err != nil {
			return nil, err
		}
		in, backup.closers = file, []io.Closer{file}
	}
	err := o.load(ctx, in, backup)
	if err == nil {
		err = o.unpack(ctx, backup)
	}
	if err != nil {
		backup.Close()
		return nil, fmt.Errorf("%s: %w", o.ShownName(), err)
	}
	return backup, nil
}

// load gives the backup random access to its input, for which a pipe must be copied.
func (o BackupOpener) load(ctx context.Context, in io.Reader, opened *BackupFile) error {
	if file, ok := in.(*os.File); ok {
		switch info, err := file.Stat(); {
		case err != nil:
			return err
		case info.Mode().IsRegular():
			opened.SectionReader = io.NewSectionReader(file, 0, info.Size())
			return nil
		case info.IsDir():
			return errors.New("it is a directory; the database of a data directory is its file member/snap/db")
		case info.Mode()&os.ModeCharDevice != 0: // its input might never end
			return errors.New("it is a device or a terminal; pass a file, or pipe one in")
		}
	}
	copied := o.scratch(opened)
	size, err := interruptible(ctx, func() (int64, error) { return io.Copy(copied, io.LimitReader(in, o.limit+1)) })
	if size > o.limit {
		return &backup.ExtractError{Kind: backup.TooLarge, Message: "it is larger than the limit of " + readable.Bytes(o.limit)}
	}
	opened.SectionReader = io.NewSectionReader(copied, 0, size)
	return err
}

// unpack replaces an archive with the snapshot in it.
func (o BackupOpener) unpack(ctx context.Context, opened *BackupFile) (err error) {
	unpacked := o.scratch(opened)
	progress, erase := console.ShowPercent("Unpacking")
	options := backup.ExtractOptions{Limit: o.limit, Entry: o.entry, Progress: progress}
	if o.Inspect != nil {
		options.Inspect = o.Inspect()
	}
	opened.Found, err = backup.Extract(ctx, unpacked, opened.SectionReader, opened.Size(), options)
	erase()
	if several, ok := err.(*backup.ExtractError); ok && several.Kind == backup.Choose {
		_ = unpacked.Close()
		if o.ask == nil || o.entry != "" {
			return fmt.Errorf("%w; select one with %s NAME:\n%s", err, o.entryFlag,
				strings.TrimSuffix(listEntries(several.Entries, false), "\n"))
		}
		if o.entry, err = o.ask(ctx, o.ShownName(), several); err != nil {
			return err
		}
		opened.chosen = true
		return o.unpack(ctx, opened)
	}
	if err == nil && opened.Format != "" {
		opened.SectionReader = io.NewSectionReader(unpacked, 0, opened.Bytes)
	}
	return err
}

// scratch returns empty storage that is released with the backup.
func (o BackupOpener) scratch(backup *BackupFile) *scratch {
	s := &scratch{inMemory: o.inMemory}
	backup.closers = append(backup.closers, s)
	return s
}

func listEntries(entries []backup.ArchiveEntry, numbered bool) string {
	var out strings.Builder
	table := tabwriter.NewWriter(&out, 0, 0, 2, ' ', 0)
	for i, e := range entries {
		if numbered {
			fmt.Fprintf(table, "  %d\t", i+1)
		} else {
			fmt.Fprint(table, "  ")
		}
		fmt.Fprintf(table, "%s\t%s\t%s\n", e.Name, readable.Bytes(e.Bytes), cmp.Or(e.Modified, "no date"))
	}
	_ = table.Flush() // a strings.Builder does not fail
	return out.String()
}

// askForEntry prompts until it gets the number or the name of an entry.
func askForEntry(ctx context.Context, in io.Reader, out io.Writer, name string, several *backup.ExtractError) (string, error) {
	fmt.Fprintf(out, "%s: %s:\n%s", name, several, listEntries(several.Entries, true))
	for {
		fmt.Fprintf(out, "Which one (1-%d)? ", len(several.Entries))
		answer, err := interruptible(ctx, func() (string, error) { return readOneLine(in) })
		if err != nil {
			fmt.Fprintln(out)
			return "", cmp.Or(ctx.Err(), errors.New("no snapshot was selected"))
		}
		if n, err := strconv.Atoi(answer); err == nil && n >= 1 && n <= len(several.Entries) {
			return several.Entries[n-1].Name, nil
		}
		for _, e := range several.Entries {
			if e.Name == answer {
				return answer, nil
			}
		}
	}
}

// readOneLine does not buffer, because the following lines are for the lab's shell.
func readOneLine(in io.Reader) (string, error) {
	var line []byte
	for b := make([]byte, 1); b[0] != '\n'; line = append(line, b[0]) {
		if _, err := io.ReadFull(in, b); err != nil {
			return "", err
		}
	}
	return strings.TrimSpace(string(line)), nil
}

// interruptible abandons a blocking call when the context ends.
func interruptible[T any](ctx context.Context, call func() (T, error)) (zero T, _ error) {
	var result T
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = call()
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return zero, ctx.Err()
	}
}
