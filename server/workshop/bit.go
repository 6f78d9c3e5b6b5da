package workshop

// Bit converts a condition for counting or storing it.
func Bit(yes bool) int {
	if yes {
		return 1
	}
	return 0
}
