package workshop

import (
	"fmt"
	"time"
)

// MaxReceipts is how many receipts one request can ask about.
const MaxReceipts = 500

// The kinds of receipts, and what their fields mean.
const (
	ReceiptSubmission = "submission" // ID is the submission
	ReceiptInputs     = "inputs"     // ID is the run, which has Count inputs. Mark is the tick of the last one.
	ReceiptDraft      = "draft"      // ID is the runbook. Mark is the time of the edit, in microseconds.
	ReceiptLesson     = "lesson"     // ID is the item's key. Count is 1 if the lesson was read.
	ReceiptExamEnd    = "exam"       // ID is the attempt, which staff had reopened Count times
)

// Receipt identifies an upload that the server has confirmed. A browser presents it later, to learn whether the
// database was restored to an earlier state. It needs no signature, because it never makes any work count.
type Receipt struct {
	Kind, ID string
	Count    int
	Mark     int64
	Issued   time.Time
}

// String returns the form that browsers store. Later releases must be able to parse it.
func (r Receipt) String() string {
	return fmt.Sprintf("%s %s %d %d %d", r.Kind, r.ID, r.Count, r.Mark, r.Issued.UnixMicro())
}

// ParseReceipt is the inverse of [Receipt.String].
func ParseReceipt(text string) (r Receipt, ok bool) {
	var issued int64
	_, err := fmt.Sscanf(text, "%s %s %d %d %d", &r.Kind, &r.ID, &r.Count, &r.Mark, &issued)
	r.Issued = time.UnixMicro(issued)
	return r, err == nil
}

// DraftReceipt returns the receipt for a runbook's draft or a lesson's progress.
func DraftReceipt(key, text string, edited time.Time) Receipt {
	if IsLesson(key) {
		return Receipt{Kind: ReceiptLesson, ID: key, Count: Bit(text == LessonRead)}
	}
	return Receipt{Kind: ReceiptDraft, ID: key, Mark: edited.UnixMicro()}
}

// Fate is what has become of a confirmed upload.
type Fate int

// The fates.
const (
	FateStored   Fate = iota
	FateLost          // the browser must send it again
	FateObsolete      // the browser must forget it: it was erased on purpose, or no longer applies
)
