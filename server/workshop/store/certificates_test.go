package store_test

import (
	"strings"
	"testing"

	. "quorumlab/internal/test/workshoptest"
)

func TestMigrationFindsTypedNamesInTheHistory(t *testing.T) {
	c := NewCourse(t, "task="+ExerciseA)
	c.Staff("/people/roster", "sure=1&text=Name,Email\n,ana@example.org\nBen,ben@example.org")
	c.NewClient().Join("ana@example.org").Do(303, "POST /my/name", "name=Ana")
	c.NewClient().Join("Ben")
	Execute(t, c.Store, "UPDATE learners SET typed_name = ''")

	_, backfill, _ := strings.Cut(ReadFile(t, "sqldb/migrations/009_tokens_and_certificates.sql"), "\nUPDATE")
	Execute(t, c.Store, "UPDATE"+backfill)
	if got := strings.Join(Column(t, c.Store, "SELECT typed_name FROM learners ORDER BY name"), ","); got != "Ana," {
		t.Errorf("the typed names are %q, want only Ana", got)
	}
}
