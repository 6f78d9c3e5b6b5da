// Package content holds the built-in lessons. A go:embed directive cannot reach outside its directory, so this file is
// here, and the code that reads lessons is in internal/course/content.
//
// May import: nothing.
package content

import "embed"

// Lessons has the lessons, the reference pages, the procedures, the exam and the tracks.
//
//go:embed */lesson.md reference/*.md procedures/*.md steps/*.md exam.md tracks.yaml
var Lessons embed.FS

// RetiredQuestions has the questions that only stored answers still refer to.
//
//go:embed retired-questions.md
var RetiredQuestions []byte

// Versions has the versions and dates that lessons name.
//
//go:embed versions.yaml
var Versions []byte
