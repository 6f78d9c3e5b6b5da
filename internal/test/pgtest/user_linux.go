package pgtest

import (
	"os"
	"syscall"
)

// nobody is the user and group that runs PostgreSQL in place of root, as which it refuses to run.
const nobody = 65534

// unprivileged returns the attributes of PostgreSQL's processes, and gives them access to some paths.
// The server also stops if this process is killed.
func unprivileged(paths ...string) (*syscall.SysProcAttr, error) {
	attributes := &syscall.SysProcAttr{Pdeathsig: syscall.SIGQUIT}
	if os.Geteuid() != 0 {
		return attributes, nil
	}
	attributes.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
	for _, path := range paths {
		if err := os.Chown(path, nobody, nobody); err != nil {
			return nil, err
		}
	}
	return attributes, nil
}
