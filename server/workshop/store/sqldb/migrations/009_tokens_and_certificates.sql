-- +goose Up
CREATE TABLE api_tokens (
    id       TEXT PRIMARY KEY,
    hash     TEXT NOT NULL UNIQUE, -- SHA-256 of the token
    workshop TEXT NOT NULL,
    name     TEXT NOT NULL,
    creator  TEXT NOT NULL,        -- a staff account
    created  BIGINT NOT NULL,
    used     BIGINT NOT NULL       -- 0: never
);
CREATE INDEX api_tokens_of_workshop ON api_tokens (workshop);

ALTER TABLE workshops ADD COLUMN certificate_score BIGINT NOT NULL DEFAULT 0; -- percent; 0: no certificates

-- A row is only a learner's consent. What the certificate says is calculated for each request.
CREATE TABLE certificate_links (
    learner TEXT PRIMARY KEY,     -- the entry that created it
    secret  TEXT NOT NULL UNIQUE, -- not hashed: the learner must be able to look it up, and it signs no one in
    created BIGINT NOT NULL
);

-- The name that a learner entered because the roster had only their email address.
ALTER TABLE learners ADD COLUMN typed_name TEXT NOT NULL DEFAULT '';
UPDATE learners SET typed_name = name
WHERE (id, email || ' joined as ' || name) IN (SELECT learner, what FROM changes WHERE who = '');
