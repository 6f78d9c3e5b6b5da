package files

// Container returns the filesystem as a container sees it. place maps a path in the container to a path in f.
// The container's root directory is created if necessary.
func (f *FS) Container(place func(name string) string) (*FS, error) {
	root := place("/")
	if _, err := f.Stat(root + "/dev"); err != nil {
		if _, err := f.Machine(root); err != nil {
			return nil, err
		}
	}
	view := *f
	view.place = place
	return &view, nil
}
