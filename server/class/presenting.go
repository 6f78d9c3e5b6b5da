package class

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"

	"github.com/labstack/echo/v4"

	"quorumlab/lab/recording"
	"quorumlab/server/internal/live"
)

// Reasons why a presenter's update is refused.
var (
	errPresentationEnded = errors.New("this presentation has ended")
	errOtherPresenter    = errors.New("this presentation continues in another tab or browser")
	errPresentationFull  = invalid("a presentation can have at most %d clusters and branches, %d questions and %d MB of "+
		"input. End it and start another", maxPresentedRuns, maxPolls, maxPresentationBytes>>20)
)

// presenterUpdate is what a presenter sends, up to ten times per second. It can be sent again after a lost response.
type presenterUpdate struct {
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
	Scene *scene
	End   bool
}

func (u *presenterUpdate) check() (err error) {
	sorted := slices.IsSortedFunc(u.Inputs, func(a, b recording.Input) int { return a.Tick - b.Tick })
	switch {
	case !browserID.MatchString(u.Tab) || !browserID.MatchString(u.Run) || u.From < 0 || u.Tick < 0 || u.Look < 0:
		return invalid("%v", errNews)
	case !sorted || len(u.Inputs) > 0 && u.Inputs[len(u.Inputs)-1].Tick > u.Tick:
		return invalid("the inputs must be in order, and not after the current tick")
	case u.Tick > recording.MaxTicks || u.From > recording.MaxInputs-len(u.Inputs):
		return invalid("%v", errLong)
	}
	if u.Title, err = cleanText("a title", u.Title, false, maxAnswerLength); err != nil || u.Scene == nil {
		return err
	}
	s := u.Scene
	s.Highlight = append([]string{}, s.Highlight...)
	tooLong := len(s.Page+s.Panel+strings.Join(s.Highlight, " ")) > maxPollLength
	if tooLong || s.Speed <= 0 || s.Turn != nil && len(s.Turn.ID+s.Turn.Run) > maxAnswerLength {
		return invalid("%v", errNews)
	}
	return s.Poll.check()
}

func (c *call) present() error {
	c.routine()
	p, err := c.presentation()
	if err != nil {
		return err
	}
	var u presenterUpdate
	if err := c.readJSON(&u); err != nil {
		return err
	}
	switch err := c.Store.updatePresentation(c.ctx(), p, c.who.Instructor, &u); {
	case errors.Is(err, errGap): // for example, after the database was restored
		return c.JSON(http.StatusOK, view{"restart": true})
	case errors.Is(err, errPresentationEnded):
		return echo.NewHTTPError(http.StatusGone, sentence(err))
	case errors.Is(err, errOtherPresenter):
		return echo.NewHTTPError(http.StatusConflict, sentence(err))
	case err != nil:
		return err
	}
	return c.JSON(http.StatusOK, view{})
}

// updatePresentation validates and stores a presenter's update, and only then announces it, so that followers never
// wait for inputs that the database lacks. It returns errGap if the update does not continue the stored run.
func (s *Store) updatePresentation(ctx context.Context, p *presentation, presenter string, u *presenterUpdate) error {
	err := u.check()
	switch {
	case err != nil:
	case u.Scene == nil && u.Begun == nil && len(u.Inputs) == 0 && !u.End && !u.Take:
		_, err = p.continuedBy(ctx, s.read, u)
	default:
		err = s.upload(ctx, lockPart(p.workshop, p.ID), func(tx *sql.Tx) (err error) {
			p.revision, err = s.storeUpdate(ctx, tx, p.ID, presenter, u)
			return err
		})
	}
	if err == nil {
		s.hub.Publish(live.Horizon{Topic: p.ID, Revision: p.revision, Sequence: u.Sequence, Tick: u.Tick, Look: u.Look})
	}
	return err
}

