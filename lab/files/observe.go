package files

// Observer is called before a modification, with the path on the whole filesystem and no lock held. owner is set if only
// the owner changes. Its result, unless nil, is called after a modification that took effect.
type Observer func(path string, owner bool) (done func())

// Observed returns a view of the filesystem that reports its modifications.
func (f *FS) Observed(observer Observer) *FS {
	view := *f
	view.observer = &observer
	return &view
}

// modify runs a modification of one path under the eyes of the observer.
func (f *FS) modify(clean string, owner bool, do func() error) error {
	if f.observer == nil {
		return do()
	}
	done := (*f.observer)(clean, owner)
	err := do()
	if err == nil && done != nil {
		done()
	}
	return err
}
