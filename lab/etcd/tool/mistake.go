package tool

// MistakeKind identifies an error that a tool finds without asking a member.
type MistakeKind int

const (
	// SeveralEndpoints is a snapshot that was requested from more than one endpoint. The subject is the first one.
	SeveralEndpoints MistakeKind = iota + 1
	// DataDirInUse is a restore into a directory that has contents. The subject is that directory.
	DataDirInUse
	// InvalidMembership is a restore whose name, peer URLs and initial cluster disagree. The subject is the name.
	InvalidMembership
)

// Mistake marks an error for `lab why`, which otherwise sees only requests. It prints as the error that it wraps.
type Mistake struct {
	Kind    MistakeKind
	Subject string
	Err     error
}

func (m *Mistake) Error() string { return m.Err.Error() }

func (m *Mistake) Unwrap() error { return m.Err }
