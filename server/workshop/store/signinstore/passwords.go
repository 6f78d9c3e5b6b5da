package signinstore

import (
	"crypto/rand"
	"crypto/subtle"
	"encoding/base64"
	"errors"
	"fmt"
	"strings"

	"golang.org/x/crypto/argon2"

	"quorumlab/server/workshop"
)

// The cost of a password: of OWASP's equal choices the one that takes least memory, which a
// small server has less of than time.
const (
	argonTime    = 2
	argonThreads = 1
	argonBytes   = 32
)

// PasswordMemory is the KiB that each takes. Tests make do with less.
var PasswordMemory uint32 = 19 << 10

// hashing lets passwords be hashed one after the other: each takes PasswordMemory.
var hashing = make(chan struct{}, 1)

func argon(password string, salt []byte, time, memory uint32, threads uint8, length uint32) []byte {
	hashing <- struct{}{}
	defer func() { <-hashing }()
	return argon2.IDKey([]byte(password), salt, time, memory, threads, length)
}

func hashPassword(password string) (string, error) {
	if len([]rune(password)) < workshop.MinPassword {
		return "", workshop.ErrShortPassword
	}
	salt := make([]byte, 16)
	_, _ = rand.Read(salt) // it never fails
	key := argon(password, salt, argonTime, PasswordMemory, argonThreads, argonBytes)
	encode := base64.RawStdEncoding.EncodeToString
	return fmt.Sprintf("$argon2id$v=%d$m=%d,t=%d,p=%d$%s$%s", argon2.Version, PasswordMemory, argonTime, argonThreads,
		encode(salt), encode(key)), nil
}

var errHash = errors.New("a password is kept in a form that this release does not know")

// samePassword tells whether a password is the one that was hashed.
func samePassword(hashed, password string) (bool, error) {
	parts := strings.Split(hashed, "$")
	var version, memory, time, threads int
	if len(parts) != 6 || parts[1] != "argon2id" {
		return false, errHash
	}
	if _, err := fmt.Sscanf(parts[2]+" "+parts[3], "v=%d m=%d,t=%d,p=%d", &version, &memory, &time, &threads); err != nil || version != argon2.Version {
		return false, errHash
	}
	salt, err := base64.RawStdEncoding.DecodeString(parts[4])
	if err != nil {
		return false, errHash
	}
	key, err := base64.RawStdEncoding.DecodeString(parts[5])
	if err != nil {
		return false, errHash
	}
	got := argon(password, salt, uint32(time), uint32(memory), uint8(threads), uint32(len(key)))
	return subtle.ConstantTimeCompare(got, key) == 1, nil
}
