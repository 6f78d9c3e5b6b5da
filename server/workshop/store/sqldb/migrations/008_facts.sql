-- +goose Up
-- The defaults change no grade. The ends of existing attempts, and existing decisions, are recorded as they apply at the
-- workshop's next change; see facts.go.

-- exam_attempts.finished is now the last moment at which work counts, whatever stopped the attempt.
ALTER TABLE exam_attempts ADD COLUMN stopped BIGINT NOT NULL DEFAULT 0; -- when its clock stopped; 0: not recorded
ALTER TABLE exam_attempts ADD COLUMN reason TEXT NOT NULL DEFAULT '';   -- workshop.StopReason
ALTER TABLE exam_attempts ADD COLUMN shift BIGINT NOT NULL DEFAULT 0;   -- microseconds of breaks and added time
ALTER TABLE exam_attempts ADD COLUMN breaks TEXT NOT NULL DEFAULT '';   -- JSON: []workshop.Break

ALTER TABLE submissions ADD COLUMN decided BIGINT NOT NULL DEFAULT 0;      -- 0: never, or by an earlier release
ALTER TABLE submissions ADD COLUMN missed_since BIGINT NOT NULL DEFAULT 0; -- the deadline that the decision was about
CREATE INDEX submissions_decided ON submissions (learner, decided) WHERE decision > 2;

ALTER TABLE workshops ADD COLUMN roster_only BIGINT NOT NULL DEFAULT 0;
ALTER TABLE workshops ADD COLUMN approve_erasure BIGINT NOT NULL DEFAULT 0;
ALTER TABLE workshops ADD COLUMN withhold_exam BIGINT NOT NULL DEFAULT 0;
ALTER TABLE workshops ADD COLUMN exam_released BIGINT NOT NULL DEFAULT 0; -- when
ALTER TABLE workshops ADD COLUMN exam_paused BIGINT NOT NULL DEFAULT 0;   -- when it was paused for everyone

-- Percent of the weighted total. workshops.weight is for exercises outside sections.
ALTER TABLE workshops ADD COLUMN weight BIGINT NOT NULL DEFAULT 0;
ALTER TABLE workshops ADD COLUMN exam_weight BIGINT NOT NULL DEFAULT 0;
ALTER TABLE sections ADD COLUMN weight BIGINT NOT NULL DEFAULT 0;

ALTER TABLE learners ADD COLUMN group_name TEXT NOT NULL DEFAULT '';
ALTER TABLE learners ADD COLUMN erased_attempts BIGINT NOT NULL DEFAULT 0;
ALTER TABLE learners ADD COLUMN erasure_requested BIGINT NOT NULL DEFAULT 0; -- when

ALTER TABLE instructors ADD COLUMN display_name TEXT NOT NULL DEFAULT ''; -- '': learners see the name

CREATE TABLE group_dates (
    workshop   TEXT NOT NULL,
    group_name TEXT NOT NULL,
    section    TEXT NOT NULL,   -- '': the whole workshop
    opens      BIGINT NOT NULL, -- 0: as for everyone
    due        BIGINT NOT NULL,
    closes     BIGINT NOT NULL,
    PRIMARY KEY (workshop, group_name, section)
);

CREATE TABLE announcements (
    workshop   TEXT NOT NULL,
    id         TEXT NOT NULL, -- from the form, so that submitting it twice announces once
    instructor TEXT NOT NULL,
    message    TEXT NOT NULL,
    sent       BIGINT NOT NULL,
    PRIMARY KEY (workshop, id)
);
