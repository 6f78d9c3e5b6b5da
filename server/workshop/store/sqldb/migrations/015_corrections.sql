-- +goose Up
-- See type Correction. The cascades also apply when a server of an earlier release erases a learner or a workshop.
CREATE TABLE corrections (
    id         TEXT PRIMARY KEY,
    workshop   TEXT NOT NULL REFERENCES workshops (id) ON DELETE CASCADE,
    instructor TEXT NOT NULL,
    made       BIGINT NOT NULL,
    applied    BIGINT NOT NULL, -- 0: it is a draft
    undone     BIGINT NOT NULL,
    may_lower  BIGINT NOT NULL,
    proposal   TEXT NOT NULL,   -- JSON; see type Proposal
    variants   BYTEA NOT NULL   -- gzip of JSON: the variants of a new version, by item
);
CREATE INDEX corrections_of_workshop ON corrections (workshop);

-- See type Regrade. A submission keeps its own result.
CREATE TABLE regrades (
    submission TEXT NOT NULL REFERENCES submissions (id) ON DELETE CASCADE,
    correction TEXT NOT NULL REFERENCES corrections (id) ON DELETE CASCADE,
    state      TEXT NOT NULL DEFAULT 'waiting',
    passed     BIGINT NOT NULL DEFAULT 0,
    points     BIGINT NOT NULL DEFAULT 0,
    most       BIGINT NOT NULL DEFAULT 0,
    verdict    TEXT NOT NULL DEFAULT '',  -- JSON; empty without a new result
    why        TEXT NOT NULL DEFAULT '',  -- it needs review
    ready_at   BIGINT NOT NULL DEFAULT 0, -- when a grader's lease or a backoff ends
    attempts   BIGINT NOT NULL DEFAULT 0,
    PRIMARY KEY (submission, correction)
);
CREATE INDEX regrades_of_correction ON regrades (correction, state);
CREATE INDEX regrades_waiting ON regrades (ready_at) WHERE state = 'waiting';

-- When the server got a draft. Unlike saved, which the browser reports, it can be held against a deadline.
ALTER TABLE drafts ADD COLUMN received BIGINT NOT NULL DEFAULT 0;
