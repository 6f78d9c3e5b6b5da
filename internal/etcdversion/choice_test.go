package etcdversion

import "testing"

func TestChoose(t *testing.T) {
	for text, want := range map[string]string{"": "", "3.6": "", "3.6.16": "", "3.7": "3.7", "v3.7": "3.7", "3.7.4": "3.7"} {
		if got, err := Choose(text); err != nil || got.Setting() != want {
			t.Errorf("%q: got %v, %v; want the setting %q", text, got, err, want)
		}
	}
	for _, text := range []string{"v", "3", "3.5", "3.70", "3.7.1", "4.7", "latest"} {
		if got, err := Choose(text); err == nil {
			t.Errorf("%q selects %v", text, got)
		}
	}
}

func TestForStorage(t *testing.T) {
	for storage, want := range map[string]string{"": "3.6", "3.5.0": "3.6", "3.6.0": "3.6", "3.7.0": "3.7", "4.0.0": "3.6"} {
		if got := ForStorage(storage).Series(); got != want {
			t.Errorf("%q: got %s, want %s", storage, got, want)
		}
	}
}
