package auth

import "golang.org/x/crypto/bcrypt"

// passwordBytesMax is where etcd's bcrypt ends.
const passwordBytesMax = 72

// maxCost bounds the work for a hash from an imported snapshot. etcd's default is 10.
const maxCost = 12

// HashPassword is what a member proposes to store for a password: a bcrypt hash of the lowest cost, which a real etcd
// accepts after a restore. The salt is drawn once, by the member that takes the request, and reaches all others through
// the log. The error is ErrPasswordTooLong.
func HashPassword(password string) (string, error) {
	if len(password) > passwordBytesMax {
		return "", ErrPasswordTooLong
	}
	hash, err := bcrypt.GenerateFromPassword([]byte(password), bcrypt.MinCost)
	return string(hash), err
}

// matches compares a password with its hash.
func matches(stored []byte, password string) bool {
	cost, err := bcrypt.Cost(stored)
	return err == nil && cost <= maxCost && bcrypt.CompareHashAndPassword(stored, []byte(password)) == nil
}
