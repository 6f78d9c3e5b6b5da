package engine

// AppendSigned appends a signed LEB128 number. This differs from encoding/binary's Varint, which uses zigzag encoding.
func AppendSigned(b []byte, value int64) []byte {
	for ; value < -64 || value > 63; value >>= 7 {
		b = append(b, byte(value)|0x80)
	}
	return append(b, byte(value)&0x7f)
}

// ReadSigned decodes a signed LEB128 number and returns its length in bytes, which is 0 if b is truncated.
func ReadSigned(b []byte) (value int64, n int) {
	for i, digit := range b {
		value |= int64(digit&0x7f) << (7 * i)
		if digit < 0x80 {
			if digit&0x40 != 0 {
				value |= -1 << (7 * (i + 1))
			}
			return value, i + 1
		}
	}
	return 0, 0
}
