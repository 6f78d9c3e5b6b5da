package store

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"fmt"
	"math/big"
	"strings"

	"quorumlab/server/workshop"
	"quorumlab/server/workshop/postgres"
	"quorumlab/server/workshop/store/sqldb"
)

// batchBytes limits the size of one INSERT statement of a copy.
const batchBytes = 4 << 20

// dataTable is a table that both databases have.
type dataTable struct {
	name           string
	columns, types []string
}

// dataTables reads the tables of a SQLite database, so that new migrations need no change here. Tables with foreign
// keys come last.
func dataTables(ctx context.Context, db sqldb.Querier) (tables []*dataTable, err error) {
	err = sqldb.EachRow(ctx, db, func(scan sqldb.ScanFunc) error {
		var name, column, kind string
		err := scan(&name, &column, &kind)
		if len(tables) == 0 || tables[len(tables)-1].name != name {
			tables = append(tables, &dataTable{name: name})
		}
		t := tables[len(tables)-1]
		t.columns, t.types = append(t.columns, column), append(t.types, kind)
		return err
	}, `SELECT t.name, c.name, c.type FROM sqlite_master AS t, pragma_table_info(t.name) AS c
		WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite%' AND t.name NOT IN ('goose_db_version', 'pending_erasures')
		ORDER BY t.sql LIKE '%REFERENCES%', t.name, c.cid`)
	return tables, err
}

// TableCopy describes a table that was copied and verified.
type TableCopy struct {
	Name string
	Rows int
	// Repaired counts the values in which NUL or invalid UTF-8 was replaced, because PostgreSQL cannot store them.
	Repaired int

	checksum string // independent of the order of rows
}

// read calls do with the values of each row, in the form that both databases store unchanged.
func (t *dataTable) read(ctx context.Context, tx *sql.Tx, do func(row []any, bytes int) error) (TableCopy, error) {
	result, sum := TableCopy{Name: t.name}, new(big.Int)
	row, dest := make([]any, len(t.columns)), make([]any, len(t.columns))
	for i := range row {
		dest[i] = &row[i]
	}
	var encoded []byte
	err := sqldb.EachRow(ctx, tx, func(scan sqldb.ScanFunc) error {
		if err := scan(dest...); err != nil {
			return err
		}
		encoded = encoded[:0]
		for i, value := range row {
			if raw, ok := value.([]byte); ok {
				value = string(raw)
			}
			text, ok := value.(string)
			switch {
			case !ok:
				encoded = fmt.Appendf(encoded, "%v;", value)
				continue
			case t.types[i] == "BYTEA":
				row[i] = []byte(text)
			default:
				text = postgres.Text(text)
				row[i], result.Repaired = text, result.Repaired+workshop.Bit(text != value)
			}
			encoded = fmt.Appendf(encoded, "%d:%s", len(text), text)
		}
		hash := sha256.Sum256(encoded)
		sum.Add(sum, new(big.Int).SetBytes(hash[:]))
		result.Rows++
		return do(row, len(encoded))
	}, "SELECT "+strings.Join(t.columns, ", ")+" FROM "+t.name)
	result.checksum = sum.String()
	return result, err
}

// copy fills an empty table, reads it back, and compares every value with the source.
func (t *dataTable) copy(ctx context.Context, from, to *sql.Tx) (TableCopy, error) {
	var batch []any
	size, tuple := 0, ",(?"+strings.Repeat(",?", len(t.columns)-1)+")"
	flush := func() error {
		_, err := to.ExecContext(ctx, "INSERT INTO "+t.name+" ("+strings.Join(t.columns, ", ")+") VALUES "+
			strings.Repeat(tuple, len(batch)/len(t.columns))[1:], batch...)
		batch, size = nil, 0
		return err
	}
	source, err := t.read(ctx, from, func(row []any, bytes int) error {
		if batch, size = append(batch, row...), size+bytes; len(batch) < sqldb.BatchValues && size < batchBytes {
			return nil
		}
		return flush()
	})
	if err == nil && len(batch) > 0 {
		err = flush()
	}
	if err != nil {
		return source, err
	}
	target, err := t.read(ctx, to, func([]any, int) error { return nil })
	if err == nil && target.checksum != source.checksum {
		err = fmt.Errorf("verification failed: the copy (%d rows) differs from the source (%d rows)", target.Rows, source.Rows)
	}
	return source, err
}
