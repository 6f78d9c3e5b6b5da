// Package operate has the work behind the commands for operators: opening a backup, running the trials of a layout, and
// deciding whether a script passes --strict. Below it, runbook runs one script against many seeds, and up connects real
// clients to a simulated cluster.
//
// May import: server/author, internal/backup.
package operate
