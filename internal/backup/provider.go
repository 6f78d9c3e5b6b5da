package backup

import (
	"bytes"
	"crypto/aes"
	"strings"
)

var providers = []struct{ header, name string }{
	{"aescbc:v1:", "aescbc"}, {"aesgcm:v1:", "aesgcm"}, {"secretbox:v1:", "secretbox"}, {"kms:v1:", "kms v1"}, {"kms:v2:", "kms v2"},
}

// providerOf reads the header that kube-apiserver puts before the ciphertext: PROVIDER:VERSION:NAME:. It returns only
// known providers and plausible names, so that no other part of a value can reach the report.
func providerOf(header []byte) (provider string, name []byte) {
	for _, p := range providers {
		if rest, ok := bytes.CutPrefix(header, []byte(p.header)); ok {
			return p.name, keyName(rest, p.name == "aescbc")
		}
	}
	return "unknown", nil
}

const (
	maxKeyNameBytes = 128
	// minKeyNamePart is how much must follow a colon, if nothing else shows that it belongs to a name. About one
	// ciphertext in 500,000 starts with that many characters of a name and a colon.
	minKeyNamePart = 6
)

// keyName returns the NAME of NAME:CIPHERTEXT. Both can contain colons, so a name continues after a colon only with
// evidence: the colon is part of a time, as in k3s's names; or only a later one leaves whole blocks of ciphertext; or
// the text up to a later one is too long to be random.
func keyName(b []byte, wholeBlocks bool) []byte {
	head := b[:min(len(b), maxKeyNameBytes)]
	end := bytes.IndexByte(head, ':')
	if end < 0 || !isPrintable(head[:end]) {
		return nil
	}
	end += restOfTime(head, end)
	fits := func(colon int) bool { return wholeBlocks && (len(b)-colon-1)%aes.BlockSize == 0 }
	for at := end + 1; at < len(head) && isKeyNameByte(head[at]) && !fits(end); at++ {
		if head[at] != ':' || isPrintable(head[at:]) { // no ciphertext is text
			continue
		}
		if fits(at) || at-end > minKeyNamePart {
			end = at
		}
	}
	return head[:end]
}

// restOfTime returns how far the closing colon is, if the given one follows the hour of an RFC 3339 time, or else 0.
func restOfTime(b []byte, colon int) int {
	const hour = len("T00")
	if colon < hour {
		return 0
	}
	for _, pattern := range []string{"T00:00:00Z:", "T00:00:00+00:00:", "T00:00:00-00:00:"} {
		if matchesDigits(b[colon-hour:], pattern) {
			return len(pattern) - hour - 1
		}
	}
	return 0
}

// matchesDigits reports whether b starts with the pattern, in which 0 stands for any digit.
func matchesDigits(b []byte, pattern string) bool {
	if len(b) < len(pattern) {
		return false
	}
	for i := range len(pattern) {
		if b[i] != pattern[i] && (pattern[i] != '0' || !isDigit(b[i])) {
			return false
		}
	}
	return true
}

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

func isLetter(c byte) bool { return c|0x20 >= 'a' && c|0x20 <= 'z' }

func isKeyNameByte(c byte) bool {
	return isLetter(c) || isDigit(c) || strings.IndexByte(":-_.+/", c) >= 0
}

func isPrintable(b []byte) bool {
	for _, c := range b {
		if c < ' ' || c > '~' {
			return false
		}
	}
	return true
}
