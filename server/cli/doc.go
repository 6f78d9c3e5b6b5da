// Package cli has the commands of quorumlab. Each command has a file with its name, and further files with that prefix.
// The other files have what several commands share: flags, argument checks, and typing a script (scriptrun*.go). A command
// parses flags and prints. The other folders do the work, and know neither cobra nor flags.
//
// May import: server, server/workshop.
package cli
