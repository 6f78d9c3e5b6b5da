// Package verify replays a recording, and returns the verdict that the grader emits in that run. `quorumlab grade`, the
// grading API and workshops all use a [Judge]. A [Queue] shares the cores between their clients, and a [Printer] prints
// the result.
//
// Below it, verdict has the errors. They are a package of their own because the Cloudflare Worker returns them, and is
// too small for an engine. prove searches runs for histories that are not linearizable.
//
// May import: server/engine, internal/console.
package verify
