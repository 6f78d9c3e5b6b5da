-- +goose Up
-- The grading queue; see gradingqueue.go. submissions.state can now also be 'failed'.
ALTER TABLE submissions ADD COLUMN lab TEXT NOT NULL DEFAULT '';           -- the build to grade it with, if known
ALTER TABLE submissions ADD COLUMN ready_at BIGINT NOT NULL DEFAULT 0;     -- when it was queued, or is tried again
ALTER TABLE submissions ADD COLUMN handicap BIGINT NOT NULL DEFAULT 0;     -- microseconds; see handicapOf
ALTER TABLE submissions ADD COLUMN postponed BIGINT NOT NULL DEFAULT 0;    -- attempts without a result
ALTER TABLE submissions ADD COLUMN failures BIGINT NOT NULL DEFAULT 0;     -- those that count towards giving up
ALTER TABLE submissions ADD COLUMN last_error TEXT NOT NULL DEFAULT '';
CREATE INDEX submissions_by_postponed ON submissions (state, postponed);
