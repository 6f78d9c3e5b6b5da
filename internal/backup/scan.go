package backup

import (
	"bytes"
	"encoding/binary"
	"io"
)

// scanner searches bytes whose structure is lost or unknown: pages that bbolt has freed without erasing them, and the
// other entries of an archive. Its zero value is ready to use.
type scanner struct{ buffer []byte }

const (
	scanBytes = 256 << 10
	// scanContext is how much a match can see on each side. It exceeds a Secret's key and the fields up to its value.
	scanContext = 512
)

// each passes all of r to visit in overlapping windows, whose ranges from:to do not overlap. The reader must remember
// its own error.
func (s *scanner) each(r io.Reader, visit func(window []byte, from, to int)) {
	if s.buffer == nil {
		s.buffer = make([]byte, scanBytes)
	}
	for from, filled := 0, 0; ; from = scanContext {
		n, err := io.ReadFull(r, s.buffer[filled:])
		window := s.buffer[:filled+n]
		if err != nil {
			visit(window, from, len(window))
			return
		}
		visit(window, from, len(window)-scanContext)
		filled = copy(s.buffer, window[len(window)-2*scanContext:])
	}
}

// plainSecrets counts the starts of unencrypted Secrets.
func (s *scanner) plainSecrets(r io.Reader) (found int64) {
	s.each(r, func(window []byte, from, to int) { found += countPlainSecrets(window, from, to) })
	return found
}

// countPlainSecrets needs one pass, because the type of a Secret and its key have a part in common.
func countPlainSecrets(window []byte, from, to int) (found int64) {
	const common = "cret"
	for at := from; ; {
		i := bytes.Index(window[at:], []byte(common))
		if i < 0 || at+i >= to {
			return found
		}
		at += i + len(common)
		before, after := window[:at], window[at:]
		switch {
		case hasSuffix(before, protobufSecret):
			found++
		case hasSuffix(before, `{"kind":"Secret`) && hasPrefix(window[at-len(`{"kind":"Secret`):], jsonSecret):
			found++
		case hasPrefix(after, "s/") && endsWithSecretsRoot(before) && hasOtherPlainValue(after):
			found++
		}
	}
}

func endsWithSecretsRoot(b []byte) bool {
	b, ok := bytes.CutSuffix(b, []byte("secret"))
	for _, root := range roots {
		if ok && hasSuffix(b, root) {
			return true
		}
	}
	return false
}

// hasOtherPlainValue takes the rest of a key in an mvccpb.KeyValue or a PutRequest. It reports whether a value follows
// that is neither encrypted, nor counted by its type.
func hasOtherPlainValue(b []byte) bool {
	const putValueTag, storedValueTag = 0x12, 0x2a
	b = b[:min(len(b), scanContext-len(protobufSecret))]
	for len(b) > 0 && b[0] > ' ' {
		b = b[1:]
	}
	valueTag := byte(putValueTag)
	for _, tag := range []byte{0x10, 0x18, 0x20} { // create_revision, mod_revision and version
		if len(b) > 0 && b[0] == tag {
			_, n := binary.Uvarint(b[1:])
			b = b[1+max(n, 0):]
			valueTag = storedValueTag
		}
	}
	if len(b) == 0 || b[0] != valueTag {
		return false
	}
	size, n := binary.Uvarint(b[1:])
	if n <= 0 || size == 0 {
		return false
	}
	value := b[1+n:]
	isRangeEnd := valueTag == putValueTag && hasPrefix(value, "/") // a DeleteRangeRequest has the same fields
	isCounted := hasPrefix(value, protobufSecret) || hasPrefix(value, jsonSecret)
	return !isRangeEnd && !isCounted && !hasPrefix(value, encryptedMagic)
}

func hasSuffix(b []byte, suffix string) bool { return bytes.HasSuffix(b, []byte(suffix)) }
