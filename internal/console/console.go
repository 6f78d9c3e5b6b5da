// Package console has the exit statuses, progress lines and recording files that commands share.
//
// May import: internal/course/content, internal/saved.
package console

import (
	"fmt"
	"io"
	"time"

	"mvdan.cc/sh/v3/syntax"

	"quorumlab/internal/course/content"
)

// ProgressEvery is how often progress is told.
const ProgressEvery = 10 * time.Second

// ShellWord quotes text if a shell would not read it as one literal word.
func ShellWord(text string) string {
	if quoted, err := syntax.Quote(text, syntax.LangBash); err == nil {
		return quoted
	}
	return text
}

const DefaultURL = "http://127.0.0.1:8080"

func Advise(out io.Writer, advice content.Problems) {
	for _, one := range advice {
		fmt.Fprintln(out, "advice:", one)
	}
}
