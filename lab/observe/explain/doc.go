// Package explain traces a symptom to its causes, and reports them as why events.
//
// A cause is always read from the present state: the network, processes, disks, certificates and membership. Events tell
// when to look, and the record of changes tells since when a cause has held and who made it. Looking takes no virtual
// time, sends no packets and makes no TLS handshake.
//
// It follows a request through the load balancer, the API server, the network and the members. Failed requests and
// processes carry an event.Cause, so explanations depend neither on the text of an error nor on an exercise's
// definition. survey.go reads the cluster, and explainer.go decides when to emit: for `lab why`, and automatically for
// failed commands, elections, outages and an incident's workload. The page can thus show an explanation at any instant
// without simulating. wasm/attach.go withholds explanations in an exam, and marks them as hints in an exercise with a
// hidden fault.
//
// origins.go asks lab/machine/changes since when a cause has held, and who made it. If no cause names a command,
// dependencies.go selects the learner's changes that the failed command depends on.
//
// audit*.go finds damage with the same survey, and with each program's own start-up code (nextstart.go and rehearse.go
// in their packages). A program that gains a way to fail at its start needs no change in the audit, as long as its
// rehearsal calls that step.
package explain
