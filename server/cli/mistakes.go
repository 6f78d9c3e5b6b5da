package cli

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// RefuseUnused fails if one of the named flags was given. why completes the sentence "--NAME ...".
func RefuseUnused(flags *pflag.FlagSet, why string, names ...string) error {
	for _, name := range names {
		if flags.Changed(name) {
			return fmt.Errorf("--%s %s", name, why)
		}
	}
	return nil
}

// Excludes fails if a flag was given together with one of some others. why completes the message.
func Excludes(cmd *cobra.Command, flag, why string, others ...string) error {
	if !cmd.Flags().Changed(flag) {
		return nil
	}
	return RefuseUnused(cmd.Flags(), fmt.Sprintf("cannot be used with --%s, %s", flag, why), others...)
}

// Requires fails if one of the dependents was given without the flag that makes it apply.
func Requires(cmd *cobra.Command, flag string, dependents ...string) error {
	if cmd.Flags().Changed(flag) {
		return nil
	}
	return RefuseUnused(cmd.Flags(), "requires --"+flag, dependents...)
}

// ExplainMistakes makes a command refuse empty values, and replaces the errors that cobra and strconv give for its
// arguments and flags. Call it after the flags have been added.
func ExplainMistakes(cmd *cobra.Command) {
	explain := func(f *pflag.Flag) {
		switch kind := f.Value.Type(); {
		case kind == "duration":
			Expect(f, "a number with a unit, such as 500ms, 30s or 10m")
		case integerType.MatchString(kind):
			f.Value = decimalValue{f.Value}
		}
	}
	cmd.Flags().VisitAll(explain)
	cmd.PersistentFlags().VisitAll(explain)
	checkArgs := cmd.Args
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if err := refuseEmpty(cmd.Flags()); err != nil || checkArgs == nil {
			return err
		}
		if err := checkArgs(cmd, args); err != nil {
			explained := fmt.Sprintf("wrong number of arguments (%d); usage: %s", len(args), cmd.UseLine())
			return errors.New(wrongCount.ReplaceAllLiteralString(err.Error(), explained))
		}
		return nil
	}
}

var (
	wrongCount   = regexp.MustCompile(`^(accepts|requires) .* arg\(s\), (only )?received \d+`)
	integerType  = regexp.MustCompile(`^u?int\d*$`)
	leadingZeros = regexp.MustCompile(`^([-+]?)0+(\d)`)
)

const emptyResets = "empty-resets"

// AllowEmpty exempts flags whose empty value removes a stored setting.
func AllowEmpty(flags *pflag.FlagSet, names ...string) {
	for _, name := range names {
		flags.Lookup(name).Annotations = map[string][]string{emptyResets: {}}
	}
}

// refuseEmpty takes an empty value for an unset shell variable. With the default in its place, a command would succeed
// without its exercise, its script or its database.
func refuseEmpty(flags *pflag.FlagSet) (err error) {
	flags.Visit(func(f *pflag.Flag) {
		if _, allowed := f.Annotations[emptyResets]; !allowed && f.Value.Type() == "string" && f.Value.String() == "" {
			err = fmt.Errorf("--%s is empty: give it a value, or omit it", f.Name)
		}
		next, _, _ := strings.Cut(f.Value.String(), "=")
		if name, ok := strings.CutPrefix(next, "--"); ok && flags.Lookup(name) != nil { // the variable had no quotes
			err = fmt.Errorf("--%s has no value before %s", f.Name, next)
		}
	})
	return err
}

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

// decimalValue reads 010 as ten, as `seq -w` means it. pflag would read it as octal.
type decimalValue struct{ pflag.Value }

func (v decimalValue) Set(text string) error {
	switch err := v.Value.Set(leadingZeros.ReplaceAllString(strings.TrimSpace(text), "$1$2")); {
	case err == nil:
		return nil
	case errors.Is(err, strconv.ErrRange):
		return errors.New("the number is out of range")
	case strings.HasPrefix(v.Type(), "u"):
		return errors.New("expected a whole number from 0 up")
	}
	return errors.New("expected a whole number")
}
