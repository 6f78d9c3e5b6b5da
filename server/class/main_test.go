package class

import "testing"

func TestMain(m *testing.M) { runTests(m) }

// SQLiteOnly is for the external test package.
var SQLiteOnly = sqliteOnly
