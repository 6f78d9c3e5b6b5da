// Package jq runs programs in jq's language, as far as people use it on what
// etcd's tools print. It does nothing but compute: input, clock and environment
// are given, work is charged, and memory and recursion are bounded.
package jq

import (
	"errors"
	"io"
	"time"
)

// Program is a compiled program with what it may ask for.
type Program struct {
	main *node
	vars *scope

	File   string                    // that the input is from
	Input  func() (any, bool, error) // the next input, for `input`
	Now    func() time.Time          // for `now`
	Env    func() [][2]string        // the environment
	Stderr io.Writer                 // for `debug`
	Step   func()                    // is called now and then while the program works
}

// Compile reads a program; variables are "$name" and their values. An error is
// a *SyntaxError.
func Compile(text string, variables [][2]any) (p *Program, err error) {
	defer func() {
		switch cause := recover().(type) {
		case nil:
		case *SyntaxError:
			err = cause
		default:
			panic(cause)
		}
	}()
	p = &Program{}
	var known *names
	for _, one := range variables {
		name := one[0].(string)
		known = &names{known, name}
		p.vars = &scope{up: p.vars, name: name, v: one[1]}
	}
	p.main = parse(text, known)
	return p, nil
}

// Run gives each result for an input. An error that the program did not catch
// ends it; errors of out are given back as they are.
func (p *Program) Run(input any, out func(v any) error) error {
	m := &machine{Program: p}
	err := m.eval(p.main, p.vars, input, nil, func(v value, _ *path) error { return out(v) })
	var left *leaving
	if errors.As(err, &left) {
		return errors.New("break")
	}
	return err
}

func (m *machine) environment() value {
	o := newObject(8)
	for _, one := range m.Env() {
		o.set(one[0], one[1])
	}
	return o
}

// Object makes an object of pairs.
func Object(pairs [][2]any) any {
	o := newObject(len(pairs))
	for _, one := range pairs {
		o.set(one[0].(string), one[1])
	}
	return o
}

// Truthy tells whether a value is neither null nor false.
func Truthy(v any) bool { return truthy(v) }
