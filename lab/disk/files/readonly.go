package files

// ReadOnly returns a view of the filesystem in which every modification fails with ErrReadOnly.
// Only /dev/null can be opened for writing.
func (f *FS) ReadOnly() *FS {
	return &FS{volume: f.volume, under: f.under, place: f.place, readOnly: true}
}

// IsReadOnly reports whether f was returned by ReadOnly.
func (f *FS) IsReadOnly() bool { return f.readOnly }
