// Package exercises holds the built-in exercises. A go:embed directive cannot reach outside its directory, so this file
// is here, and the code that reads exercises is in internal/course/exercises.
//
// May import: nothing.
package exercises

import "embed"

// Folders has a folder for each exercise.
//
//go:embed */exercise.yaml */task.md */*.sh */*/*.sh */starter.go */solution.go
var Folders embed.FS

// Incidents has the causes from which incidents are composed.
//
//go:embed incidents
var Incidents embed.FS
