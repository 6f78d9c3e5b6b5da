package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/pflag"
)

// Expect replaces the error of a flag's parser with what the flag expects.
func Expect(flag *pflag.Flag, what string) { flag.Value = expecting{flag.Value, what} }

type expecting struct {
	pflag.Value
	what string
}

func (e expecting) Set(text string) error {
	if e.Value.Set(text) != nil {
		return errors.New("expected " + e.what)
	}
	return nil
}

// RefuseEmpty fails if one of the named flags was given an empty value. That is usually an unset shell variable, and
// falling back to the default would turn off workshops or single sign-on, or use another database.
func RefuseEmpty(flags *pflag.FlagSet, names ...string) error {
	for _, name := range names {
		if flags.Changed(name) && flags.Lookup(name).Value.String() == "" {
			return fmt.Errorf("--%s is empty: give it a value, or omit it", name)
		}
	}
	return nil
}

// RefuseUnused fails if one of the named flags was given. why completes the sentence "--NAME ...".
func RefuseUnused(flags *pflag.FlagSet, why string, names ...string) error {
	for _, name := range names {
		if flags.Changed(name) {
			return fmt.Errorf("--%s %s", name, why)
		}
	}
	return nil
}
