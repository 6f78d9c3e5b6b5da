package content

import (
	"crypto/sha256"
	_ "embed"
	"fmt"
	"strings"
)

// This file tells the site builder which lessons and procedures ran on real etcd, without embedding the records.

//go:embed verified/lessons.txt
var lessons string

//go:embed verified/procedures.txt
var procedures string

// VerifiedKey identifies a lesson with its cluster, its blocks and their expected output.
func VerifiedKey(lesson *Lesson) string {
	hash := sha256.New()
	fmt.Fprintln(hash, lesson.Members, lesson.TLS, lesson.Topology)
	fmt.Fprint(hash, lesson.Sites, lesson.RoundTrips)
	for _, block := range Blocks(lesson) {
		fmt.Fprintf(hash, "\n%q", block.Text)
		if block.Output != nil {
			fmt.Fprintf(hash, "%q", block.Output.Text)
		}
	}
	return fmt.Sprintf("%s %.6x", lesson.ID, hash.Sum(nil))
}

// VerifiedEtcdVersion returns the versions of etcd on which all present blocks of a built-in lesson ran, as a phrase, or "".
func VerifiedEtcdVersion(lesson *Lesson) string {
	if lesson.Own {
		return ""
	}
	return lookUp(lessons, lesson)
}

// VerifiedProcedureVersions returns the versions of etcd on which every case of a procedure ended safely, as a phrase, or "".
func VerifiedProcedureVersions(procedure *Reference) string {
	return lookUp(procedures, procedure.Rehearsal)
}

func lookUp(list string, lesson *Lesson) string {
	_, rest, _ := strings.Cut(list, "\n"+VerifiedKey(lesson)+" ")
	version, _, _ := strings.Cut(rest, "\n")
	return version
}
