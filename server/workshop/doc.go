// Package workshop has the types and rules of workshops: dates, exam attempts, standings, validation and limits.
//
// It uses neither SQL nor HTTP, and reads no clock, so every rule is a function of its arguments. Package store loads
// and saves these types, package grading verifies runs, and package web serves the pages.
package workshop
