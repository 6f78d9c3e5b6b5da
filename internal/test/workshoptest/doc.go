// Package workshoptest has the databases, servers and browsers that the tests of the workshop packages share.
//
// Tests use SQLite, or a temporary PostgreSQL server with QUORUMLAB_TEST_DATABASE=postgres. Prefer a [Course], which
// has a simulated clock and no background work, to a [Room], which listens on loopback and grades concurrently.
package workshoptest
