package shell

import "strings"

// optionSet is the options a utility was given, by letter.
type optionSet map[byte]string

func (o optionSet) has(letter byte) bool { _, ok := o[letter]; return ok }

func (o optionSet) value(letter byte) (string, bool) { v, ok := o[letter]; return v, ok }

// take notes the value of an option; those of one that is given several times are kept
// below a letter that nobody types.
func (o optionSet) take(letter byte, value string) {
	o[letter] = value
	o[letter|0x80] += "\x00" + value
}

// all are the values of an option, in their order.
func (o optionSet) all(letter byte) []string { return strings.Split(o[letter|0x80], "\x00")[1:] }

// parseOptions reads options as GNU's getopt does, wherever they stand: letters
// in plain are switches, those in valued take a value. names maps long options
// to letters. "--" ends the options.
func parseOptions(args []string, plain, valued string, names ...string) (optionSet, []string, error) {
	return readOptions(args, plain, valued, names, false)
}

// parseLeading is parseOptions that ends at the first operand.
func parseLeading(args []string, plain, valued string, names ...string) (optionSet, []string, error) {
	return readOptions(args, plain, valued, names, true)
}

func readOptions(args []string, plain, valued string, names []string, leading bool) (optionSet, []string, error) {
	short := func(letter string) (Option, bool) {
		isSwitch := strings.Contains(plain, letter)
		return Option{Key: letter, TakesValue: !isSwitch}, isSwitch || strings.Contains(valued, letter)
	}
	long := func(name string) (Option, bool) {
		for _, entry := range names { // "letter=name"
			if entry[2:] == name {
				option, _ := short(entry[:1])
				return option, true
			}
		}
		return Option{}, false
	}
	o := optionSet{}
	parser := OptionParser{Short: short, Long: long, StopAtOperand: leading}
	operands, err := parser.Scan(args, func(option Option, value string) {
		if o[option.Key[0]] = value; option.TakesValue {
			o.take(option.Key[0], value)
		}
	})
	if err != nil {
		return nil, nil, err
	}
	return o, operands, nil
}

// notSimulated tells the learner that an option has no effect.
func (p *Process) notSimulated(option string) {
	p.Fail("the lab does not simulate %s", option)
}
