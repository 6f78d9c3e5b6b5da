package tool

import "testing"

// The ASCII tables are those that tablewriter v0.0.5 draws.
func TestTables(t *testing.T) {
	rows := [][]string{
		{"名前", "Failed to commit proposal: context deadline exceeded while the member had no leader"},
		{"m2", ""},
	}
	for name, test := range map[string]struct {
		style tableStyle
		rows  [][]string
		want  string
	}{
		"wide characters and a long cell": {asciiTable, rows, `
+------+--------------------------------+
|  ID  |           LAST ERROR           |
+------+--------------------------------+
| 名前 |     Failed to commit proposal: |
|      |      context deadline exceeded |
|      | while the member had no leader |
|   m2 |                                |
+------+--------------------------------+
`},
		"no rows": {asciiTable, nil, `
+----+------------+
| ID | LAST ERROR |
+----+------------+
+----+------------+
`},
		"no rows in etcd 3.7": {boxTable, nil, `
┌────┬────────────┐
│ ID │ LAST ERROR │
└────┴────────────┘
`},
	} {
		if got := "\n" + test.style.draw([]string{"ID", "last_error"}, test.rows); got != test.want {
			t.Errorf("%s: got%swant%s", name, got, test.want)
		}
	}
}
