package grader

import (
	"strings"

	"quorumlab/lab/event"
)

// What a feedback event is about.
const (
	aboutRule = "rule"
	aboutStep = "step"
)

// obstacle is the one thing that keeps an attempt from progressing now. Its zero value means that nothing does.
type obstacle struct {
	about, step, text string
}

// presentObstacle evaluates nothing: it reads what the last judgment found. A broken rule comes first, because no step
// advances until it is resolved.
func (g *Grader) presentObstacle() obstacle {
	if messages := g.activeNevers(); len(messages) > 0 {
		return obstacle{about: aboutRule, step: g.current(), text: messages[0]}
	}
	for _, s := range g.steps {
		if s.state != Active {
			continue
		}
		if s.withheld {
			return obstacle{about: aboutRule, step: s.ID, text: strings.TrimPrefix(s.seen, RuleBroken)}
		}
		return obstacle{about: aboutStep, step: s.ID, text: s.present}
	}
	return obstacle{}
}

// reportObstacle emits a feedback event if the obstacle has changed. An exam gives no feedback.
func (g *Grader) reportObstacle() {
	if g.done || g.spec.Exam || g.spec.Sealed {
		return
	}
	now := g.presentObstacle()
	if now == g.obstacle {
		return
	}
	g.obstacle = now
	g.say(event.FeedbackEvent{Obstacle: now.about, Step: now.step, Text: now.text}.Flat())
}
