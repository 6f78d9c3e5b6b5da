// Package cmd has no code. The packages below it are programs: quorumlab is the product, and the others build and
// release it. The tests of quorumlab run whole command lines.
//
// May import: server/cli.
package cmd
