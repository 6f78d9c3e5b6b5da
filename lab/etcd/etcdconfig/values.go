package etcdconfig

import (
	"errors"
	"flag"
	"io"
	"strconv"
	"strings"
	"time"
)

// flagSet resets the fields of c to their defaults and returns the flags of c's version. Like etcd, it uses Go's flag
// package, so syntax and error messages match.
func (c *Config) flagSet() *flag.FlagSet {
	all, set := flag.NewFlagSet("", flag.ContinueOnError), flag.NewFlagSet("etcd", flag.ContinueOnError)
	set.SetOutput(io.Discard)
	set.Usage = func() {}
	for _, f := range c.table() {
		switch target := f.target.(type) {
		case *string:
			all.StringVar(target, f.Name, "", "")
		case *bool:
			all.BoolVar(target, f.Name, false, "")
		case *int:
			all.IntVar(target, f.Name, 0, "")
		case *int64:
			all.Int64Var(target, f.Name, 0, "")
		case *uint:
			all.UintVar(target, f.Name, 0, "")
		case *uint64:
			all.Uint64Var(target, f.Name, 0, "")
		case *time.Duration:
			all.DurationVar(target, f.Name, 0, "")
		case flag.Value:
			all.Var(target, f.Name, "")
		}
		value := all.Lookup(f.Name).Value
		if f.Default != "" {
			_ = value.Set(f.Default) // a test checks the defaults
		}
		if f.In(c.Version) {
			set.Var(value, f.Name, "")
		}
	}
	return set
}

// milliseconds is a duration without a unit.
type milliseconds time.Duration

func (m *milliseconds) String() string {
	return strconv.FormatInt(time.Duration(*m).Milliseconds(), 10)
}

func (m *milliseconds) Set(text string) error {
	n, err := strconv.ParseUint(text, 0, 32)
	if err != nil {
		return errors.New("parse error")
	}
	*m = milliseconds(time.Duration(n) * time.Millisecond)
	return nil
}

// clusterState is "new" or "existing".
type clusterState string

func (s *clusterState) String() string { return string(*s) }

func (s *clusterState) Set(text string) error {
	if text != "new" && text != "existing" {
		return errors.New("invalid value")
	}
	*s = clusterState(text)
	return nil
}

// urls is a comma-separated list of URLs. An empty list keeps the default.
type urls string

func (u *urls) String() string { return string(*u) }

func (u *urls) Set(text string) error {
	if text == "" {
		return nil
	}
	_, err := URLs(strings.Split(text, ","))
	*u = urls(strings.Join(Split(text), ","))
	return err
}

// list is a comma-separated list that a repeated flag extends.
type list string

func (l *list) String() string { return string(*l) }

func (l *list) Set(text string) error {
	*l = list(strings.TrimPrefix(string(*l)+","+text, ","))
	return nil
}

// Split returns the non-empty items of a comma-separated list.
func Split(text string) (items []string) {
	for item := range strings.SplitSeq(text, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}
