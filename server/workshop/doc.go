// Package workshop has the types and rules of workshops: dates, exam attempts, standings, rosters, roles, identity and
// limits. It uses neither SQL nor HTTP, and reads no clock, so every rule is a function of its arguments.
//
// Below it, store loads and saves these types, web serves the pages, and workshopserver starts both. grading replays
// runs, scoring turns their results into grades, sheet reads rosters and writes gradebooks, and lms sends grades to a
// learning platform. The other packages are protocols and libraries for those.
//
// What a launch, a roster or a sign-in changes is decided by functions from facts to changes, in enrollments.go,
// courseroles.go, claims.go and identity.go. The store loads the facts, and applies the changes in the same
// transaction.
//
// # Exams
//
// An exam's state follows from its dates and three stored facts: it is a draft, staff have closed it, and they have
// released its results (examstate.go). Every handler for learners loads the workshop through Call.WorkshopSeenBy, which
// removes the tasks of an exam that this browser may not see. An entry is admitted when it has proved more than a name,
// and only then can start an attempt.
//
// In a sealed exam, the store keeps every run that a browser uploads. sealedruns.go decides which inputs form a task's
// one run, and sealedgrading.go decides what to grade when the attempt ends. Each draw from a pool is one stored
// exercise whose variants are those of all the pool's tasks, so the gradebook needs no notion of pools.
//
// An exam hides its faults as an incident does. The events stay complete, so a replay can show them: the page sets
// Lab.concealed, and World.ConcealFaults limits the output of the learner's `lab` commands.
//
// # Incidents
//
// A learner's incidents are a fixed sequence that follows from their seat (incidents.go). The server assigns the first
// that has not ended. A run does not count if it arrived after another run of its incident whose replay reached the
// debrief.
//
// # Corrections
//
// A correction overwrites no task and no result. correctededitions.go derives a task's current version from the
// original and the corrections in effect, and correctedgrades.go derives the grades, so applying or undoing one changes
// one row. A new version queues a regrade for each run, including runs that arrive later. A grader leases it while no
// submission is waiting, replays the run with both versions, and compares what the learner met and saw (experience.go).
//
// May import: server/operate.
package workshop
