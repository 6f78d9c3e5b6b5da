package backup

import "encoding/binary"

// field is a decoded protobuf field: a number or a body, which refers to the message.
type field struct {
	number uint64
	body   []byte
}

// decode reads a protobuf message without allocating. shape has a letter for each field from 1: 'v' for a varint, and
// 'b' for bytes. It reports false for a malformed message, and for a field that is not in the shape: etcd would skip
// that, but in messages that have not changed since 3.4, it means that a tag was damaged and its data is lost.
// each, unless it is nil, is called for every field, to check repeated and nested ones.
func decode(message []byte, shape string, each func(tag int, body []byte) bool) (fields [7]field, ok bool) {
	for len(message) > 0 {
		tag, wire := int(message[0]>>3), message[0]&7
		value, n := binary.Uvarint(message[1:])
		if tag < 1 || tag > len(shape) || n <= 0 {
			return fields, false
		}
		message = message[1+n:]
		switch {
		case shape[tag-1] == 'v' && wire == 0:
			fields[tag].number = value
		case shape[tag-1] == 'b' && wire == 2 && value <= uint64(len(message)):
			fields[tag].body, message = message[:value], message[value:]
		default:
			return fields, false
		}
		if each != nil && !each(tag, fields[tag].body) {
			return fields, false
		}
	}
	return fields, true
}

// nested returns a function for decode that checks the messages in one field.
func nested(tag int, shape string) func(int, []byte) bool {
	return func(found int, body []byte) bool {
		if found != tag {
			return true
		}
		_, ok := decode(body, shape, nil)
		return ok
	}
}
