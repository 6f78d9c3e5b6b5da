package cli

import "github.com/spf13/pflag"

// AllowFlag adds --allow.
func AllowFlag(allowed *[]string, flags *pflag.FlagSet) {
	flags.StringSliceVar(allowed, "allow", nil, "accept the warning with this `NAME`; repeat it, or separate names with commas")
}
