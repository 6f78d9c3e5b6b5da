package pgtest

import (
	"errors"
	"fmt"
	"os"
	"strings"
)

// StartStandby starts a streaming replica of the server. The caller must stop it.
func (s *Server) StartStandby() (_ *Server, err error) {
	standby := &Server{options: s.options, Password: s.Password, bin: s.bin}
	if standby.dir, err = os.MkdirTemp("", "quorumlab-postgres-"); err != nil {
		return nil, err
	}
	if err := standby.follow(s); err != nil {
		return nil, errors.Join(err, standby.Stop())
	}
	return standby, nil
}

func (s *Server) follow(primary *Server) (err error) {
	if s.attribute, err = unprivileged(s.dir); err != nil {
		return err
	}
	out, err := s.command("pg_basebackup", "--dbname="+primary.URL("postgres"), "--write-recovery-conf",
		"--checkpoint=fast", "--no-sync").CombinedOutput()
	if err != nil {
		return fmt.Errorf("pg_basebackup: %w\n%s", err, out)
	}
	if s.port, err = freePort(); err != nil {
		return err
	}
	return s.Resume()
}

// WithHost adds another server to the hosts in the URL of one of this server's databases.
func (s *Server) WithHost(url string, other *Server) string {
	return strings.Replace(url, s.Addr(), s.Addr()+","+other.Addr(), 1)
}

// Promote waits until the standby has replayed what its primary has written so far, and makes it writable.
func (s *Server) Promote(primary *Server) error {
	err := primary.Exec("postgres", `DO $$ DECLARE written pg_lsn := pg_current_wal_lsn(); BEGIN
		WHILE NOT EXISTS (SELECT FROM pg_stat_replication WHERE replay_lsn >= written) LOOP
			PERFORM pg_sleep(0.02), pg_stat_clear_snapshot();
		END LOOP; END $$`)
	if err != nil {
		return err
	}
	return s.Exec("postgres", "SELECT pg_promote()")
}

// SetReadOnly changes whether new transactions can write. It leaves connections open.
func (s *Server) SetReadOnly(readOnly bool) error {
	if err := s.Exec("postgres", fmt.Sprint("ALTER SYSTEM SET default_transaction_read_only = ", readOnly)); err != nil {
		return err
	}
	return s.Exec("postgres", "SELECT pg_reload_conf()")
}
