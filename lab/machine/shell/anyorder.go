package shell

import (
	"fmt"
	"slices"
	"strings"
)

// This file reads the options of commands that take them anywhere among their
// arguments: -q, -n5, -n 5, --no-pager, --tail=5.

// OptionSet holds what was given, by the first name of each option.
type OptionSet map[string]string

// Has tells whether an option was given.
func (s OptionSet) Has(name string) bool { _, ok := s[name]; return ok }

// ParseOptions reads arguments. Each entry of known lists an option's names, separated by commas and followed by "=" if
// it takes a value ("n,lines="). It accepts the syntax of Parser.GoFlags.
func ParseOptions(args []string, known ...string) (given OptionSet, rest []string, err error) {
	return ParseOptionLists(args, nil, known...)
}

// ParseOptionLists is like Parse, but the options named in lists can be repeated. Their values are joined with commas.
func ParseOptionLists(args, lists []string, known ...string) (given OptionSet, rest []string, err error) {
	lookup := func(name string) (Option, bool) {
		for _, entry := range slices.Backward(known) {
			list, takesValue := strings.CutSuffix(entry, "=")
			if names := strings.Split(list, ","); slices.Contains(names, name) {
				return Option{Key: names[0], TakesValue: takesValue}, true
			}
		}
		return Option{}, false
	}
	given = OptionSet{}
	parser := OptionParser{Short: lookup, Long: lookup, GoFlags: true}
	store := func(o Option, value string) {
		if given.Has(o.Key) && slices.Contains(lists, o.Key) {
			value = given[o.Key] + "," + value
		}
		given[o.Key] = value
	}
	if rest, err = parser.Scan(args, store); err != nil {
		return nil, nil, err
	}
	return given, rest, nil
}

// Option describes one option. All of its names share a Key.
type Option struct {
	Key        string
	TakesValue bool
}

// OptionParser reads options as GNU getopt_long does, and returns its error messages.
type OptionParser struct {
	// Short and Long look up an option by its letter or name.
	Short, Long func(name string) (Option, bool)
	// StopAtOperand treats everything from the first operand on as operands.
	StopAtOperand bool
	// GoFlags also accepts long names after one dash, and values on switches (--all=true).
	GoFlags bool
}

// Scan calls found for each option, in order, and returns the operands. "--" ends the options.
func (p OptionParser) Scan(args []string, found func(o Option, value string)) (operands []string, err error) {
	for len(args) > 0 && err == nil {
		switch arg := args[0]; {
		case arg == "--":
			return append(operands, args[1:]...), nil
		case len(arg) < 2 || arg[0] != '-':
			if p.StopAtOperand {
				return args, nil
			}
			operands, args = append(operands, arg), args[1:]
		case p.isLong(arg):
			args, err = p.long(arg, args[1:], found)
		default:
			args, err = p.short(arg, args[1:], found)
		}
	}
	return operands, err
}

func (p OptionParser) isLong(arg string) bool {
	if arg[1] == '-' || !p.GoFlags {
		return arg[1] == '-'
	}
	name, _, _ := strings.Cut(arg[1:], "=")
	_, known := p.Long(name)
	return known
}

// long reads one long option and returns the remaining arguments.
func (p OptionParser) long(arg string, rest []string, found func(Option, string)) ([]string, error) {
	name, value, hasValue := strings.Cut(arg, "=")
	o, known := p.Long(strings.TrimPrefix(name[1:], "-"))
	switch {
	case !known:
		return nil, fmt.Errorf("unrecognized option '%s'", name)
	case hasValue && !o.TakesValue && !p.GoFlags:
		return nil, fmt.Errorf("option '%s' doesn't allow an argument", name)
	case o.TakesValue && !hasValue && len(rest) == 0:
		return nil, fmt.Errorf("option '%s' requires an argument", name)
	case o.TakesValue && !hasValue:
		value, rest = rest[0], rest[1:]
	}
	found(o, value)
	return rest, nil
}

// short reads a group of letters and returns the remaining arguments.
func (p OptionParser) short(arg string, rest []string, found func(Option, string)) ([]string, error) {
	for i := 1; i < len(arg); i++ {
		switch o, known := p.Short(arg[i : i+1]); {
		case !known:
			return nil, fmt.Errorf("invalid option -- '%c'", arg[i])
		case !o.TakesValue:
			found(o, "")
		case i+1 < len(arg):
			found(o, arg[i+1:])
			return rest, nil
		case len(rest) == 0:
			return nil, fmt.Errorf("option requires an argument -- '%c'", arg[i])
		default:
			found(o, rest[0])
			return rest[1:], nil
		}
	}
	return rest, nil
}
