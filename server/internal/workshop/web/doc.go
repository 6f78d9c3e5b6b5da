// Package web has the routes, handlers and templates of workshops.
//
// The table in routes.go gives each route the role that it requires, which is checked before the handler runs.
// Handlers contain no SQL.
package web
