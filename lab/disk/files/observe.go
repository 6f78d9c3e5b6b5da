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

// ObservedFully is [FS.Observed], and also calls altering before a directory or a link is created, or a mode is changed.
func (f *FS) ObservedFully(observer Observer, altering func(path string) (done func())) *FS {
	view := f.Observed(observer)
	view.altering = altering
	return view
}

// alter runs a change that only ObservedFully reports.
func (f *FS) alter(clean string, do func() error) error {
	if f.altering == nil {
		return do()
	}
	done := f.altering(clean)
	err := do()
	if err == nil && done != nil {
		done()
	}
	return err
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
