package workshop

import (
	"fmt"
	"time"

	"quorumlab/internal/readable"
)

// QueuePlace tells a learner how far a submitted run is from its result.
type QueuePlace struct {
	Position int    `json:"position"`          // from 1, among the runs of all workshops that wait or are being graded
	Seconds  int    `json:"seconds,omitempty"` // an estimate, or 0 if there is none
	Text     string `json:"text"`
}

// NewQueuePlace describes a position. wait is 0 if the graders' speed is unknown.
func NewQueuePlace(position int, wait time.Duration) *QueuePlace {
	place := &QueuePlace{Position: position, Text: fmt.Sprintf("Your run is number %d in the grading queue.", position)}
	if wait > 0 {
		place.Seconds = max(1, int(wait.Seconds()))
		place.Text += " Expect the result in " + roughly(wait) + "."
	}
	return place
}

// roughly rounds a wait, so that the text does not change with every result.
func roughly(wait time.Duration) string {
	switch {
	case wait < 10*time.Second:
		return "a few seconds"
	case wait < 55*time.Second:
		return "about " + readable.Count(int(wait.Round(10*time.Second).Seconds()), "second")
	}
	return "about " + readable.Count(int(wait.Round(time.Minute).Minutes()), "minute")
}
