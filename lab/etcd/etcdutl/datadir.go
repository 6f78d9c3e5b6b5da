package etcdutl

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"quorumlab/internal/etcdversion"
	"quorumlab/lab/etcd/api"
	"quorumlab/lab/etcd/snapfile"
	"quorumlab/lab/etcd/tool"
)

func (u *utl) defrag() *cobra.Command {
	var dir string
	command := &cobra.Command{
		Use: "defrag", Short: "Defragments the storage of the etcd",
		RunE: func(*cobra.Command, []string) error { return u.runDefrag(dir) },
	}
	command.Flags().StringVar(&dir, "data-dir", "", "Required. Defragments a data directory not in use by etcd.")
	_ = command.MarkFlagRequired("data-dir")
	return command
}

// transfer takes the time that writing a database into a directory needs. An interrupted command changes nothing.
func (u *utl) transfer(dir string, bytes int64) error {
	if storage, ok := u.world.(Storage); ok && u.Sleep(storage.TransferTime(u.Path(dir), bytes)) != nil {
		return &tool.Exit{Code: tool.ExitSignal}
	}
	return nil
}

func (u *utl) runDefrag(dir string) error {
	db := path.Join(dir, "member", "snap", "db")
	entry, err := u.Files.Stat(u.Path(db))
	if err != nil {
		return tool.Fail(tool.ExitError, "Failed to defragment etcd data[%s] (%w)", dir, tool.Named(err, db))
	}
	hint := fmt.Sprintf("waiting for etcd to close and release its lock on %q. "+
		"To defrag a running etcd instance, use `etcdctl defrag` instead.\n", db)
	if err := u.awaitLock(db, hint); err != nil {
		return err
	}
	start := u.Now()
	u.opened("backend/backend.go:203", db)
	sizes := func() (file, used int64) {
		if storage, ok := u.world.(Storage); ok {
			file, used = storage.DatabaseSize(u.Path(dir))
		}
		return cmp.Or(file, entry.Bytes), cmp.Or(used, entry.Bytes) // a copy that no member has opened has no free pages
	}
	fileBefore, usedBefore := sizes()
	fields := func(withDifference bool) []tool.Field {
		file, used := sizes()
		all := []tool.Field{{Key: "path", Value: db}}
		for _, s := range []struct {
			name        string
			now, before int64
		}{{"current-db-size", file, fileBefore}, {"current-db-size-in-use", used, usedBefore}} {
			if withDifference {
				all = append(all, tool.Field{Key: s.name + "-bytes-diff", Value: s.now - s.before})
			}
			all = append(all, tool.Field{Key: s.name + "-bytes", Value: s.now}, tool.Field{Key: s.name, Value: tool.Bytes(s.now)})
		}
		return all
	}
	u.log("", "backend/backend.go:522", "defragmenting", fields(false)...)
	if err := u.transfer(dir, usedBefore); err != nil {
		return err
	}
	u.opened("backend/backend.go:574", db)
	u.world.Defragmented(u.Path(dir))
	took := tool.Field{Key: "took", Value: u.Now().Sub(start).String()}
	u.log("", "backend/backend.go:592", "finished defragmenting directory", append(fields(true), took)...)
	return nil
}

func (u *utl) migrate() *cobra.Command {
	var dir, target string
	command := &cobra.Command{
		Use: "migrate", Short: "Migrates schema of etcd data dir files to make them compatible with different etcd version",
		RunE: func(command *cobra.Command, _ []string) error {
			if force, _ := command.Flags().GetBool("force"); force {
				return tool.Fail(tool.ExitError, "the lab does not simulate --force; use etcdctl downgrade, or restore a snapshot")
			}
			return u.runMigrate(dir, target)
		},
	}
	f := command.Flags()
	f.Bool("force", false, "Ignore migration failure and forcefully override storage version. Not recommended.")
	f.StringVar(&target, "target-version", "", `Target etcd version to migrate contents of data dir. Minimal value 3.5. Format "X.Y" for example 3.6.`)
	f.StringVar(&dir, "data-dir", "", "Path to the etcd data dir")
	_ = command.MarkFlagRequired("data-dir")
	_ = command.MarkFlagRequired("target-version")
	return command
}

// checkVersion wants X.Y from 3.5 on, and refuses others in the words of the
// library that reads them.
func checkVersion(target string) error {
	if strings.Count(target, ".") != 1 {
		return fmt.Errorf("wrong target version format, expected \"X.Y\", got %q", target)
	}
	if i := strings.IndexAny(target, "+-"); i >= 0 {
		return fmt.Errorf("failed to parse target version: %s is not in dotted-tri format", target[:i])
	}
	var numbers [2]int64
	for i, text := range strings.Split(target, ".") {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			return fmt.Errorf("failed to parse target version: %w", err)
		}
		numbers[i] = n
	}
	if major, minor := numbers[0], numbers[1]; major < 3 || major == 3 && minor < 5 {
		return fmt.Errorf(`target version "%d.%d" not supported. Minimal "3.5"`, major, minor)
	}
	return nil
}

// runMigrate judges as the real one does. It changes nothing: the lab's storage
// version follows the cluster version, which a migration does not affect.
func (u *utl) runMigrate(dir, target string) error {
	if err := checkVersion(target); err != nil {
		return &tool.Exit{Code: tool.ExitBadArgs, Err: err}
	}
	db := path.Join(dir, "member", "snap", "db")
	if _, err := u.Files.Stat(u.Path(db)); err != nil {
		return exit(tool.Named(err, db))
	}
	if err := u.awaitLock(db, ""); err != nil {
		return err
	}
	u.opened("backend/backend.go:203", db)
	b, err := u.Files.ReadFile(u.Path(db))
	if err != nil {
		return exit(tool.Named(err, db))
	}
	f, err := snapfile.Read(b)
	if err != nil {
		return u.panics("failed to open database")
	}
	current, _ := etcdversion.Parse(cmp.Or(f.Version, etcdversion.Default.String()))
	switch wanted, err := etcdversion.Parse(target + ".0"); {
	case wanted.Minor == current.Minor:
		u.log("", "etcdutl/migrate_command.go:139", "storage version up-to-date", tool.Field{Key: "storage-version", Value: target})
	case err != nil || max(wanted.Minor, current.Minor) > u.Release().Minor:
		return tool.Fail(tool.ExitError, `cannot create migration plan: version "3.%d.0" is not supported`, u.Release().Minor+1)
	case wanted.Minor < current.Minor && (f.Term > 1 || slices.ContainsFunc(f.Members, hasStarted)):
		return tool.Fail(tool.ExitError, "cannot downgrade storage, WAL contains newer entries, as the target version (%s) "+
			"is lower than the version (%s) detected from WAL logs", wanted.Cluster(), current.Cluster())
	default:
		u.log("", "schema/migration.go:65", "updated storage version", tool.Field{Key: "new-storage-version", Value: target + ".0"})
		u.Notice("the directory is unchanged: the lab does not simulate the migration itself")
	}
	return nil
}

func hasStarted(m *api.Member) bool { return len(m.ClientURLs) > 0 }
