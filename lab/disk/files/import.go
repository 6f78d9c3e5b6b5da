package files

import "io/fs"

// Import creates a file that takes over data, and raises the limits so that there is room for it and for one copy.
func (f *FS) Import(name string, data []byte, mode fs.FileMode) error {
	file, err := f.CreateNew(name, mode)
	if err != nil {
		return err
	}
	defer file.Close()
	if file.node == nil {
		return wrap("open", name, ErrBusy)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	file.node.data = data
	f.bytes += int64(len(data))
	f.imported += int64(len(data))
	f.changes++
	return nil
}

// ReadShared is ReadFile without a copy. The result must not be changed, and later writes do not affect it.
func (f *FS) ReadShared(name string) ([]byte, error) {
	if file, err := f.Open(name); err == nil && file.node != nil {
		f.mu.Lock()
		n := file.node
		data, plain := n.data, n.mode.IsRegular() && n.padding == 0
		n.shared = plain
		f.mu.Unlock()
		if plain {
			return data[:len(data):len(data)], nil
		}
	}
	return f.ReadFile(name)
}

// FileLimit returns the size of the largest file that can be written: MaxFileBytes, or more after an import.
func (f *FS) FileLimit() int64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.maxFileBytes()
}

func (v *volume) maxBytes() int64     { return MaxBytes + 2*v.imported }
func (v *volume) maxFileBytes() int64 { return MaxFileBytes + v.imported }
