-- +goose Up
-- Servers of the previous release keep running during a rolling update. From here on, a migration may only add tables,
-- indexes and columns with defaults. Any other change must set installation.oldest_schema to its own number.

CREATE INDEX personal_links_of_learner ON personal_links (learner);
CREATE INDEX sessions_of_device ON sessions (device);
-- postgres: CREATE INDEX sessions_of_learner ON sessions (learner);
-- postgres: CREATE INDEX learners_by_parent ON learners (parent);

-- Almost every entry has merged = ''. Without this, the planner expects any other value to match all rows too.
-- postgres: ALTER TABLE learners ALTER COLUMN merged SET (n_distinct = -1), ALTER COLUMN parent SET (n_distinct = -1);

-- The remaining tables coordinate servers. A single server on SQLite does not need them, and they are not moved.

-- One row: the oldest schema whose release can use this database, and the URL of the server that started last.
-- postgres: CREATE TABLE installation (oldest_schema BIGINT NOT NULL, url TEXT NOT NULL);
-- postgres: INSERT INTO installation VALUES (6, '');

-- Wrong passwords and codes, by a hash of the client's address.
-- postgres: CREATE TABLE failed_attempts (client TEXT NOT NULL, failed BIGINT NOT NULL);
-- postgres: CREATE INDEX failed_attempts_of_client ON failed_attempts (client, failed);

-- The site builds that servers have used recently, and their files. See Store.ShareSite.
-- postgres: CREATE TABLE sites (id TEXT PRIMARY KEY, labs text[] NOT NULL, assets text[] NOT NULL, seen BIGINT NOT NULL);
-- postgres: CREATE TABLE assets (path TEXT PRIMARY KEY, description TEXT NOT NULL, plain BYTEA, gzip BYTEA, brotli BYTEA);
