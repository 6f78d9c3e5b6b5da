// Package store opens the workshop database, on SQLite or PostgreSQL, and backs it up, restores it and moves it.
//
// Each topic has a package below this one, with its own queries. A change that spans topics commits once: the topic
// that starts it opens the transaction, and passes it to the others. Code above the store never sees a transaction or
// SQL, so every lock is taken in these packages, in the order that package sqldb states.
//
// A change by staff goes through ChangeByStaff in records, which records what has ended before any date moves.
//
// A row of the table learners is an entry. A merged person has several, and previews and deleted people have theirs
// too, so read people with Store.Records.Learners in a handler, or with records.LoadLearners inside the store.
//
// An erasure also deletes rows from the rollback files, whose schema can be any release's. sqldb/copyerasure.go finds
// them by column name, so a new table must call its reference workshop, learner, work, presentation or course, or
// declare a cascading foreign key.
//
// The store has the hash of each exercise version that a server has served. A recording contains its exercise, so the
// server can grade an earlier version once the hash matches.
//
// # Several servers
//
// One implementation runs on both databases, and the package postgres adapts its SQL. Processes communicate only
// through the database.
//
//   - On SQLite, one writer batches commits. On PostgreSQL, each transaction first takes an advisory lock on its
//     workshop or learner.
//   - On SQLite, workers in the server grade. On PostgreSQL, River jobs are committed with the submission, and any
//     server or grader runs them.
//   - A process leases each regrade, and each LMS course for one turn.
//   - On PostgreSQL, NOTIFY tells the other servers about live inputs, which they read from the database, and about who
//     is following.
//   - On SQLite, the time is the process's. On PostgreSQL, it is the database's.
package store
