-- +goose Up
ALTER TABLE workshops ADD COLUMN sealed BIGINT NOT NULL DEFAULT 0;

-- A task of a sealed exam has a worth. If staff take it out of the exam, removed is 2, and it never returns.
ALTER TABLE tasks ADD COLUMN worth BIGINT NOT NULL DEFAULT 0;
ALTER TABLE tasks ADD COLUMN conceals TEXT NOT NULL DEFAULT ''; -- see type Pool; separated by spaces

ALTER TABLE works ADD COLUMN joined BIGINT NOT NULL DEFAULT 0;      -- see type Work
ALTER TABLE inputs ADD COLUMN doubted_from BIGINT NOT NULL DEFAULT 0; -- see type SavedRun
ALTER TABLE submissions ADD COLUMN role TEXT NOT NULL DEFAULT '';   -- see type RunRole
