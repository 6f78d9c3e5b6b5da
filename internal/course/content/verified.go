// Package verified tells the site builder which lessons and procedures ran on real etcd, without embedding the records.
package verified

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"strings"

	"quorumlab/content"
)

//go:embed lessons.txt
var lessons string

//go:embed procedures.txt
var procedures string

// Key identifies a lesson with its cluster, its blocks and their expected output.
func Key(lesson *content.Lesson) string {
	hash := sha256.New()
	fmt.Fprintln(hash, lesson.Members, lesson.TLS, lesson.Topology)
	fmt.Fprint(hash, lesson.Sites, lesson.RoundTrips)
	for _, block := range content.Blocks(lesson) {
		fmt.Fprintf(hash, "\n%q", block.Text)
		if block.Output != nil {
			fmt.Fprintf(hash, "%q", block.Output.Text)
		}
	}
	return fmt.Sprintf("%s %.6x", lesson.ID, hash.Sum(nil))
}

// EtcdVersion returns the versions of etcd on which all present blocks of a built-in lesson ran, as a phrase, or "".
func EtcdVersion(lesson *content.Lesson) string {
	if lesson.Own {
		return ""
	}
	return lookUp(lessons, lesson)
}

// ProcedureVersions returns the versions of etcd on which every case of a procedure ended safely, as a phrase, or "".
func ProcedureVersions(procedure *content.Reference) string {
	return lookUp(procedures, procedure.Rehearsal)
}

func lookUp(list string, lesson *content.Lesson) string {
	_, rest, _ := strings.Cut(list, "\n"+Key(lesson)+" ")
	version, _, _ := strings.Cut(rest, "\n")
	return version
}
