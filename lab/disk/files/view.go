package files

import "strings"

// Machine gives the filesystem of a machine that lies at a place of this one: its
// root is that place, and nothing leads out of it. It is furnished as New is.
func (f *FS) Machine(place string) (*FS, error) {
	if err := f.MkdirAll(place, 0o755); err != nil {
		return nil, err
	}
	m := &FS{volume: f.volume, under: f.global(place)}
	f.mu.Lock()
	defer f.mu.Unlock()
	m.furnish()
	return m, nil
}

// Whole is the filesystem that this one is a part of.
func (f *FS) Whole() *FS { return &FS{volume: f.volume, readOnly: f.readOnly} }

// Global gives the path on the whole filesystem that a name here has.
func (f *FS) Global(name string) string { return f.global(name) }

func (f *FS) global(name string) string {
	if f.place != nil {
		name = f.place(Clean(name))
	}
	return f.onVolume(name)
}

// onVolume returns the path on the volume for a path of the machine.
func (f *FS) onVolume(name string) string {
	clean := Clean(name)
	switch {
	case f.under == "":
		return clean
	case clean == "/":
		return f.under
	}
	return f.under + clean
}

// local is the name here of a path of the whole filesystem.
func (f *FS) local(clean string) string {
	rest, inside := strings.CutPrefix(clean, f.under)
	if !inside {
		return clean
	}
	return Clean(rest)
}

// owned names who has a file that nobody was given: on a machine that is root.
func (f *FS) owned(e Entry) Entry {
	if e.Owner == "" && f.under != "" {
		e.Owner = "root"
	}
	return e
}
