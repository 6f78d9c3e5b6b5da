package author

import (
	"context"
	"fmt"
	"strings"
	"time"

	"quorumlab/internal/course/content"
	"quorumlab/lab/event"
	"quorumlab/server/engine"
)

// Statuses of a command that a reader must never see, whatever the cluster is
// going through: a syntax error, and a command that is not there.
const (
	statusSyntax   = 2
	statusNotFound = 127
)

// lessonRun types one lesson's blocks, in order, into one world of its size.
type lessonRun struct {
	lesson   *content.Lesson
	player   *engine.Player
	line     int // of the lesson, being typed
	shown    strings.Builder
	problems content.Problems

	optional      bool        // of the block being typed
	optionalLines map[int]int // the lesson's line for each command of an optional block, by its number
}

// Lesson runs the blocks of a lesson with one seed and gives what a learner
// would stumble over, be it quick or slow to read: a command that is not there,
// a block that does not end, output that is not what the lesson shows, an
// optional block that has an effect. That a command fails is the lesson's
// business, for some are meant to. The error is the world's.
func Lesson(ctx context.Context, m *engine.Module, lesson *content.Lesson, seed uint64) (content.Problems, error) {
	return LessonIn(engine.PlayWithin(ctx, m), lesson, seed)
}

// LessonIn is Lesson in a world of any kind.
func LessonIn(begin engine.Begin, lesson *content.Lesson, seed uint64) (content.Problems, error) {
	r := &lessonRun{lesson: lesson, optionalLines: map[int]int{}}
	player, err := engine.StartPlayerIn("", begin, engine.PlayOptions{
		World: content.WorldOf(lesson), Seed: seed,
		Host:      engine.Options{OnEvent: r.checkEffects},
		OnCommand: r.ended,
		OnOutput:  func(_, text string) { r.shown.WriteString(text) },
	})
	if player != nil {
		defer player.Close()
	}
	if err != nil {
		return nil, err
	}
	r.player = player
	for i, block := range content.Blocks(lesson) {
		if i > 0 {
			if err := player.Wait(readingTime(seed), func() bool { return false }); err != nil {
				return r.problems, err
			}
		}
		if err := r.block(block); err != nil {
			return r.problems, fmt.Errorf("%s:%d: %w", lesson.File, r.line, err)
		}
	}
	return r.problems, nil
}

// readingTime is how long a learner reads between two blocks: seeds are in turn a
// hurried one and a thorough one. What a lesson says must hold for both.
func readingTime(seed uint64) time.Duration {
	if seed%2 == 1 {
		return time.Second
	}
	return 30 * time.Second
}

func (r *lessonRun) problem(line int, format string, args ...any) {
	r.problems = append(r.problems, content.Problem{File: r.lesson.File, Line: line, Text: fmt.Sprintf(format, args...)})
}

func (r *lessonRun) ended(c engine.Command) {
	syntax := c.Exit == statusSyntax && strings.Contains(c.Stderr, "syntax error")
	if syntax || c.Exit == statusNotFound {
		r.problem(r.line, "%s\nexit %d: %s", c.Cmd, c.Exit, c.Stderr)
	}
}

var effectKinds = engine.EventTypes(event.Command, event.Effect)

// checkEffects reports the effects of optional blocks. That of a background job can come during a later block.
func (r *lessonRun) checkEffects(encoded []byte) {
	if !engine.IsEvent(encoded, effectKinds) {
		return
	}
	e, err := event.Decode(encoded)
	if err != nil || e.Session != engine.PlayerSession {
		return
	}
	if e.Type == event.Command && r.optional {
		r.optionalLines[e.N] = r.line
	}
	if line, found := r.optionalLines[e.N]; found && e.Type == event.Effect {
		r.problem(line, "this command changes the cluster or the shell, so its block cannot be `optional`")
	}
}

func (r *lessonRun) block(block content.Block) error {
	r.line = block.Line
	r.optional = block.Optional
	r.shown.Reset()
	for text := range strings.Lines(block.Text) {
		if err := r.player.Line(strings.TrimSuffix(text, "\n")); err != nil {
			return err
		}
		r.line++
	}
	if r.player.Incomplete() {
		return fmt.Errorf("the block ends in the middle of a command")
	}
	if block.Output != nil && !content.MatchesShown(r.shown.String(), block.Output.Text) {
		r.problem(block.Output.Line, "the lesson shows\n%s\nbut with seed %d the output was\n%s",
			block.Output.Text, r.player.Recording().Seed, r.shown.String())
	}
	return nil
}