// continuedBy checks that an update continues the current run, and returns its inputs that are not stored yet.
func (p *presentation) continuedBy(ctx context.Context, db querier, u *presenterUpdate) ([]recording.Input, error) {
	switch {
	case !p.Ended.IsZero():
		return nil, errPresentationEnded
	case p.tab != u.Tab && !u.Take:
		return nil, errOtherPresenter
	case p.run != u.Run:
		return nil, errGap
	}
	type extent struct{ inputs, ticks int }
	stored, err := first(selectAll(ctx, db, func(e *extent) []any { return []any{&e.inputs, &e.ticks} },
		"SELECT inputs, ticks FROM presented_runs WHERE presentation = ? AND id = ?", p.ID, p.run))
	if err != nil {
		return nil, err
	}
	if u.From > stored.inputs || u.From+len(u.Inputs) < stored.inputs || u.Tick < stored.ticks {
		return nil, errGap
	}
	fresh := u.Inputs[stored.inputs-u.From:]
	if len(fresh) > 0 && fresh[0].Tick < stored.ticks {
		return nil, errGap
	}
	return fresh, nil
}

// storeUpdate returns the presentation's new revision.
func (s *Store) storeUpdate(ctx context.Context, tx *sql.Tx, id, presenter string, u *presenterUpdate) (int64, error) {
	// Updating the row first also locks it.
	if _, err := tx.Exec("UPDATE presentations SET revision = revision + 1 WHERE id = ?", id); err != nil {
		return 0, err
	}
	p, err := first(loadPresentations(ctx, tx, "id = ?", id))
	if err != nil {
		return 0, err
	}
	if u.Begun != nil && u.Run != p.run {
		if err := s.beginPresentedRun(tx, p, u); err != nil {
			return 0, err
		}
	}
	fresh, err := p.continuedBy(ctx, tx, u)
	if err != nil {
		return 0, err
	}
	if err := p.appendInputs(tx, fresh, u); err != nil {
		return 0, err
	}
	if u.Scene != nil {
		text, err := json.Marshal(u.Scene)
		if err = errors.Join(err, s.storePoll(tx, p, u)); err != nil {
			return 0, err
		}
		p.sceneJSON = string(text)
	}
	if u.End {
		p.Ended = s.now()
	} else if p.bytes > maxPresentationBytes {
		return 0, errPresentationFull
	}
	_, err = tx.Exec("UPDATE presentations SET presenter = ?, tab = ?, run = ?, scene = ?, bytes = ?, seen = ?, ended = ? WHERE id = ?",
		presenter, u.Tab, p.run, p.sceneJSON, p.bytes, s.micros(), microsOf(p.Ended), id)
	return p.revision, err
}

func (s *Store) beginPresentedRun(tx *sql.Tx, p *presentation, u *presenterUpdate) error {
	u.Begun.Inputs = []recording.Input{}
	begun, err := json.Marshal(u.Begun)
	if err == nil {
		_, err = recording.Parse(begun)
	}
	if err != nil || len(begun) > maxBegunBytes {
		return invalid("%v", errNews)
	}
	p.run, p.bytes = u.Run, p.bytes+int64(len(begun)+rowBytes)
	_, err = tx.Exec(`INSERT INTO presented_runs (presentation, id, title, begun, began, first_tick) VALUES (?, ?, ?, ?, ?, ?)
		ON CONFLICT DO NOTHING`, p.ID, u.Run, u.Title, string(begun), s.micros(), u.Tick)
	if err != nil {
		return err
	}
	// The recording needs its lab after the server is updated.
	_, err = tx.Exec("INSERT INTO run_labs (workshop, lab) SELECT ?, sha256 FROM labs WHERE sha256 = ? ON CONFLICT DO NOTHING",
		p.workshop, u.Begun.Lab)
	if err != nil {
		return err
	}
	return checkCount(tx, maxPresentedRuns, errPresentationFull, "SELECT count(*) FROM presented_runs WHERE presentation = ?", p.ID)
}

func (p *presentation) appendInputs(tx *sql.Tx, fresh []recording.Input, u *presenterUpdate) error {
	count := u.From + len(u.Inputs)
	_, err := tx.Exec("UPDATE presented_runs SET inputs = ?, ticks = ? WHERE presentation = ? AND id = ?", count, u.Tick, p.ID, p.run)
	if err != nil || len(fresh) == 0 {
		return err
	}
	text, err := json.Marshal(fresh)
	if err != nil {
		return err
	}
	p.bytes += int64(len(text) + rowBytes)
	_, err = tx.Exec("INSERT INTO presented_inputs (presentation, run, place, texts) VALUES (?, ?, ?, ?)",
		p.ID, p.run, count-len(fresh), string(text))
	return err
}
