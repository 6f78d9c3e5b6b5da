package shell

import (
	"bytes"
	"strings"
)

// This file defines the file format of installed programs. An executable only names a program that is
// compiled into the lab, and its version, so it can be copied, archived and replaced like any other file.

const magic = "\x7fELF\x00quorumlab "

// Executable returns the contents of the executable for a program. The version has no "v" prefix.
func Executable(name, version string) []byte { return []byte(magic + name + " " + version + "\n") }

// ParseExecutable returns the program and version of an executable. It reports false for any other file.
func ParseExecutable(data []byte) (name, version string, ok bool) {
	rest, ok := bytes.CutPrefix(data, []byte(magic))
	if !ok {
		return "", "", false
	}
	return strings.Cut(strings.TrimSuffix(string(rest), "\n"), " ")
}

// ImageVersion returns the version in the tag of a container image, such as 3.6.6 for etcd:3.6.6-0.
// It returns "" if the tag is missing or is not a version.
func ImageVersion(image string) string {
	image, _, _ = strings.Cut(image, "@")
	_, tag, _ := strings.Cut(image[strings.LastIndexByte(image, '/')+1:], ":")
	version, _, _ := strings.Cut(strings.TrimPrefix(tag, "v"), "-")
	if strings.Trim(version, "0123456789.") != "" {
		return ""
	}
	return version
}
