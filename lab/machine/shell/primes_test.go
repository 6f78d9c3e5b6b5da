package shell

import (
	"math/big"
	"strconv"
	"strings"
	"testing"
)

// TestPrimes: the table names primes, and a key of any two of them works.
func TestPrimes(t *testing.T) {
	for bits, text := range primes {
		for n, behind := range strings.Fields(text) {
			more, err := strconv.ParseInt(behind, 10, 64)
			if err != nil {
				t.Fatal(err)
			}
			p := begin(bits/2, n)
			if p.Add(p, big.NewInt(2*more)); !p.ProbablyPrime(0) || new(big.Int).Mod(p, big.NewInt(exponent)).Int64() == 1 {
				t.Errorf("%d bits: number %d is of no use", bits, n)
			}
		}
		if key := newKey(bits); key.N.BitLen() != bits || key.Validate() != nil {
			t.Errorf("a key of %d bits: %v", bits, key.Validate())
		}
	}
}
