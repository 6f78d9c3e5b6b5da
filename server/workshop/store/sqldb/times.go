package sqldb

import (
	"database/sql"
	"fmt"
	"time"
)

// The database stores times as microseconds since 1970, and the zero time as 0.

func TimeOf(micros int64) time.Time {
	if micros == 0 {
		return time.Time{}
	}
	return time.UnixMicro(micros)
}

func MicrosOf(t time.Time) int64 {
	if t.IsZero() {
		return 0
	}
	return t.UnixMicro()
}

// TimeColumn returns a scan destination for a stored time.
func TimeColumn(to *time.Time) sql.Scanner { return timeScanner{to} }

type timeScanner struct{ to *time.Time }

func (c timeScanner) Scan(value any) error {
	micros, ok := value.(int64)
	if !ok {
		return fmt.Errorf("expected a time in microseconds, got %T", value)
	}
	*c.to = TimeOf(micros)
	return nil
}
