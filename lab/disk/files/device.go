package files

import (
	"encoding/binary"
	"io/fs"
	"math/rand/v2"
)

// The devices in /dev; any file with one of these kinds behaves as it.
const (
	deviceNull   = 'n'
	deviceZero   = 'z'
	deviceRandom = 'r'
	deviceFull   = 'f'
)

func (f *FS) devices() *node {
	dev := f.directory(0o755)
	for name, kind := range map[string]byte{"null": deviceNull, "zero": deviceZero, "urandom": deviceRandom, "random": deviceRandom, "full": deviceFull} {
		dev.children[name] = &node{mode: fs.ModeDevice | fs.ModeCharDevice | 0o666, time: f.now(), device: kind}
	}
	dev.children["fd"] = f.directory(0o755)
	return dev
}

// readDevice fills p as a device does; the randomness is the world's.
func readDevice(kind byte, p []byte) int {
	switch kind {
	case deviceNull:
		return 0
	case deviceRandom:
		for rest := p; len(rest) > 0; {
			var word [8]byte
			binary.LittleEndian.PutUint64(word[:], rand.Uint64())
			rest = rest[copy(rest, word[:]):]
		}
		return len(p)
	}
	clear(p)
	return len(p)
}
