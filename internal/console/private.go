package console

import (
	"errors"
	"fmt"
	"os"
)

// WritePrivate writes a file that only its owner can read. Unlike [os.WriteFile], it also restricts a file that exists.
func WritePrivate(path string, data []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return err
	}
	if err = restrictAndEmpty(file); err == nil {
		_, err = file.Write(data)
	}
	return errors.Join(err, file.Close())
}

// restrictAndEmpty leaves the contents if the mode cannot be changed. It leaves a pipe or a device, such as /dev/stdout, alone.
func restrictAndEmpty(file *os.File) error {
	info, err := file.Stat()
	if err != nil || !info.Mode().IsRegular() {
		return err
	}
	if err := file.Chmod(0o600); err != nil {
		return err
	}
	return file.Truncate(0)
}

// CheckWritable tests the file of a flag before a long run, whose result would otherwise be lost. It changes nothing, and
// accepts an empty path. The file must not be one of the inputs.
func CheckWritable(flag, path string, inputs ...string) error {
	if path == "" {
		return nil
	}
	if path == "-" {
		return fmt.Errorf("%s: expected a file, because standard output has the transcript", flag)
	}
	existing, err := os.Stat(path)
	if err == nil && !existing.IsDir() && !existing.Mode().IsRegular() {
		return nil // opening a pipe would wait for its reader
	}
	if out, err := os.Stdout.Stat(); err == nil && os.SameFile(existing, out) {
		return fmt.Errorf("%s: %s would overwrite standard output", flag, path)
	}
	for _, name := range inputs {
		if input, err := os.Stat(name); err == nil && os.SameFile(existing, input) {
			return fmt.Errorf("%s: %s would overwrite the input %s", flag, path, name)
		}
	}
	file, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return fmt.Errorf("%s: %w", flag, err)
	}
	if existing == nil {
		defer os.Remove(path)
	}
	return file.Close()
}
