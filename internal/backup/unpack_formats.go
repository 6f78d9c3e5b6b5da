package backup

import (
	"strconv"
	"strings"
)

// format is a kind of file. Those with advice are recognized, but not opened.
type format struct{ name, advice string }

var (
	boltFormat = format{name: "bbolt"}
	gzipFormat = format{name: "gzip"}
	zlibFormat = format{name: "zlib"}
	lzwFormat  = format{name: "lzw"}
	zstdFormat = format{name: "zstd"}
	tarFormat  = format{name: "tar"}
	zipFormat  = format{name: "zip"}

	ageFormat = format{"encrypted with age", "decrypt it first with `age -d`"}
	gpgFormat = format{"encrypted with GPG", "decrypt it first with `gpg -d`"}
)

// compressedTar names a tar file within each kind of compression.
var compressedTar = map[string]string{"gzip": "tar.gz", "zlib": "tar.zlib", "lzw": "tar.lzw", "zstd": "tar.zst"}

func isCompression(name string) bool { return compressedTar[name] != "" }

const (
	gzipMagic   = "\x1f\x8b"
	boltMagic   = "\xed\xda\x0c\xed"
	boltMagicAt = 16
	// headBytes reaches the second meta page of a database with the largest pages that Linux has.
	headBytes = 64<<10 + boltMagicAt + len(boltMagic)
)

var signatures = []struct {
	prefix string
	format format
}{
	{gzipMagic, gzipFormat},
	{"PK\x03\x04", zipFormat},
	{"PK\x05\x06", zipFormat}, // without entries
	{"PK\x07\x08", format{"part of a split zip file", "join the parts first with `zip -s 0`"}},
	{"\x28\xb5\x2f\xfd", zstdFormat},
	{"\x50\x2a\x4d\x18", zstdFormat}, // as pzstd writes it
	{"\xfd7zXZ\x00", format{"compressed with xz", "unpack it first with `xz -d`"}},
	{"\x1f\x9d", format{"compressed with compress(1)", "unpack it first with `gzip -d`"}},
	{"BZh", format{"compressed with bzip2", "unpack it first with `bzip2 -d`"}},
	{"\x04\x22\x4d\x18", format{"compressed with LZ4", "unpack it first with `lz4 -d`"}},
	{"7z\xbc\xaf\x27\x1c", format{"a 7z archive", "unpack it first with `7z x`"}},
	{"Rar!\x1a\x07", format{"a RAR archive", "unpack it first with `unrar x`"}},
	{"age-encryption.org/", ageFormat},
	{"-----BEGIN AGE ENCRYPTED FILE-----", ageFormat},
	{"-----BEGIN PGP MESSAGE-----", gpgFormat},
	{"Salted__", format{"encrypted with OpenSSL", "decrypt it first with `openssl enc -d`"}},
}

// identify returns the format of a file that starts with head, or the zero value.
func identify(head []byte) format {
	switch {
	case hasAt(head, boltMagicAt, boltMagic):
		return boltFormat
	case isTar(head): // before the signatures, because it starts with a name
		return tarFormat
	}
	for _, s := range signatures {
		if hasAt(head, 0, s.prefix) {
			return s.format
		}
	}
	for page := 4096; page < len(head); page *= 2 { // bbolt also opens a file whose first meta page is damaged
		if hasAt(head, page+boltMagicAt, boltMagic) {
			return boltFormat
		}
	}
	switch {
	case isOpenPGP(head):
		return gpgFormat
	case isZlib(head):
		return zlibFormat
	case isLZW(head):
		return lzwFormat
	}
	return format{}
}

func hasAt(b []byte, at int, text string) bool {
	return len(b) >= at+len(text) && string(b[at:at+len(text)]) == text
}

// isTar recognizes a header by its magic, or by its checksum in the original format, which has no magic.
func isTar(b []byte) bool {
	const sumAt, sumEnd, magicAt = 148, 156, 257
	if hasAt(b, magicAt, "ustar\x00") || hasAt(b, magicAt, "ustar ") {
		return true
	}
	if len(b) < tarBlock {
		return false
	}
	want, err := strconv.ParseUint(strings.Trim(string(b[sumAt:sumEnd]), " \x00"), 8, 32)
	var sum uint64
	for i, c := range b[:tarBlock] {
		if i >= sumAt && i < sumEnd {
			c = ' '
		}
		sum += uint64(c)
	}
	return err == nil && sum == want
}

// isOpenPGP recognizes the session key packet that starts an encrypted message (RFC 9580, sections 5.1 and 5.3). The
// format has no magic, so this checks the packet's tag and, after its length, its version.
func isOpenPGP(b []byte) bool {
	if len(b) < 4 {
		return false
	}
	version := b[2]
	if b[0] == 0x85 || b[0] == 0xc1 && b[1] >= 192 { // a length of two bytes
		version = b[3]
	}
	switch b[0] {
	case 0x84, 0x85, 0xc1: // for a public key
		return version == 3 || version == 6
	case 0x8c, 0xc3: // for a passphrase
		return version >= 4 && version <= 6
	}
	return false
}
