package runner

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"slices"
	"strings"
	"unicode"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"quorumlab/lab/recording"
)

// each applies an action to the members in the arguments. For "all" and "followers", one success is enough.
func (c *call) each(done string, action func(*member) error) error {
	if err := c.parse(1, math.MaxInt); err != nil {
		return err
	}
	members, err := c.resolve(c.args...)
	if err != nil {
		return err
	}
	var failures []string
	for _, m := range members {
		if err := action(m); err != nil {
			failures = append(failures, err.Error())
		} else {
			c.printf("%s is %s\n", m.name, done)
		}
	}
	group := len(c.args) == 1 && (c.args[0] == "all" || c.args[0] == "followers")
	if len(failures) == 0 || group && len(failures) < len(members) {
		return nil
	}
	return errors.New(strings.Join(failures, "; "))
}

func (c *call) start() error {
	given := c.takeServerFlags()
	for _, name := range []string{"log-level", "log-outputs", "log-format"} {
		if given[name] != "" {
			return fmt.Errorf("%w: the runner reads etcd's log, which --%s changes", errUnsupported, name)
		}
	}
	for i := 1; i <= recording.MaxMembers; i++ {
		if slices.Contains(strings.Split(strings.Join(c.args, ","), ","), fmt.Sprint("m", i)) {
			exitOn(c.provision(i), 1)
		}
	}
	return c.each("started", func(m *member) error {
		if err := c.sites.requirePower(m.name); err != nil {
			return err
		}
		flags := c.environmentFlags(m)
		for name, value := range given {
			if _, both := flags[name]; both {
				return fmt.Errorf("conflicting environment variable is shadowed by the command-line flag --%s", name)
			}
			flags[name] = value
		}
		return m.start(flags)
	})
}

// takeServerFlags removes etcd's flags from c.args. etcd itself validates them.
func (c *call) takeServerFlags() map[string]string {
	flags, words, pending := map[string]string{}, c.args, ""
	c.args = nil
	for _, word := range words {
		name, value, complete := strings.Cut(strings.TrimLeft(word, "-"), "=")
		switch isFlag := strings.HasPrefix(word, "-"); {
		case isFlag && complete:
			flags[name], pending = value, ""
		case isFlag:
			flags[name], pending = "true", name
		case pending != "":
			flags[pending], pending = word, ""
		default:
			c.args = append(c.args, word)
		}
	}
	return flags
}

// environmentFlags turns ETCD_ variables into flags, unless they describe another member.
func (c *call) environmentFlags(m *member) map[string]string {
	flags := map[string]string{}
	for _, variable := range c.environ {
		name, value, _ := strings.Cut(strings.TrimPrefix(variable, "ETCD_"), "=")
		flags[strings.ReplaceAll(strings.ToLower(name), "_", "-")] = value
	}
	if flags["name"] != "" && flags["name"] != m.name {
		clear(flags)
	}
	return flags
}

func (c *call) disk() error {
	if err := c.parse(2, 3); err != nil {
		return err
	}
	members, err := c.resolve(c.args[0])
	for _, m := range members {
		state := c.args[1]
		switch {
		case state == "ok" && len(c.args) == 2:
			m.disk.fsync.Store(0)
		case state == "slow" && len(c.args) == 3:
			delay, err := duration(c.args[2])
			if err != nil {
				return err
			}
			m.disk.fsync.Store(int64(delay))
			state += " " + delay.String()
		case state == "mount" && len(c.args) == 2:
			if err := m.mountDataDir(); err != nil {
				return err
			}
			c.printf("the data directory of %s is a mount point\n", m.hostname)
			continue
		case state == "bitrot" && len(c.args) == 3:
			if err := c.flipBit(m, c.args[2]); err != nil {
				return err
			}
			state = "damaged at the key " + c.args[2]
		default:
			return errUnsupported
		}
		c.printf("the disk of %s is %s\n", m.name, state)
	}
	return err
}

// flipBit changes the same bit of a value as the lab, in the file that the running member has mapped.
func (c *call) flipBit(m *member, key string) error {
	var found pb.RangeResponse
	err := c.ask(context.Background(), m, "KV/Range", &pb.RangeRequest{Key: []byte(key), Serializable: true}, &found)
	if err != nil {
		return fmt.Errorf("%w: the member must be up: %v", errUnsupported, err)
	}
	if len(found.Kvs) == 0 || len(found.Kvs[0].Value) == 0 {
		return fmt.Errorf("the key %q does not exist or has an empty value", key)
	}
	kv := found.Kvs[0]
	intact, _ := kv.Marshal()
	last := bytes.LastIndexFunc(kv.Value, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
	kv.Value[max(last, 0)] ^= 1
	damaged, _ := kv.Marshal()
	// Hash commits the backend. That first writes the key to the file, and then drops the copies that readers hold.
	commit := func() error {
		return c.ask(context.Background(), m, "Maintenance/Hash", &pb.HashRequest{}, &pb.HashResponse{})
	}
	damage := func() error { return overwrite(m.flag("data-dir")+"/member/snap/db", intact, damaged) }
	if m.system == nil {
		return cmp.Or(commit(), m.do(damage), commit())
	}
	// A client is writing, so a commit could copy the intact page between reading the file and changing it.
	frozen := func() error {
		defer m.system.command("pkill", "-CONT", "-x", "etcd").Run()
		return cmp.Or(m.system.command("pkill", "-STOP", "-x", "etcd").Run(), m.doPrivileged(damage))
	}
	return cmp.Or(commit(), frozen(), commit())
}

// overwrite replaces every copy in place, because bbolt's free pages hold older ones.
func overwrite(path string, intact, damaged []byte) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if !bytes.Contains(data, intact) {
		return fmt.Errorf("%w: the key is not in %s", errUnsupported, path)
	}
	file, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	defer file.Close()
	for at := bytes.LastIndex(data, intact); at >= 0 && err == nil; at = bytes.LastIndex(data[:at], intact) {
		_, err = file.WriteAt(damaged, int64(at))
	}
	return err
}
