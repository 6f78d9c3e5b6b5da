package content

import (
	"bytes"
	"encoding/binary"
)

// isSideways reports whether a JPEG's Exif orientation makes browsers swap its width and height, as for a photo
// that was taken with a phone held upright.
func isSideways(jpeg []byte) bool {
	const orientationTag, entryBytes = 0x0112, 12
	_, tiff, _ := bytes.Cut(jpeg, []byte("Exif\x00\x00"))
	if len(tiff) < 8 {
		return false
	}
	var order binary.ByteOrder = binary.BigEndian
	if tiff[0] == 'I' {
		order = binary.LittleEndian
	}
	offset := int64(order.Uint32(tiff[4:]))
	if offset+2 > int64(len(tiff)) {
		return false
	}
	count, entries := int(order.Uint16(tiff[offset:])), tiff[offset+2:]
	for i := range min(count, len(entries)/entryBytes) {
		if entry := entries[i*entryBytes:]; order.Uint16(entry) == orientationTag {
			orientation := order.Uint16(entry[8:])
			return 5 <= orientation && orientation <= 8
		}
	}
	return false
}
