package shell

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
)

// This file translates what Go's TLS reports into the words of OpenSSL 3.0, which are what people search for.

// opensslCipher returns OpenSSL's name for a cipher suite. The suites of TLS 1.3 have the standard names.
func opensslCipher(suite uint16) string {
	exchange, cipher, old := strings.Cut(strings.TrimPrefix(tls.CipherSuiteName(suite), "TLS_"), "_WITH_")
	if !old {
		return tls.CipherSuiteName(suite)
	}
	name := strings.NewReplacer("AES_", "AES", "_CBC", "", "POLY1305_SHA256", "POLY1305").Replace(exchange + "_" + cipher)
	return strings.ReplaceAll(strings.TrimPrefix(name, "RSA_"), "_", "-")
}

// opensslAlerts are the alerts that a Go server sends, by number.
var opensslAlerts = []struct {
	number tls.AlertError
	text   string
}{
	{10, "sslv3 alert unexpected message"}, {20, "sslv3 alert bad record mac"}, {40, "sslv3 alert handshake failure"},
	{42, "sslv3 alert bad certificate"}, {43, "sslv3 alert unsupported certificate"}, {45, "sslv3 alert certificate expired"},
	{48, "tlsv1 alert unknown ca"}, {51, "tlsv1 alert decrypt error"}, {70, "tlsv1 alert protocol version"},
	{80, "tlsv1 alert internal error"}, {116, "tlsv13 alert certificate required"},
}

// opensslError prints an entry of OpenSSL's error queue, which starts with a thread ID, and returns the exit code.
func opensslError(p *Process, code uint32, text string) int {
	fmt.Fprintf(p.Stderr, "%016X:error:%08X:%s\n", p.runner.pid, code, text)
	return 1
}

// tlsFailure reports a failed handshake or a broken connection.
func tlsFailure(p *Process, err error) int {
	const library, firstAlert = 0x0A000000, 1000
	if remote, ok := errors.AsType[*net.OpError](err); ok && remote.Op == "remote error" {
		for _, alert := range opensslAlerts {
			if remote.Err.Error() == alert.number.Error() { // the type of a received alert is not exported
				return opensslError(p, library+firstAlert+uint32(alert.number), fmt.Sprintf(
					"SSL routines:ssl3_read_bytes:%s:../ssl/record/rec_layer_s3.c:1599:SSL alert number %d",
					alert.text, uint8(alert.number)))
			}
		}
	}
	if errors.As(err, new(tls.RecordHeaderError)) {
		return opensslError(p, library+0x10B, "SSL routines:ssl3_get_record:wrong version number:../ssl/record/ssl3_record.c:354:")
	}
	if strings.HasSuffix(err.Error(), "EOF") {
		return opensslError(p, library+0x126, "SSL routines:ssl3_read_n:unexpected eof while reading:../ssl/record/rec_layer_s3.c:316:")
	}
	if strings.Contains(err.Error(), "reset by peer") {
		fmt.Fprintln(p.Stderr, "read:errno=104")
		return 1
	}
	return p.Fail("%v", err)
}

// connectFailure reports an error of Config.Connect, which has the text of the C library.
func connectFailure(p *Process, err error) int {
	errno := map[string]uint32{"Connection timed out": 110, "Connection refused": 111, "No route to host": 113}[err.Error()]
	if errno == 0 {
		opensslError(p, 0x10080002, "BIO routines:BIO_lookup_ex:system lib:../crypto/bio/bio_addr.c:738:"+err.Error())
	} else {
		opensslError(p, 0x80000000+errno,
			"system library:BIO_connect:"+err.Error()+":../crypto/bio/bio_sock2.c:114:calling connect()")
		opensslError(p, 0x10000067, "BIO routines:BIO_connect:connect error:../crypto/bio/bio_sock2.c:116:")
	}
	fmt.Fprintf(p.Stderr, "connect:errno=%d\n", errno)
	return 1
}
