package explain

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"quorumlab/lab/kube/object"
	"quorumlab/lab/kube/rest"
	"quorumlab/lab/machine/changes"
	"quorumlab/lab/machine/shell"
)

// maxAnswers bounds the answers to reads that one process keeps.
const maxAnswers = 16

// writtenObjects follows the requests of one kubectl process. An object's old value is the one that the process has read, as
// kubectl does before most updates. The zero value is ready to use.
type writtenObjects struct {
	read map[string]*rest.Answer // by path; they are parsed only if a write follows
}

// Answered records what a request has changed. The answer is nil if none arrived.
func (o *writtenObjects) Answered(record *changes.Record, by shell.Author, r *rest.Request, answer *rest.Answer) {
	switch {
	case answer == nil || r.Query.Has("dryRun"):
		return
	case r.Method == "GET":
		o.remember(r.Path, answer)
		return
	case answer.Code == 504 || answer.Code >= 500 && mayHaveCommitted(answer):
		record.Affected(by)
		return
	}
	written, err := answer.Object()
	if err != nil && answer.Code >= 400 {
		return
	}
	target, subresource := splitSubresource(r.Path)
	before := o.lookUp(target)
	entry := changes.Entry{Origin: changes.Origin{By: by}, Subject: subjectOf(target), Old: valueOf(before)}
	switch {
	case r.Method == "DELETE" || subresource == "eviction":
		entry.Old = changes.Value{Exists: true, Text: entry.Old.Text}
	case written.Version() == "": // a review, or a command in a container
		return
	case r.Method == "POST":
		entry.Subject = subjectOf(path.Join(target, written.Name()))
		entry.Old = changes.Value{}
		entry.New = valueOf(written)
	case before == nil:
		entry.Old = changes.Value{Exists: true, Digest: "unknown"}
		entry.New = valueOf(written)
	case subresource == "scale":
		before.Set(written.Int("spec", "replicas"), "spec", "replicas")
		entry.New = valueOf(before)
	default:
		if before.Version() != written.Version() { // the status or an annotation may be all that differs
			record.Affected(by)
		}
		entry.New = valueOf(written)
		o.remember(target, answer)
	}
	record.Set(entry)
}

// mayHaveCommitted reports whether a server error passes on an error of etcd's client that leaves the outcome unknown.
func mayHaveCommitted(answer *rest.Answer) bool {
	return slices.ContainsFunc([]string{"timed out", "deadline exceeded", "error reading from server"}, func(text string) bool {
		return strings.Contains(string(answer.Body), text)
	})
}

func (o *writtenObjects) remember(path string, answer *rest.Answer) {
	if o.read == nil {
		o.read = map[string]*rest.Answer{}
	}
	if len(o.read) < maxAnswers || o.read[path] != nil {
		o.read[path] = answer
	}
}

// lookUp returns an object as the process has read it, alone or in a list, or nil.
func (o *writtenObjects) lookUp(target string) object.Object {
	if answer := o.read[target]; answer != nil {
		found, _ := answer.Object() // nil after an error
		return found
	}
	if answer := o.read[path.Dir(target)]; answer != nil {
		list, _ := answer.Object()
		for _, item := range list.Items("items") {
			if item.Name() == path.Base(target) {
				return item
			}
		}
	}
	return nil
}

func splitSubresource(target string) (parent, subresource string) {
	if last := path.Base(target); slices.Contains([]string{"scale", "status", "eviction", "approval"}, last) {
		return path.Dir(target), last
	}
	return target, ""
}

// subjectOf names an object by the end of its path, as kubectl would accept it.
func subjectOf(target string) changes.Subject {
	parts := strings.Split("///"+target, "/")
	parts = parts[len(parts)-4:]
	subject := changes.Subject{Kind: changes.Object, Name: parts[2] + "/" + parts[3]}
	if parts[0] == "namespaces" {
		subject.Namespace = parts[1]
	}
	return subject
}

// valueOf returns the fields that people set, one per line. The data of a Secret has only a digest.
func valueOf(o object.Object) changes.Value {
	if o == nil {
		return changes.Value{}
	}
	if o.Kind() == "Secret" {
		return changes.Value{Exists: true, Digest: changes.Digest([]byte(strings.Join(fields("", o.At("data")), "\n")))}
	}
	shown := maps.Clone(object.Map(o))
	delete(shown, "apiVersion")
	delete(shown, "kind")
	delete(shown, "status")
	shown["metadata"] = object.Map{"labels": o.Map("metadata", "labels")}
	return changes.Text(strings.Join(fields("", shown), "\n"))
}

// fields flattens a value into lines such as `spec.containers[0].image: nginx`. A taint takes one line.
func fields(prefix string, value any) (lines []string) {
	switch v := value.(type) {
	case nil:
	case object.Map:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			lines = append(lines, fields(strings.TrimPrefix(prefix+"."+name, "."), v[name])...)
		}
	case object.List:
		for i, item := range v {
			if prefix == "spec.taints" {
				taint := object.Objects(object.List{item})[0]
				pair := strings.TrimSuffix(taint.Text("key")+"="+taint.Text("value"), "=")
				lines = append(lines, prefix+": "+pair+":"+taint.Text("effect"))
			} else {
				lines = append(lines, fields(fmt.Sprintf("%s[%d]", prefix, i), item)...)
			}
		}
	default:
		lines = append(lines, fmt.Sprintf("%s: %v", prefix, v))
	}
	return lines
}
