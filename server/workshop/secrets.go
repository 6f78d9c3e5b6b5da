package workshop

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"math/big"
	"strings"
)

// NewSecret returns a random secret, and the hash to store.
func NewSecret() (word, hash string) {
	word = strings.ToLower(rand.Text())
	return word, Hash(word)
}

// Hash returns the SHA-256 of a text in hexadecimal. The database stores only this of a secret.
func Hash(word string) string {
	sum := sha256.Sum256([]byte(word))
	return hex.EncodeToString(sum[:])
}

// NewID returns a random ID of 16 characters.
func NewID() string { return strings.ToLower(rand.Text()[:16]) }

// codeLetters are read aloud and off a wall without a mistake: no 0 and O, no 1, I and L.
const codeLetters = "ABCDEFGHJKMNPQRSTUVWXYZ23456789"

const codeLength = 6

// NewCode returns a random join code.
func NewCode() string {
	code := make([]byte, codeLength)
	for i := range code {
		n, err := rand.Int(rand.Reader, big.NewInt(int64(len(codeLetters))))
		if err != nil {
			panic(err) // crypto/rand never fails
		}
		code[i] = codeLetters[n.Int64()]
	}
	return string(code)
}

// CleanCode normalizes a typed join code, ignoring case, spaces and hyphens.
func CleanCode(typed string) string {
	return strings.Map(func(r rune) rune {
		if strings.ContainsRune(codeLetters, r) {
			return r
		}
		return -1
	}, strings.ToUpper(typed))
}

// MinPassword is how many letters a password has at least.
const MinPassword = 10

// ErrShortPassword rejects a password with fewer than [MinPassword] characters.
var ErrShortPassword = InField("password", Invalid("a password must have at least %d characters", MinPassword))
