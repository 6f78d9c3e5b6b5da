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

// Excludes fails if a flag was given together with one of some others. why completes the message.
func Excludes(cmd *cobra.Command, flag, why string, others ...string) error {
	for _, other := range others {
		if cmd.Flags().Changed(flag) && cmd.Flags().Changed(other) {
			return fmt.Errorf("--%s cannot be used with --%s, %s", other, flag, why)
		}
	}
	return nil
}

// Requires fails if one of the dependents was given without the flag that makes it apply.
func Requires(cmd *cobra.Command, flag string, dependents ...string) error {
	for _, dependent := range dependents {
		if cmd.Flags().Changed(dependent) && !cmd.Flags().Changed(flag) {
			return fmt.Errorf("--%s requires --%s", dependent, flag)
		}
	}
	return nil
}

// ExplainMistakes replaces the errors that cobra and strconv give for a command's own arguments and flags. Call it after
// the flags have been added.
func ExplainMistakes(cmd *cobra.Command) {
	explain := func(f *pflag.Flag) {
		switch kind := f.Value.Type(); {
		case kind == "duration":
			f.Value = durationValue{f.Value}
		case integerType.MatchString(kind):
			f.Value = decimalValue{f.Value}
		}
	}
	cmd.Flags().VisitAll(explain)
	cmd.PersistentFlags().VisitAll(explain)
	if count := cmd.Args; count != nil {
		cmd.Args = func(cmd *cobra.Command, args []string) error {
			err := count(cmd, args)
			if err == nil {
				return nil
			}
			explained := fmt.Sprintf("wrong number of arguments (%d); usage: %s", len(args), cmd.UseLine())
			return errors.New(wrongCount.ReplaceAllLiteralString(err.Error(), explained))
		}
	}
}

var (
	wrongCount   = regexp.MustCompile(`^(accepts|requires) .* arg\(s\), (only )?received \d+`)
	integerType  = regexp.MustCompile(`^u?int\d*$`)
	leadingZeros = regexp.MustCompile(`^([-+]?)0+(\d)`)
)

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

type durationValue struct{ pflag.Value }

func (v durationValue) Set(text string) error {
	if v.Value.Set(text) != nil {
		return errors.New("expected a number with a unit, such as 500ms, 30s or 10m")
	}
	return nil
}
