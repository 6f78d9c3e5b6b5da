package realetcd

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"quorumlab/internal/course/content"
	"quorumlab/internal/layout/sitespec"
	"quorumlab/lab/recording"
)

func (repo Repository) lessons() ([]*content.Lesson, error) {
	return content.Load(os.DirFS(repo.path("content")))
}

// FromLesson returns the blocks of a built-in lesson that has no topology.
func FromLesson(lesson *content.Lesson) *Script {
	s := &Script{Name: "lessons/" + lesson.ID, World: recording.World{Members: lesson.Members}}
	if lesson.TLS {
		s.World.TLS = &recording.TLS{}
	}
	specs := func(list string) []string { return strings.FieldsFunc(list, func(r rune) bool { return r == ';' }) }
	_ = sitespec.Apply(&s.World, specs(lesson.Sites), specs(lesson.RoundTrips)) // content.Load has checked them
	for _, b := range content.Blocks(lesson) {
		block := Block{File: "content/" + lesson.File, Line: b.Line, Text: b.Text}
		if b.Output != nil {
			block.Shown = b.Output.Text
		}
		s.Blocks = append(s.Blocks, block)
	}
	return s
}

// Unsupported returns the commands that could not run, without their arguments, such as "lab alerts".
func (r *Record) Unsupported() (commands []string) {
	for _, reply := range slices.Concat(r.transcripts()...) {
		if words := strings.Fields(reply.Unsupported); len(words) > 0 {
			commands = append(commands, strings.Join(words[:min(2, len(words))], " "))
		}
	}
	slices.Sort(commands)
	return slices.Compact(commands)
}

// Contradictions describes each block whose expected output did not appear in every run on real etcd.
func (r *Record) Contradictions(s *Script) (contradictions []string) {
	runs := r.transcripts()
	for _, block := range s.Blocks {
		var others []string
		for i, run := range runs {
			replies := run[:len(block.Lines())]
			runs[i] = run[len(replies):]
			ran := !slices.ContainsFunc(replies, func(r Reply) bool { return r.Unsupported != "" })
			output := s.asDefaultVersion(replies.Output())
			if ran && block.Shown != "" && !content.MatchesShown(withoutChatter(output), withoutChatter(block.Shown)) {
				others = append(others, replies.Output())
			}
		}
		if len(others) > 0 {
			contradictions = append(contradictions, fmt.Sprintf(
				"%s:%d: the lesson shows\n%sbut in %d of %d runs, etcd %s printed something else, such as\n%s",
				block.File, block.Line, block.Shown, len(others), len(runs), r.Etcd, others[0]))
		}
	}
	return contradictions
}

// VerifiedFile stores [Repository.VerifiedLessons].
const VerifiedFile = "internal/course/content/verified/lessons.txt"

// VerifiedLessons lists the lessons whose blocks all ran on real etcd and printed what the lesson shows, each with the
// releases on which they did.
func (repo Repository) VerifiedLessons() (string, error) {
	lessons, err := repo.lessons()
	list := "# Generated from the records by `make real-etcd`. Do not edit.\n"
	for _, lesson := range lessons {
		var releases []string
		for _, s := range FromLesson(lesson).OnEveryVersion() {
			r, err := repo.Record(s)
			switch {
			case errors.Is(err, ErrOutdated) || lesson.Topology != "":
			case err != nil:
				return "", err
			case len(r.Unsupported())+len(r.Contradictions(s)) == 0:
				releases = append(releases, r.Etcd)
			}
		}
		if len(releases) > 0 {
			list += content.VerifiedKey(lesson) + " " + strings.Join(releases, " and ") + "\n"
		}
	}
	return list, err
}
