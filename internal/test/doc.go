// Package test checks the direction of imports. The packages below it exist only for tests and benchmarks, and
// README.md lists them. No other folder may import them, except in test files.
//
// May import: wasm, server/cmd.
package test
