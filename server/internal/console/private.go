package console

import (
	"errors"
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
