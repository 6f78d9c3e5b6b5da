//go:build wasip1

// Without this, key generation and key exchanges ignore an assigned crypto/rand.Reader.
//go:debug cryptocustomrand=1

package main

import (
	cryptorand "crypto/rand"
	"encoding/hex"
	"math/rand/v2"
	"sync"
)

// useSecret makes cryptographic randomness follow from a world's secret. Timeouts, and whatever else uses math/rand,
// still follow from the seed. So does ML-KEM, which takes no reader, but TLS combines it with an elliptic curve that
// does. cluster.New refuses a secret that is not valid.
func useSecret(secret string) {
	if key, _ := hex.DecodeString(secret); len(key) == 32 {
		cryptorand.Reader = &secretStream{stream: rand.NewChaCha8([32]byte(key))}
	}
}

// secretStream is safe for concurrent use, which the crypto packages require.
type secretStream struct {
	mu     sync.Mutex
	stream *rand.ChaCha8
}

func (s *secretStream) Read(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.stream.Read(p)
}
