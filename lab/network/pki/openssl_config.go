package pki

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// The code in openssl*.go reads OpenSSL configuration files, encodes the X.509 extensions that they describe, and signs
// certificates that have exactly those extensions.

// DefaultOpenSSLConfig is the content of /etc/ssl/openssl.cnf.
const DefaultOpenSSLConfig = `[ req ]
default_bits = 2048
distinguished_name = req_distinguished_name
x509_extensions = v3_ca

[ req_distinguished_name ]

[ usr_cert ]
basicConstraints = CA:FALSE

[ v3_req ]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature, keyEncipherment

[ v3_ca ]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical,CA:true
`

// UnnamedSection is the section before the first heading.
const UnnamedSection = "default"

// maxValueBytes is OpenSSL's limit on a value after variable expansion.
const maxValueBytes = 64 << 10

// Setting is one line of a section.
type Setting struct{ Name, Value string }

// OpenSSLConfig holds the settings of each section, in order.
type OpenSSLConfig map[string][]Setting

// ParseOpenSSLConfig reads a configuration file. env resolves $ENV::NAME.
func ParseOpenSSLConfig(text string, env func(name string) (string, bool)) (OpenSSLConfig, error) {
	config, section := OpenSSLConfig{UnnamedSection: nil}, UnnamedSection
	for i, line := range strings.Split(strings.ReplaceAll(text, "\\\n", ""), "\n") {
		line, _, _ = strings.Cut(line, "#")
		line = strings.TrimSpace(line)
		name, value, isSetting := strings.Cut(line, "=")
		switch {
		case line == "":
		case line[0] == '[' && strings.HasSuffix(line, "]"):
			section = strings.Trim(line, "[] \t")
			config[section] = slices.Clip(config[section]) // an empty section exists too
		case !isSetting:
			return nil, fmt.Errorf("line %d: missing equal sign", i+1)
		default:
			value, err := config.expand(section, strings.Trim(value, " \t\"'"), env)
			if err != nil {
				return nil, fmt.Errorf("line %d: %w", i+1, err)
			}
			name = strings.TrimSpace(name)
			others := slices.DeleteFunc(config[section], func(s Setting) bool { return s.Name == name })
			config[section] = append(others, Setting{name, value})
		}
	}
	return config, nil
}

// expand replaces $name, ${name} and $section::name.
func (c OpenSSLConfig) expand(section, value string, env func(string) (string, bool)) (_ string, err error) {
	if !strings.Contains(value, "$") {
		return value, nil
	}
	size := 0
	variable := regexp.MustCompile(`\$(\{[\w:]+\}|\w+(::\w+)?)`)
	value = variable.ReplaceAllStringFunc(value, func(reference string) string {
		in, name, qualified := strings.Cut(strings.Trim(reference, "${}"), "::")
		if !qualified {
			in, name = section, in
		}
		found, isSet := env(name)
		if in != "ENV" || !isSet {
			if found = c.Get(in, name); found == "" {
				err = errors.New("variable has no value")
			}
		}
		if size += len(found); size > maxValueBytes {
			found, err = "", errors.New("variable expansion too long")
		}
		return found
	})
	return value, err
}

// Get returns a setting of a section, or else of the unnamed section, or else "".
func (c OpenSSLConfig) Get(section, name string) string {
	for _, s := range slices.Concat(c[section], c[UnnamedSection]) {
		if s.Name == name {
			return s.Value
		}
	}
	return ""
}
