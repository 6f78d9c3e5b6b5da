package shell

import (
	"crypto/rand"
	"crypto/rsa"
	"math/big"
	random "math/rand/v2"
	"strconv"
	"strings"
)

// primes tell where primes are, for RSA keys of so many bits. To look for two takes a browser
// from one second to ten, so it was done beforehand: behind the n-th number that begin gives there
// are so many odd numbers until the next prime. These keys open a simulated cluster and nothing else.
var primes = map[int]string{
	2048: "412 350 123 82 95 386 722 220 679 1269 443 292 179 1147 149 264 380 924 72 471 160 229 475 124 956 81 240 155 236 462 41 175 103 0 201 963 1149 157 394 557 877 850 30 433 76 221 387 396",
	3072: "587 19 63 50 859 88 771 224 289 164 241 118 5 540 3083 233 260 515 28 82 391 541 92 213 1736 895 175 890 644 43 284 26 222 300 381 2477 15 519 487 340 105 430 271 190 804 375 116 707",
	4096: "49 55 1171 919 364 580 360 117 847 1009 352 2045 2416 47 566 4367 1743 1213 2791 1057 635 431 251 962 111 844 961 531 845 116 164 917 660 337 487 698 2039 1578 372 994 815 863 1026 143 512 102 1500 498",
}

func begin(bits, n int) *big.Int {
	b := make([]byte, bits/8)
	_, _ = random.NewChaCha8([32]byte{byte(n), byte(bits >> 8)}).Read(b) // it never fails
	b[0] |= 0xc0                                                         // two of them have a product of twice the length
	b[len(b)-1] |= 1
	return new(big.Int).SetBytes(b)
}

const exponent = 65537

// newKey makes an RSA key of two different primes; nil if there are none of that length.
func newKey(bits int) *rsa.PrivateKey {
	all := strings.Fields(primes[bits])
	if len(all) == 0 {
		return nil
	}
	var chance [2]byte
	_, _ = rand.Read(chance[:]) // it never fails
	first := int(chance[0]) % len(all)
	second := (first + 1 + int(chance[1])%(len(all)-1)) % len(all)
	key := &rsa.PrivateKey{PublicKey: rsa.PublicKey{N: big.NewInt(1), E: exponent}}
	one, phi := big.NewInt(1), big.NewInt(1)
	for _, n := range []int{first, second} {
		behind, _ := strconv.ParseInt(all[n], 10, 64) // they are numbers
		p := begin(bits/2, n)
		p.Add(p, big.NewInt(2*behind))
		key.Primes = append(key.Primes, p)
		key.N.Mul(key.N, p)
		phi.Mul(phi, new(big.Int).Sub(p, one))
	}
	key.D = new(big.Int).ModInverse(big.NewInt(exponent), phi)
	key.Precompute()
	return key
}
