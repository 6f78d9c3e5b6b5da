package workshop

// NoChoice is the [Answer.Choice] of a generated question, whose choices differ for each learner.
const NoChoice = -1

// Answer is a learner's first answer to a marked question of a lesson. It is never graded.
type Answer struct {
	Lesson   string `json:"lesson"`
	Question string `json:"question"` // its key in the lesson
	Choice   int    `json:"choice"`   // an index, in the order of the lesson's source
	Right    bool   `json:"right"`
}
