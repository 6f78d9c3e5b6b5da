package pki

import (
	"crypto"
	"crypto/sha1"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"errors"
	"fmt"
	"net/netip"
	"slices"
	"strconv"
	"strings"
)

// ExtensionContext is what extensions can refer to.
type ExtensionContext struct {
	Config OpenSSLConfig
	Key    crypto.PublicKey  // of the subject
	Issuer *x509.Certificate // nil for a request or a self-signed certificate
}

// ErrNotSimulated marks an extension that OpenSSL knows and the lab leaves out.
var ErrNotSimulated = errors.New("not simulated")

// Extension encodes one setting, such as "keyUsage = critical, digitalSignature". Its Value is nil if the
// certificate does not need it.
func (c ExtensionContext) Extension(s Setting) (e pkix.Extension, err error) {
	var items []string
	for item := range strings.SplitSeq(s.Value, ",") {
		if item = strings.TrimSpace(item); item == "critical" {
			e.Critical = true
		} else {
			items = append(items, item)
		}
	}
	var value any
	standard := func(n int) asn1.ObjectIdentifier { return asn1.ObjectIdentifier{2, 5, 29, n} }
	switch s.Name {
	case "subjectKeyIdentifier":
		e.Id, value = standard(14), keyID(c.Key)
	case "keyUsage":
		e.Id = standard(15)
		value, err = bitString(items, "digitalSignature nonRepudiation keyEncipherment dataEncipherment keyAgreement "+
			"keyCertSign cRLSign encipherOnly decipherOnly")
	case "subjectAltName":
		e.Id = standard(17)
		value, err = c.alternativeNames(items)
	case "basicConstraints":
		e.Id = standard(19)
		value, err = basicConstraints(items)
	case "authorityKeyIdentifier":
		e.Id, value = standard(35), c.authorityKeyID()
	case "extendedKeyUsage":
		e.Id = standard(37)
		value, err = extendedKeyUsage(items)
	case "nsCertType":
		e.Id = asn1.ObjectIdentifier{2, 16, 840, 1, 113730, 1, 1}
		value, err = bitString(items, "client server email objsign reserved sslCA emailCA objCA")
	case "nsComment":
		e.Id = asn1.ObjectIdentifier{2, 16, 840, 1, 113730, 1, 13}
		value = asn1.RawValue{Tag: asn1.TagIA5String, Bytes: []byte(s.Value)}
	case "authorityInfoAccess", "certificatePolicies", "crlDistributionPoints", "issuerAltName", "nameConstraints":
		err = ErrNotSimulated
	default:
		err = errors.New("unknown extension name")
	}
	if err == nil && value != nil && s.Value != "none" {
		e.Value, err = asn1.Marshal(value)
	}
	if err != nil {
		return e, fmt.Errorf("%w: name=%s, value=%s", err, s.Name, s.Value)
	}
	return e, nil
}

// keyID is the SHA-1 hash of a public key (RFC 5280, section 4.2.1.2).
func keyID(key crypto.PublicKey) []byte {
	var info struct {
		Algorithm asn1.RawValue
		Key       asn1.BitString
	}
	der, _ := x509.MarshalPKIXPublicKey(key) // signing reports an unsupported key
	_, _ = asn1.Unmarshal(der, &info)
	sum := sha1.Sum(info.Key.Bytes)
	return sum[:]
}

func (c ExtensionContext) authorityKeyID() any {
	id := keyID(c.Key)
	if c.Issuer != nil {
		id = c.Issuer.SubjectKeyId
	}
	if len(id) == 0 {
		return nil
	}
	return []asn1.RawValue{{Class: asn1.ClassContextSpecific, Bytes: id}}
}

// bitString sets the bit of each item; names lists the bits in order.
func bitString(items []string, names string) (asn1.BitString, error) {
	bits := asn1.BitString{Bytes: make([]byte, 2)}
	for _, item := range items {
		i := slices.Index(strings.Fields(names), item)
		if i < 0 {
			return bits, errors.New("unknown bit string argument")
		}
		bits.Bytes[i/8] |= 0x80 >> (i % 8)
		bits.BitLength = max(bits.BitLength, i+1)
	}
	bits.Bytes = bits.Bytes[:(bits.BitLength+7)/8]
	return bits, nil
}

func (c ExtensionContext) alternativeNames(items []string) (names []asn1.RawValue, err error) {
	var settings []Setting
	for _, item := range items {
		if section, ok := strings.CutPrefix(item, "@"); !ok {
			kind, value, _ := strings.Cut(item, ":")
			settings = append(settings, Setting{strings.TrimSpace(kind), strings.TrimSpace(value)})
		} else if settings = append(settings, c.Config[section]...); len(c.Config[section]) == 0 {
			return nil, errors.New("invalid extension string")
		}
	}
	for _, s := range settings {
		kind, _, _ := strings.Cut(s.Name, ".")
		tag, value := map[string]int{"email": 1, "DNS": 2, "URI": 6, "IP": 7}[kind], []byte(s.Value)
		switch {
		case s.Value == "":
			return nil, errors.New("missing value")
		case tag == 0:
			return nil, errors.New("unsupported option")
		case kind == "IP":
			address, err := netip.ParseAddr(s.Value)
			if err != nil {
				return nil, errors.New("bad ip address")
			}
			value = address.AsSlice()
		}
		names = append(names, asn1.RawValue{Class: asn1.ClassContextSpecific, Tag: tag, Bytes: value})
	}
	return names, nil
}

type constraints struct {
	CA         bool `asn1:"optional"`
	PathLength int  `asn1:"optional,default:-1"`
}

func basicConstraints(items []string) (_ any, err error) {
	c := constraints{PathLength: -1}
	for _, item := range items {
		switch name, value, _ := strings.Cut(strings.ReplaceAll(item, " ", ""), ":"); name {
		case "CA":
			c.CA, err = strconv.ParseBool(value)
		case "pathlen":
			c.PathLength, err = strconv.Atoi(value)
		default:
			return nil, errors.New("invalid name")
		}
		if err != nil {
			return nil, errors.New("invalid value")
		}
	}
	return c, nil
}

// purposes are the extended key usages, by the last number of their object identifier.
var purposes = map[int]struct{ name, title string }{
	1: {"serverAuth", "TLS Web Server Authentication"}, 2: {"clientAuth", "TLS Web Client Authentication"},
	3: {"codeSigning", "Code Signing"}, 4: {"emailProtection", "E-mail Protection"},
	8: {"timeStamping", "Time Stamping"}, 9: {"OCSPSigning", "OCSP Signing"},
}

func extendedKeyUsage(items []string) (ids []asn1.ObjectIdentifier, err error) {
	for _, item := range items {
		for n, purpose := range purposes {
			id := asn1.ObjectIdentifier{1, 3, 6, 1, 5, 5, 7, 3, n}
			if item == purpose.name || item == purpose.title || item == id.String() {
				ids = append(ids, id)
			}
		}
	}
	if len(ids) < len(items) {
		return nil, errors.New("invalid object identifier")
	}
	return ids, nil
}

// WithExtension appends an extension to a list, and removes an earlier one of the same type.
func WithExtension(list []pkix.Extension, e pkix.Extension) []pkix.Extension {
	return append(slices.DeleteFunc(list, func(old pkix.Extension) bool { return old.Id.Equal(e.Id) }), e)
}
