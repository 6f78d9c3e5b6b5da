package store_test

import (
	"quorumlab/server/workshop/store"
	"quorumlab/server/workshop/store/sqldb"
)

// dbOf returns a store's database. With a test file in package store, Go would compile every package that imports it again.
func dbOf(s *store.Store) *sqldb.DB { return s.Database.(*sqldb.DB) }
