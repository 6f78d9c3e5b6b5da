// Package web has the route table and the templates of workshops.
//
// The table in routes.go gives each route the role that it requires, which is checked before the handler runs. The
// handlers of each topic are functions in a package below this one, and contain no SQL. Package handler has what they
// all need.
package web
