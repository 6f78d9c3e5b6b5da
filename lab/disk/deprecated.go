package disk

import "encoding/binary"

// EncodeLog returns the synced log as bytes: each entry's index, term, type and length, big-endian, and then its data.
//
// Deprecated: Use [Dir.Content].
func (d *Dir) EncodeLog() []byte {
	var b []byte
	for _, entry := range d.Content().Log {
		b = binary.BigEndian.AppendUint64(b, entry.Index)
		b = binary.BigEndian.AppendUint64(b, entry.Term)
		b = append(b, byte(entry.Type))
		b = binary.BigEndian.AppendUint32(b, uint32(len(entry.Data)))
		b = append(b, entry.Data...)
	}
	return b
}
