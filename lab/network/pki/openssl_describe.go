package pki

import (
	"cmp"
	"crypto/x509/pkix"
	"encoding/asn1"
	"fmt"
	"net"
	"strconv"
	"strings"
)

// DescribeExtension returns an extension's heading, its name in configuration files, and its value as openssl prints it.
func DescribeExtension(e pkix.Extension) (title, name, text string) {
	switch e.Id.String() {
	case "2.5.29.14":
		return "X509v3 Subject Key Identifier", "subjectKeyIdentifier", hexPairs(decode[[]byte](e))
	case "2.5.29.15":
		return "X509v3 Key Usage", "keyUsage", describeBits(e, "Digital Signature", "Non Repudiation", "Key Encipherment",
			"Data Encipherment", "Key Agreement", "Certificate Sign", "CRL Sign", "Encipher Only", "Decipher Only")
	case "2.5.29.17":
		return "X509v3 Subject Alternative Name", "subjectAltName", describeNames(decode[[]asn1.RawValue](e))
	case "2.5.29.19":
		c := decode[constraints](e)
		if text = "CA:" + strings.ToUpper(strconv.FormatBool(c.CA)); c.PathLength >= 0 {
			text += fmt.Sprint(", pathlen:", c.PathLength)
		}
		return "X509v3 Basic Constraints", "basicConstraints", text
	case "2.5.29.35":
		if fields := decode[[]asn1.RawValue](e); len(fields) > 0 {
			text = hexPairs(fields[0].Bytes)
		}
		return "X509v3 Authority Key Identifier", "authorityKeyIdentifier", text
	case "2.5.29.37":
		var uses []string
		for _, id := range decode[[]asn1.ObjectIdentifier](e) {
			uses = append(uses, cmp.Or(purposes[id[len(id)-1]].title, id.String()))
		}
		return "X509v3 Extended Key Usage", "extendedKeyUsage", strings.Join(uses, ", ")
	case "2.16.840.1.113730.1.1":
		return "Netscape Cert Type", "nsCertType", describeBits(e, "SSL Client", "SSL Server", "S/MIME", "Object Signing",
			"Unused", "SSL CA", "S/MIME CA", "Object Signing CA")
	case "2.16.840.1.113730.1.13":
		return "Netscape Comment", "nsComment", decode[string](e)
	}
	return e.Id.String(), e.Id.String(), fmt.Sprintf("%x", e.Value)
}

// decode returns the zero value if the extension is malformed.
func decode[T any](e pkix.Extension) (value T) {
	if _, err := asn1.Unmarshal(e.Value, &value); err != nil {
		return *new(T)
	}
	return value
}

func hexPairs(b []byte) string { return strings.ReplaceAll(fmt.Sprintf("% X", b), " ", ":") }

func describeBits(e pkix.Extension, names ...string) string {
	var set []string
	bits := decode[asn1.BitString](e)
	for i, name := range names {
		if bits.At(i) == 1 {
			set = append(set, name)
		}
	}
	return strings.Join(set, ", ")
}

func describeNames(names []asn1.RawValue) string {
	var list []string
	for _, name := range names {
		kind, value := map[int]string{1: "email", 2: "DNS", 6: "URI"}[name.Tag], string(name.Bytes)
		if name.Tag == 7 {
			kind, value = "IP Address", net.IP(name.Bytes).String()
		}
		list = append(list, kind+":"+value)
	}
	return strings.Join(list, ", ")
}
