package workshop

import (
	"errors"
	"slices"
	"strings"
	"time"

	"quorumlab/lab/recording"
)

// Scene is what the presenter shows, apart from the run.
type Scene struct {
	Page      string   `json:"page"` // the lesson's ID, or "" for the sandbox
	Playing   bool     `json:"playing"`
	Speed     float64  `json:"speed"`
	Panel     string   `json:"panel"`
	Highlight []string `json:"highlight"`
	Poll      *Poll    `json:"poll,omitempty"`
	Turn      *Turn    `json:"turn,omitempty"`
}

// Turn is the point of a run at which every follower gets a copy.
type Turn struct {
	ID     string `json:"id"`
	Run    string `json:"run"`
	Tick   uint32 `json:"tick"`
	Inputs uint32 `json:"inputs"`
}

// MaxCueBytes limits the cues of one run, as JSON.
const MaxCueBytes = 256 << 10

// Cue records a change of the scene for the replay. It has no poll, whose answer learners may not see yet.
type Cue struct {
	Millis    int64    `json:"ms"` // real time since the presentation began
	Tick      int      `json:"tick"`
	Look      int64    `json:"look"` // the earlier instant that is shown, in microseconds, or 0
	Playing   bool     `json:"playing"`
	Speed     float64  `json:"speed"`
	Panel     string   `json:"panel"`
	Highlight []string `json:"highlight"`
}

// Cue returns the cue of an update that has a scene.
func (u *PresenterUpdate) Cue(elapsed time.Duration) Cue {
	s := u.Scene
	return Cue{elapsed.Milliseconds(), u.Tick, u.Look, s.Playing, s.Speed, s.Panel, s.Highlight}
}

// Repeats reports whether a cue adds nothing to the previous one. Time that passes while playing is no change.
func (c Cue) Repeats(previous Cue) bool {
	return c.Playing == previous.Playing && c.Speed == previous.Speed && c.Panel == previous.Panel &&
		slices.Equal(c.Highlight, previous.Highlight) && (c.Playing || c.Tick == previous.Tick && c.Look == previous.Look)
}

// Reasons why a presenter's update is refused.
var (
	ErrPresentationEnded = errors.New("this presentation has ended")
	ErrOtherPresenter    = errors.New("this presentation continues in another tab or browser")
	ErrPresentationFull  = Invalid("a presentation can have at most %d clusters and branches, %d questions and %d MB of "+
		"input. End it and start another", MaxPresentedRuns, MaxPolls, MaxPresentationBytes>>20)
)

// PresenterUpdate is what a presenter sends, up to ten times per second. It can be sent again after a lost response.
type PresenterUpdate struct {
	Tab      string
	Take     bool // this tab presents from now on
	Sequence int64

	Run    string
	Title  string               // with Begun
	Begun  *recording.Recording // without inputs, until the server has confirmed the run
	From   int                  // the place of the first input
	Inputs []recording.Input
	Tick   int
	Look   int64

	// Scene is sent when it changes, and every few seconds. An update with neither a scene nor inputs is not stored.
	Scene *Scene
	End   bool
}

// Check validates an update and normalizes its texts.
func (u *PresenterUpdate) Check() (err error) {
	sorted := slices.IsSortedFunc(u.Inputs, func(a, b recording.Input) int { return a.Tick - b.Tick })
	switch {
	case !BrowserID.MatchString(u.Tab) || !BrowserID.MatchString(u.Run) || u.From < 0 || u.Tick < 0 || u.Look < 0:
		return Invalid("%v", ErrInvalidUpdate)
	case !sorted || len(u.Inputs) > 0 && u.Inputs[len(u.Inputs)-1].Tick > u.Tick:
		return Invalid("the inputs must be in order, and not after the current tick")
	case u.Tick > recording.MaxTicks || u.From > recording.MaxInputs-len(u.Inputs):
		return Invalid("%v", ErrRunTooLong)
	}
	if u.Title, err = CleanText("a title", u.Title, false, MaxAnswerLength); err != nil || u.Scene == nil {
		return err
	}
	s := u.Scene
	s.Highlight = append([]string{}, s.Highlight...)
	tooLong := len(s.Page+s.Panel+strings.Join(s.Highlight, " ")) > MaxPollLength
	if tooLong || s.Speed <= 0 || s.Turn != nil && len(s.Turn.ID+s.Turn.Run) > MaxAnswerLength {
		return Invalid("%v", ErrInvalidUpdate)
	}
	return s.Poll.check()
}
