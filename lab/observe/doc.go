// Package observe has no code. The packages below it read a cluster and never change it.
//
//   - condition is a model of the cluster, built from events, and the Starlark conditions that exercises are graded by.
//   - inspect runs an exercise's check scripts, and the default rules about data, clusters and security.
//   - explain answers `lab why`, and finds what is broken for the grader's audit. damage names those findings.
//   - monitor scrapes metrics and evaluates alerts.
//   - scenario compares a command's output with a record of the real one.
//
// May import: lab/kube.
package observe
