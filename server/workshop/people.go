package workshop

import "quorumlab/server/workshop/sheet"

// MaxName is the longest name, in characters.
const MaxName = 80

// CleanName normalizes a typed name to one line, and rejects one that is empty or too long. Its errors are about
// the field "name", unless the caller names another.
func CleanName(name string) (string, error) {
	name = sheet.Clean(name)
	switch n := len([]rune(name)); {
	case n == 0:
		return "", InField("name", Invalid("enter a name"))
	case n > MaxName:
		return "", InField("name", Invalid("a name can have at most %d characters", MaxName))
	}
	return name, nil
}

// Person is who a request comes from: an instructor, a learner, or nobody.
type Person struct {
	Instructor string // the id
	Learner    *Learner
}
