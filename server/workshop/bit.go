package workshop

// bit converts a condition for counting or storing it.
func bit(yes bool) int {
	if yes {
		return 1
	}
	return 0
}
